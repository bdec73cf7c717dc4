package io.craton.hsm.actors.edge;

import io.craton.hsm.actors.token.ObjectIndex;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.token.StoredObject;
import java.lang.ref.WeakReference;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The index of one session's objects. Only searches update it, so it adds nothing to the cost of creating and
 * destroying objects. Thread-safe.
 */
final class SessionIndex {
    /** A session with fewer objects is searched without an index. */
    static final int MIN_OBJECTS = 16;

    /** @param stored the stored attributes from which {@code values} were read */
    private record Indexed(Octets stored, Attributes values) {}

    private final Function<StoredObject, Attributes> read;
    private final ObjectIndex index = new ObjectIndex();
    private final Map<ObjectHandle, Indexed> indexed = new HashMap<>();

    /** The objects that the index describes. Weak, so that it keeps no destroyed keys in memory. */
    private WeakReference<Map<ObjectHandle, StoredObject>> described = new WeakReference<>(Map.of());

    SessionIndex(Function<StoredObject, Attributes> read) {
        this.read = read;
    }

    /** The handles among the immutable {@code objects} that can match {@code wanted}. */
    Collection<ObjectHandle> candidates(Map<ObjectHandle, StoredObject> objects, Attributes wanted) {
        if (objects.size() < MIN_OBJECTS || !ObjectIndex.helpsWith(wanted)) {
            return objects.keySet();
        }
        synchronized (this) {
            if (!described.refersTo(objects)) {
                update(objects);
            }
            return List.copyOf(index.candidates(wanted));
        }
    }

    private void update(Map<ObjectHandle, StoredObject> objects) {
        described.clear();
        for (StoredObject object : objects.values()) {
            Indexed known = indexed.get(object.handle());
            if (known == null || !known.stored().equals(object.attributes())) {
                Attributes values = ObjectIndex.indexedValues(read.apply(object));
                remove(object.handle());
                indexed.put(object.handle(), new Indexed(object.attributes(), values));
                index.add(object.handle(), values);
            }
        }
        if (indexed.size() > objects.size()) {
            indexed.keySet().stream()
                    .filter(handle -> !objects.containsKey(handle))
                    .toList()
                    .forEach(this::remove);
        }
        described = new WeakReference<>(objects);
    }

    private void remove(ObjectHandle handle) {
        Indexed known = indexed.remove(handle);
        if (known != null) {
            index.remove(handle, known.values());
        }
    }
}

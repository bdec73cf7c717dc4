package io.craton.hsm.actors.edge.session;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.token.StoredObject;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The index of one session's objects. Only searches add to it, so it adds little to the cost of creating and destroying
 * objects. Thread-safe.
 */
public final class SessionIndex {
    /** A session with fewer objects is searched without an index. */
    public static final int MIN_OBJECTS = 16;

    private final Function<StoredObject, Attributes> read;
    private final ObjectIndex index = new ObjectIndex();
    private final Map<ObjectHandle, Attributes> indexed = new HashMap<>();
    private final Supplier<Map<ObjectHandle, StoredObject>> objects;
    private boolean isComplete;

    /** @param objects supplies the session's current objects */
    SessionIndex(Supplier<Map<ObjectHandle, StoredObject>> objects, Function<StoredObject, Attributes> read) {
        this.objects = objects;
        this.read = read;
    }

    /** The handles that can match {@code wanted}. */
    synchronized Collection<ObjectHandle> candidates(Attributes wanted) {
        Map<ObjectHandle, StoredObject> current = objects.get();
        if (current.size() < MIN_OBJECTS || !ObjectIndex.canAnswer(wanted)) {
            return current.keySet();
        }
        if (!isComplete) {
            current.values().stream()
                    .filter(object -> !indexed.containsKey(object.handle()))
                    .forEach(this::add);
            isComplete = true;
        }
        return List.copyOf(index.candidates(wanted));
    }

    private void add(StoredObject object) {
        Attributes values = ObjectIndex.indexedValues(read.apply(object));
        indexed.put(object.handle(), values);
        index.add(object.handle(), values);
    }

    /**
     * Drops the entries of objects at once, because their memory is no longer charged.
     *
     * @param change creates, changes or destroys them; no search runs meanwhile
     */
    synchronized void change(List<StoredObject> touched, Runnable change) {
        change.run();
        isComplete = false;
        for (StoredObject object : touched) {
            Attributes known = indexed.remove(object.handle());
            if (known != null) {
                index.remove(object.handle(), known);
            }
        }
    }
}

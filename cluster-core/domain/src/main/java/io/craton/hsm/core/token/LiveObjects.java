package io.craton.hsm.core.token;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.DeletedKeys;
import io.craton.hsm.core.table.Table;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The objects of a token without the deleted ones, in the order of their handles. Immutable. */
public final class LiveObjects extends AbstractMap<ObjectHandle, StoredObject> {
    private final Table<ObjectHandle, StoredObject> stored;
    private final DeletedKeys deleted;

    LiveObjects(Table<ObjectHandle, StoredObject> stored, DeletedKeys deleted) {
        this.stored = stored;
        this.deleted = deleted;
    }

    @Override
    public int size() {
        return stored.size() - deleted.objects().size();
    }

    @Override
    public boolean containsKey(Object key) {
        return key instanceof ObjectHandle handle && stored.containsKey(handle) && !deleted.has(handle);
    }

    @Override
    public @Nullable StoredObject get(Object key) {
        return key instanceof ObjectHandle handle && !deleted.has(handle) ? stored.get(handle) : null;
    }

    /** Reads only as far as it is consumed. */
    public Stream<Map.Entry<ObjectHandle, StoredObject>> after(ObjectHandle last) {
        return stored.after(last).filter(it -> !deleted.has(it.getKey()));
    }

    @Override
    public Set<Map.Entry<ObjectHandle, StoredObject>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Map.Entry<ObjectHandle, StoredObject>> iterator() {
                return after(new ObjectHandle(0)).iterator();
            }

            @Override
            public int size() {
                return LiveObjects.this.size();
            }
        };
    }
}

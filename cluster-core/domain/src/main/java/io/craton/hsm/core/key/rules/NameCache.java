package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Rotation;
import io.craton.hsm.core.object.NameKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What lists have learned about the shared objects of one token, so that the next list need not decrypt them again. It
 * follows the token's revocations. Not thread-safe.
 */
public final class NameCache {
    /** About 30 MiB with names of 20 bytes. Further objects are read for each list. */
    private static final int MAX_ENTRIES = 250_000;

    private static final int MAX_NAME_CHARS = Rotation.MAX_LABEL_BYTES;

    /**
     * The name that an object adds to a list.
     *
     * @param source the object on which that depends, which is the private key of a public key, and otherwise itself
     */
    private record Entry(NameKind kind, String name, long source) {}

    private final Map<Long, Entry> entries = new HashMap<>();
    private long stamp;

    /** Empty for a state from before a revocation that this cache has already followed. */
    public Optional<NameCache> at(long stateStamp) {
        if (stateStamp > stamp) {
            entries.clear();
            stamp = stateStamp;
        }
        return Optional.of(this).filter(_ -> stateStamp == stamp);
    }

    /** @param marks include the handles of all objects that have changed between the two stamps */
    public void follow(long fromStamp, long toStamp, List<Long> marks) {
        if (fromStamp == stamp) {
            marks.forEach(entries::remove);
        } else {
            entries.clear();
        }
        stamp = toStamp;
    }

    public void clear() {
        entries.clear();
    }

    Optional<String> nameOf(ObjectHandle object, NameKind kind) {
        return Optional.ofNullable(entries.get(object.value()))
                .filter(it -> it.kind == kind && (it.source == object.value() || entries.containsKey(it.source)))
                .map(Entry::name);
    }

    void put(ObjectHandle object, NameKind kind, String name, ObjectHandle source) {
        if (entries.size() < MAX_ENTRIES && name.length() <= MAX_NAME_CHARS) {
            entries.put(object.value(), new Entry(kind, name, source.value()));
        }
    }
}

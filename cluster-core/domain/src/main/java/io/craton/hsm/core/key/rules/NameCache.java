package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Rotation;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.object.SearchDigests;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What lists have learned about the shared objects of one token, so that the next list need not decrypt them again. It
 * follows the token's revocations. Not thread-safe.
 */
public final class NameCache {
    /** About 35 MiB with names of 20 bytes. Further objects are read for each list. */
    private static final int MAX_ENTRIES = 250_000;

    private static final int MAX_NAME_CHARS = Rotation.MAX_LABEL_BYTES;

    /**
     * The name that an object adds to a list.
     *
     * @param source the object on which that depends, which is the private key of a public key, and otherwise itself
     */
    private record Entry(NameKind kind, String name, long source) {}

    private final Map<Long, Entry> entries = new HashMap<>();
    /** The start of the index of current keys, without gaps. It is dropped when one of its stored terms is marked. */
    private final List<ObjectHandle> keys = new ArrayList<>();

    private List<Long> termsOfKeys = List.of();
    private long stamp;

    /** Empty for a state from before a revocation that this cache has already followed. */
    public Optional<NameCache> at(long stateStamp) {
        if (stateStamp > stamp) {
            clear();
            stamp = stateStamp;
        }
        return Optional.of(this).filter(_ -> stateStamp == stamp);
    }

    /** Drops what is marked. The marks include the handles of all objects that have changed between the two stamps. */
    public void follow(long fromStamp, long toStamp, List<Long> marks) {
        if (fromStamp != stamp) {
            clear();
        } else if (!Collections.disjoint(marks, termsOfKeys)) {
            keys.clear();
        }
        marks.forEach(entries::remove);
        stamp = toStamp;
    }

    public void clear() {
        entries.clear();
        keys.clear();
    }

    /** As {@link ObjectReader#candidates} for the current keys. New ones have higher handles, so they extend the start. */
    Stream<ObjectHandle> keys(ObjectReader reader, ObjectHandle after) {
        List<Long> terms = List.of(SearchDigests.CURRENT_KEY);
        ObjectHandle last = keys.isEmpty() ? TokenKeys.START : keys.getLast();
        if (after.compareTo(last) > 0) {
            return reader.candidates(terms, after);
        }
        termsOfKeys = reader.storedForms(terms);
        int found = Collections.binarySearch(keys, after);
        return Stream.concat(
                IntStream.range(found < 0 ? -found - 1 : found + 1, keys.size()).mapToObj(keys::get),
                reader.candidates(terms, last).peek(this::extend));
    }

    private void extend(ObjectHandle key) {
        if (keys.size() < MAX_ENTRIES) {
            keys.add(key);
        }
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

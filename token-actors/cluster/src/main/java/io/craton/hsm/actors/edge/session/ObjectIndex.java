package io.craton.hsm.actors.edge.session;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Indexes session objects by CKA_LABEL and CKA_ID, which applications search by. Only a prefix of long values is
 * indexed, to bound memory. Not thread-safe.
 */
final class ObjectIndex {
    private static final List<AttributeType> INDEXED = List.of(AttributeType.LABEL, AttributeType.ID);

    private static final int INDEXED_BYTES = 256;

    private record Key(AttributeType type, Octets beginning) {}

    private final Map<Key, NavigableSet<ObjectHandle>> handles = new HashMap<>();

    static boolean canAnswer(Attributes wanted) {
        return INDEXED.stream().anyMatch(wanted::has);
    }

    /** The part of {@code attributes} that the index uses. */
    static Attributes indexedValues(Attributes attributes) {
        Attributes.Builder values = Attributes.builder();
        keys(attributes).forEach(key -> values.put(key.type(), key.beginning()));
        return values.build();
    }

    private static List<Key> keys(Attributes attributes) {
        return INDEXED.stream()
                .flatMap(type -> attributes.bytes(type).map(value -> new Key(type, beginning(value))).stream())
                .toList();
    }

    private static Octets beginning(Octets value) {
        return value.length() <= INDEXED_BYTES ? value : Octets.copyOf(value.toByteArray(), 0, INDEXED_BYTES);
    }

    void add(ObjectHandle handle, Attributes attributes) {
        keys(attributes)
                .forEach(key ->
                        handles.computeIfAbsent(key, _ -> new TreeSet<>()).add(handle));
    }

    /** @param attributes the attributes that the object was added with */
    void remove(ObjectHandle handle, Attributes attributes) {
        keys(attributes)
                .forEach(key -> handles.computeIfPresent(key, (_, others) -> {
                    others.remove(handle);
                    return others.isEmpty() ? null : others;
                }));
    }

    /** The objects that match the most selective indexed value in {@code wanted}, which must have at least one. */
    NavigableSet<ObjectHandle> candidates(Attributes wanted) {
        return keys(wanted).stream()
                .map(key -> handles.getOrDefault(key, Collections.emptyNavigableSet()))
                .min(Comparator.comparingInt(NavigableSet::size))
                .orElseThrow();
    }
}

package io.craton.hsm.actors.token;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectMetadata;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Indexes objects by their unique IDs and the terms of their metadata, with 64 bytes for each. Not thread-safe. */
final class TermIndex {
    private record Entry(long term, long handle) {}

    private final NavigableSet<Entry> entries =
            new TreeSet<>(Comparator.comparingLong(Entry::term).thenComparingLong(Entry::handle));

    void add(ObjectHandle handle, Attributes object) {
        entriesOf(handle, object).forEach(entries::add);
    }

    /** @param object the attributes that it was added with */
    void remove(ObjectHandle handle, Attributes object) {
        entriesOf(handle, object).forEach(entries::remove);
    }

    /** Oldest first. */
    Stream<ObjectHandle> candidates(Octets value) {
        long term = ObjectMetadata.term(value);
        return entries.subSet(new Entry(term, 0), new Entry(term, Long.MAX_VALUE)).stream()
                .map(it -> new ObjectHandle(it.handle()));
    }

    private static Stream<Entry> entriesOf(ObjectHandle handle, Attributes object) {
        return Stream.concat(
                        object.bytes(AttributeType.UNIQUE_ID).map(ObjectMetadata::term).stream(),
                        ObjectMetadata.of(object).terms().stream())
                .map(term -> new Entry(term, handle.value()));
    }
}

package io.craton.hsm.actors.token;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Indexes objects by their class and CKA_PUBLIC_KEY_INFO. It keeps only a short digest of both. Not thread-safe. */
final class PublicKeyIndex {
    private record Entry(long digest, long handle) {}

    private final NavigableSet<Entry> entries =
            new TreeSet<>(Comparator.comparingLong(Entry::digest).thenComparingLong(Entry::handle));

    void add(ObjectHandle handle, Attributes attributes) {
        entry(handle, attributes).ifPresent(entries::add);
    }

    /** @param attributes the attributes that the object was added with */
    void remove(ObjectHandle handle, Attributes attributes) {
        entry(handle, attributes).ifPresent(entries::remove);
    }

    /** Oldest first. */
    Stream<ObjectHandle> candidates(ObjectClass objectClass, Octets publicKeyInfo) {
        long digest = digest(objectClass, publicKeyInfo);
        return entries.subSet(new Entry(digest, 0), new Entry(digest, Long.MAX_VALUE)).stream()
                .map(entry -> new ObjectHandle(entry.handle()));
    }

    private static Optional<Entry> entry(ObjectHandle handle, Attributes attributes) {
        return attributes
                .bytes(AttributeType.PUBLIC_KEY_INFO)
                .filter(info -> !info.isEmpty())
                .flatMap(info -> attributes.objectClass().map(it -> new Entry(digest(it, info), handle.value())));
    }

    private static long digest(ObjectClass objectClass, Octets publicKeyInfo) {
        return ByteBuffer.wrap(Sha256.newDigest().digest(publicKeyInfo.toByteArray()))
                        .getLong()
                + objectClass.id();
    }
}

package io.craton.hsm.core.object;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a protocol records about an object, as the value of CKA_VENDOR_METADATA. The token indexes the terms, and does not
 * interpret the rest. Immutable.
 *
 * @param revision a change must have the next one, so that concurrent changes cannot overwrite each other
 * @param terms made by {@link #term}
 * @param inherited passes to later versions and to copies
 * @param own describes only this object
 */
public record ObjectMetadata(long revision, List<Long> terms, Octets inherited, Octets own) {
    public static final ObjectMetadata NONE = new ObjectMetadata(0, List.of(), Octets.EMPTY, Octets.EMPTY);

    /** Room for the 30 custom attributes of KMIP's profile for tape libraries. */
    public static final int MAX_BYTES = 16 * 1024;

    /** Each takes an entry in the leader's index. */
    public static final int MAX_TERMS = 16;

    /** The form in which a value is indexed. Different values can have the same term. */
    public static long term(Octets value) {
        return ByteBuffer.wrap(Sha256.newDigest().digest(value.toByteArray())).getLong();
    }

    public static ObjectMetadata of(Attributes object) {
        return object.bytes(AttributeType.VENDOR_METADATA)
                .flatMap(ObjectMetadata::parse)
                .orElse(NONE);
    }

    /** Empty if the value is malformed or exceeds a limit. */
    public static Optional<ObjectMetadata> parse(Octets value) {
        ByteBuffer rest = ByteBuffer.wrap(value.toByteArray());
        try {
            long revision = rest.getLong();
            List<Long> terms = Stream.generate(rest::getLong)
                    .limit(Byte.toUnsignedInt(rest.get()))
                    .toList();
            Octets inherited = next(rest, rest.getChar());
            return Optional.of(new ObjectMetadata(revision, terms, inherited, next(rest, rest.remaining())))
                    .filter(ObjectMetadata::isWithinLimits);
        } catch (BufferUnderflowException _) {
            return Optional.empty();
        }
    }

    private static Octets next(ByteBuffer rest, int length) {
        byte[] bytes = new byte[length];
        rest.get(bytes);
        return Octets.wrap(bytes);
    }

    /** The attributes for a successor or a copy of the object. */
    public static Attributes withoutOwn(Attributes object) {
        ObjectMetadata all = of(object);
        return all.own.isEmpty()
                ? object
                : object.toBuilder()
                        .put(
                                AttributeType.VENDOR_METADATA,
                                new ObjectMetadata(all.revision, all.terms, all.inherited, Octets.EMPTY).encoded())
                        .build();
    }

    public boolean isWithinLimits() {
        return terms.size() <= MAX_TERMS && length() <= MAX_BYTES;
    }

    private int length() {
        return Long.BYTES * (1 + terms.size()) + Byte.BYTES + Character.BYTES + inherited.length() + own.length();
    }

    /** Big-endian. One byte counts the terms, and two count the inherited bytes. It must be within the limits. */
    public Octets encoded() {
        ByteBuffer all = ByteBuffer.allocate(length()).putLong(revision).put((byte) terms.size());
        terms.forEach(all::putLong);
        return Octets.wrap(all.putChar((char) inherited.length())
                .put(inherited.toByteArray())
                .put(own.toByteArray())
                .array());
    }
}

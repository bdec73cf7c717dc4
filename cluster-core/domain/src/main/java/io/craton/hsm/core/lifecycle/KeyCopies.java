package io.craton.hsm.core.lifecycle;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * CKA_VENDOR_COPY_OF, which marks a key as a copy. A session object names in it the token key that it was made from, and so does
 * a new token object. The token then records the link in {@link DuplicatedKeys}, and stores the attribute empty.
 */
public final class KeyCopies {
    private KeyCopies() {}

    /** The token key that the attribute names. */
    public static Optional<ObjectHandle> source(Attributes key) {
        return key.bytes(AttributeType.VENDOR_COPY_OF)
                .filter(it -> it.length() >= Long.BYTES)
                .map(it -> new ObjectHandle(ByteBuffer.wrap(it.toByteArray()).getLong(it.length() - Long.BYTES)));
    }

    /** The attributes to store for a copy of the token key {@code source}, whose state it follows and does not keep. */
    public static Attributes linked(Attributes copy, ObjectHandle source) {
        return copy.toBuilder()
                .remove(AttributeType.VENDOR_KEY_STATE)
                .remove(AttributeType.VENDOR_DEACTIVATION_TIME)
                .put(
                        AttributeType.VENDOR_COPY_OF,
                        Octets.wrap(ByteBuffer.allocate(Long.BYTES)
                                .putLong(source.value())
                                .array()))
                .build();
    }

    /** The attributes of a copy that names no other key. */
    public static Attributes unlinked(Attributes copy) {
        return copy.toBuilder().put(AttributeType.VENDOR_COPY_OF, Octets.EMPTY).build();
    }

    /** The attributes with other handles in the attribute. A backup of version 1.0.0 has all ancestors of a copy there. */
    public static Attributes renumbered(Attributes key, UnaryOperator<ObjectHandle> number) {
        Octets listed = key.bytes(AttributeType.VENDOR_COPY_OF).orElse(Octets.EMPTY);
        ByteBuffer handles = ByteBuffer.wrap(listed.toByteArray());
        for (int at = 0; at + Long.BYTES <= listed.length(); at += Long.BYTES) {
            handles.putLong(
                    at, number.apply(new ObjectHandle(handles.getLong(at))).value());
        }
        return listed.isEmpty()
                ? key
                : key.toBuilder()
                        .put(AttributeType.VENDOR_COPY_OF, Octets.wrap(handles.array()))
                        .build();
    }
}

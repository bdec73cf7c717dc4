package io.craton.hsm.actors.seal;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import java.nio.ByteBuffer;

/** The associated data of sealed blobs, which prevents swapping them between objects, parts or slots. */
public final class SealContext {
    private SealContext() {}

    /** The context of one part of the object with {@code uid} in {@code slot}. */
    public static byte[] of(SlotId slot, Octets uid, boolean isMaterial) {
        byte[] context = new byte[Integer.BYTES + 1 + uid.length()];
        ByteBuffer.wrap(context).putInt(slot.value()).put((byte) (isMaterial ? 1 : 0));
        uid.copyTo(context, Integer.BYTES + 1);
        return context;
    }

    /** The context of a token's data key while somebody is logged in. */
    public static byte[] ofLoginKey(SlotId slot) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(slot.value()).array();
    }

    /** The context of the data key of an unattended token. */
    public static byte[] ofUnattendedKey(SlotId slot) {
        return ByteBuffer.allocate(Integer.BYTES + 1)
                .putInt(slot.value())
                .put((byte) 3)
                .array();
    }

    /** The context of the key that seals a session's receipts. */
    public static byte[] ofReceiptKey(SessionHandle session) {
        return ByteBuffer.allocate(Long.BYTES).putLong(session.value()).array();
    }

    /** The context of a PIN on its way to the token actor. */
    public static byte[] ofPin(SlotId slot) {
        return ByteBuffer.allocate(Integer.BYTES + 1)
                .putInt(slot.value())
                .put((byte) 2)
                .array();
    }
}

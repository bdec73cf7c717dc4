package io.craton.hsm.core.catalog;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;

/**
 * Hides values in the keys of a slot's records, which are not encrypted. It is stored only under the cluster key. No
 * decision depends on it, so each leader may choose its own until the first snapshot records one.
 */
public record Salt(Octets value) {
    public static final int BYTES = 32;

    /** For a state that is not stored as records. */
    public static final Salt NONE = new Salt(Octets.wrap(new byte[BYTES]));

    private static final int HIDDEN_BYTES = 16;

    /** The first half of SHA-256 of the salt and the value. */
    public byte[] hide(byte[] plain) {
        MessageDigest digest = Sha256.newDigest();
        digest.update(value.toByteArray());
        return Arrays.copyOf(digest.digest(plain), HIDDEN_BYTES);
    }

    long hide(long term) {
        return ByteBuffer.wrap(
                        hide(ByteBuffer.allocate(Long.BYTES).putLong(term).array()))
                .getLong();
    }
}

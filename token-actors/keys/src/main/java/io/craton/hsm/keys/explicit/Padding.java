package io.craton.hsm.keys.explicit;

import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.keys.use.VersionOperation;
import java.util.Arrays;

/** A padding to whole AES blocks that the key service adds, because no mechanism of the token has it. */
public enum Padding {
    NONE,
    /** RFC 5652, section 6.3. */
    PKCS7,
    /** ANSI X9.23: zeros, and then the length of the padding. */
    X923;

    /** A new array. */
    public byte[] added(byte[] data) {
        if (this == NONE) {
            return data.clone();
        }
        int count = Mechanism.AES_BLOCK_BYTES - data.length % Mechanism.AES_BLOCK_BYTES;
        byte[] padded = Arrays.copyOf(data, data.length + count);
        Arrays.fill(padded, this == PKCS7 ? data.length : padded.length - 1, padded.length, (byte) count);
        return padded;
    }

    /** Takes ownership of whole blocks. The time does not depend on where the padding is wrong. */
    byte[] removed(byte[] padded) {
        if (this == NONE) {
            return padded;
        }
        try {
            int count = padded.length == 0 ? 0 : Byte.toUnsignedInt(padded[padded.length - 1]);
            int filler = this == PKCS7 ? count : 0;
            int wrong = (count - 1) & -Mechanism.AES_BLOCK_BYTES;
            for (int i = 1; i < Math.min(Mechanism.AES_BLOCK_BYTES, padded.length); i++) {
                wrong |= ((i - count) >> (Integer.SIZE - 1)) & (padded[padded.length - 1 - i] ^ filler);
            }
            if (wrong != 0) {
                throw VersionOperation.undecryptable();
            }
            return Arrays.copyOf(padded, padded.length - count);
        } finally {
            Arrays.fill(padded, (byte) 0);
        }
    }
}

package io.craton.hsm.crypto.engine;

import io.craton.hsm.crypto.memory.Secrets;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;

/** The mask generation function MGF1 (RFC 8017, appendix B.2.1). */
final class Mgf1 {
    private Mgf1() {}

    /** XORs the mask generated from {@code seed} into {@code length} bytes of {@code target} from {@code offset}. */
    static void mask(MessageDigest digest, byte[] seed, byte[] target, int offset, int length)
            throws GeneralSecurityException {
        byte[] block = new byte[digest.getDigestLength()];
        for (int done = 0, counter = 0; done < length; done += block.length, counter++) {
            digest.update(seed);
            digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, counter));
            digest.digest(block, 0, block.length);
            for (int i = 0; i < Math.min(block.length, length - done); i++) {
                target[offset + done + i] ^= block[i];
            }
        }
        Secrets.wipe(block);
    }
}

package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.crypto.backend.Backend;
import io.craton.hsm.crypto.memory.Secrets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;

/**
 * CMAC (SP 800-38B): the last block of a CBC encryption whose final input block is XORed with a subkey. The JDK and
 * AWS-LC providers lack CMAC, so it is built from their CBC mode.
 */
final class AesCmac implements Macs.Code {
    private static final int BLOCK = AesBlocks.BLOCK_BYTES;

    /** The most input per cipher call. The intermediate ciphertext is discarded. */
    private static final int CHUNK_BYTES = 4096;

    private final UsableKey key;
    private final Cipher cipher;
    /** Derives the subkey for each MAC, so that no subkey is kept after use. */
    private final Cipher subkeyCipher;

    private final byte[] discarded = new byte[CHUNK_BYTES];
    /** Up to one block of input, held back until it is known whether it is the last block. */
    private final byte[] pending = new byte[BLOCK];

    private int pendingBytes;

    AesCmac(Backend backend, UsableKey key) throws GeneralSecurityException {
        this.key = key;
        this.cipher = backend.cipher("AES/CBC/NoPadding");
        this.subkeyCipher = backend.cipher("AES/CBC/NoPadding");
        restart(cipher);
        restart(subkeyCipher);
    }

    private void restart(Cipher restarted) throws GeneralSecurityException {
        restarted.init(Cipher.ENCRYPT_MODE, key.key(), new IvParameterSpec(new byte[BLOCK]));
    }

    /** Doubles the number in GF(2^128) (section 6.1), without a branch on a secret. */
    private static void doubleInPlace(byte[] number) {
        int carry = 0;
        for (int i = BLOCK - 1; i >= 0; i--) {
            int shifted = (number[i] & 0xff) << 1 | carry;
            number[i] = (byte) shifted;
            carry = shifted >>> 8;
        }
        number[BLOCK - 1] ^= (byte) (0x87 & -carry);
    }

    @Override
    public void start(MechanismParameters parameters) throws GeneralSecurityException {
        pendingBytes = 0;
        restart(cipher);
    }

    @Override
    public void update(byte[] data, int offset, int length) throws GeneralSecurityException {
        int position = offset;
        int left = length;
        while (left > 0) {
            if (pendingBytes == BLOCK) {
                cipher.update(pending, 0, BLOCK, discarded);
                pendingBytes = 0;
            }
            // Complete blocks that are followed by more input need no buffering.
            int direct = pendingBytes == 0 ? Math.min((left - 1) / BLOCK * BLOCK, CHUNK_BYTES) : 0;
            if (direct > 0) {
                cipher.update(data, position, direct, discarded);
            } else {
                direct = Math.min(BLOCK - pendingBytes, left);
                System.arraycopy(data, position, pending, pendingBytes, direct);
                pendingBytes += direct;
            }
            position += direct;
            left -= direct;
        }
    }

    @Override
    public byte[] finish() throws GeneralSecurityException {
        byte[] last = Arrays.copyOf(pending, BLOCK);
        if (pendingBytes < BLOCK) {
            last[pendingBytes] = (byte) 0x80;
            Arrays.fill(last, pendingBytes + 1, BLOCK, (byte) 0);
        }
        byte[] subkey = subkeyCipher.doFinal(new byte[BLOCK]);
        doubleInPlace(subkey);
        if (pendingBytes < BLOCK) {
            doubleInPlace(subkey);
        }
        for (int i = 0; i < BLOCK; i++) {
            last[i] ^= subkey[i];
        }
        Secrets.wipe(subkey);
        return cipher.doFinal(last);
    }
}

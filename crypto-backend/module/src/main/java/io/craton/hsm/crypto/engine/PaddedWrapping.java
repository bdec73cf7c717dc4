package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.crypto.memory.Secrets;
import java.util.Arrays;
import java.util.function.IntFunction;

/** Wraps keys of any length with a cipher that takes only whole blocks. */
final class PaddedWrapping {
    private static final int SEMIBLOCK_BYTES = 8;

    private PaddedWrapping() {}

    /** Unwrapping keeps the zeros, because only the template of the new key says how many there are. */
    static Engine.Ciphering withZeros(Engine.Ciphering cipher, boolean wrapping) {
        return wrapping ? padding(cipher, length -> new byte[Math.floorMod(-length, AesBlocks.BLOCK_BYTES)]) : cipher;
    }

    /** The padding of RFC 5652, section 6.3, for the blocks of AES-KW. */
    static Engine.Ciphering withPkcs7(Engine.Ciphering cipher, boolean wrapping) {
        return wrapping
                ? padding(cipher, PaddedWrapping::pkcs7)
                : (parameters, data, offset, length) ->
                        cipher.run(parameters, data, offset, length).flatMap(PaddedWrapping::withoutPkcs7);
    }

    private static Engine.Ciphering padding(Engine.Ciphering cipher, IntFunction<byte[]> paddingOfLength) {
        return (parameters, key, offset, length) -> {
            byte[] padding = paddingOfLength.apply(length);
            byte[] padded = Arrays.copyOfRange(key, offset, offset + length + padding.length);
            System.arraycopy(padding, 0, padded, length, padding.length);
            try {
                return cipher.run(parameters, padded, 0, padded.length);
            } finally {
                Secrets.wipe(padded);
            }
        };
    }

    private static byte[] pkcs7(int length) {
        byte[] padding = new byte[SEMIBLOCK_BYTES - length % SEMIBLOCK_BYTES];
        Arrays.fill(padding, (byte) padding.length);
        return padding;
    }

    /** Wipes {@code padded}. */
    private static Outcome<byte[]> withoutPkcs7(byte[] padded) {
        int count = padded[padded.length - 1];
        boolean isValid = count >= 1 && count <= SEMIBLOCK_BYTES;
        for (int i = 1; isValid && i <= count; i++) {
            isValid = padded[padded.length - i] == count;
        }
        Outcome<byte[]> key = isValid
                ? Outcome.done(Arrays.copyOf(padded, padded.length - count))
                : Outcome.refused(Fault.ENCRYPTED_DATA_INVALID);
        Secrets.wipe(padded);
        return key;
    }
}

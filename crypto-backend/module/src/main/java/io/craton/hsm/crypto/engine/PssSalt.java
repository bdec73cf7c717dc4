package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.mechanism.Hash;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.OptionalInt;

/**
 * Finds the length of the salt in a PSS signature (RFC 8017, section 9.1.2, steps 5 to 10). It uses public values only,
 * and verifies nothing: the result is a parameter for the verification.
 */
public final class PssSalt {
    private PssSalt() {}

    /** Empty if the signature cannot be one of this key and these hashes. */
    public static OptionalInt bytesOf(byte[] signature, BigInteger modulus, BigInteger exponent, Hash hash, Hash mask) {
        int bits = modulus.bitLength() - 1;
        int hashAt = (bits + 7) / 8 - 1 - hash.bytes();
        if (signature.length != (bits + 8) / 8 || hashAt < 1) {
            return OptionalInt.empty();
        }
        // The added bit keeps the leading zeros.
        byte[] padded = new BigInteger(1, signature)
                .modPow(exponent, modulus)
                .setBit(bits + 8)
                .toByteArray();
        byte[] encoded = Arrays.copyOfRange(padded, padded.length - (bits + 7) / 8, padded.length);
        byte[] seed = Arrays.copyOfRange(encoded, hashAt, encoded.length - 1);
        try {
            Mgf1.mask(MessageDigest.getInstance(mask.standardName()), seed, encoded, 0, hashAt);
        } catch (GeneralSecurityException e) {
            return OptionalInt.empty();
        }
        encoded[0] &= (byte) (0xff >>> (-bits & 7));
        for (int i = 0; i < hashAt; i++) {
            if (encoded[i] != 0) {
                return OptionalInt.of(hashAt - i - 1);
            }
        }
        return OptionalInt.empty();
    }
}

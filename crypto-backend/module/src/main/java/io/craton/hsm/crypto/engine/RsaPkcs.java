package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.crypto.memory.Secrets;
import io.craton.hsm.crypto.random.ModuleRandom;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Optional;

/**
 * PKCS#1 v1.5 padding: EMSA-PKCS1-v1_5 (RFC 8017, section 9.2) for signatures and EME-PKCS1-v1_5 (section 7.2.1) for
 * encryption. Signature input is padded as given; it may be a DigestInfo or any other data that fits.
 */
final class RsaPkcs {
    /** 00, the type, eight bytes of padding, 00. */
    static final int MIN_PADDING_BYTES = 11;

    static final RsaSignature.Encoding SIGNATURE = (_, input, modulusBits) -> {
        byte[] encoded = new byte[(modulusBits + 7) / 8];
        int start = encoded.length - input.length;
        if (start < MIN_PADDING_BYTES) {
            return Outcome.refused(Fault.DATA_LEN_RANGE);
        }
        encoded[1] = 1;
        Arrays.fill(encoded, 2, start - 1, (byte) 0xff);
        System.arraycopy(input, 0, encoded, start, input.length);
        return Outcome.done(encoded);
    };

    private RsaPkcs() {}

    /** The input that {@link #SIGNATURE} encoded, or empty unless the padding matches exactly. */
    static Optional<byte[]> signedInput(byte[] encoded) {
        int end = 2;
        while (end < encoded.length && encoded[end] == (byte) 0xff) {
            end++;
        }
        boolean padded = encoded[0] == 0 && encoded[1] == 1 && end < encoded.length && encoded[end] == 0;
        return padded && end + 1 >= MIN_PADDING_BYTES
                ? Optional.of(Arrays.copyOfRange(encoded, end + 1, encoded.length))
                : Optional.empty();
    }

    static final class Encrypter implements Engine.Ciphering {
        private final RsaPrimitive primitive;

        Encrypter(UsableKey key) throws GeneralSecurityException {
            primitive = new RsaPrimitive(key, false);
        }

        @Override
        public Outcome<byte[]> run(MechanismParameters parameters, byte[] data, int offset, int length)
                throws GeneralSecurityException {
            byte[] encoded = new byte[primitive.bytes()];
            int start = encoded.length - length;
            if (start < MIN_PADDING_BYTES) {
                return Outcome.refused(Fault.DATA_LEN_RANGE);
            }
            byte[] padding = new byte[start - 3];
            ModuleRandom.fill(padding);
            for (int i = 0; i < padding.length; i++) {
                while (padding[i] == 0) {
                    byte[] another = new byte[1];
                    ModuleRandom.fill(another);
                    padding[i] = another[0];
                }
            }
            encoded[1] = 2;
            System.arraycopy(padding, 0, encoded, 2, padding.length);
            System.arraycopy(data, offset, encoded, start, length);
            Optional<byte[]> encrypted = primitive.of(encoded);
            Secrets.wipe(encoded);
            return Outcome.done(encrypted.orElseThrow());
        }
    }

    /**
     * Decrypts without revealing whether the padding was valid. For invalid padding, it returns a pseudorandom message
     * that is always the same for a given key and ciphertext ({@link ImplicitRejection}). Chosen ciphertexts therefore
     * reveal nothing (Bleichenbacher's attack).
     */
    static final class Decrypter implements Engine.Ciphering {
        private final RsaPrimitive primitive;
        private final ImplicitRejection rejection;

        Decrypter(Backends backends, UsableKey key) throws GeneralSecurityException {
            primitive = new RsaPrimitive(key, false);
            rejection = new ImplicitRejection(backends, key);
        }

        @Override
        public Outcome<byte[]> run(MechanismParameters parameters, byte[] data, int offset, int length)
                throws GeneralSecurityException {
            if (length != primitive.bytes()) {
                return Outcome.refused(Fault.ENCRYPTED_DATA_LEN_RANGE);
            }
            byte[] ciphertext = Arrays.copyOfRange(data, offset, offset + length);
            Optional<byte[]> encoded = primitive.of(ciphertext);
            return encoded.isEmpty()
                    ? Outcome.refused(Fault.ENCRYPTED_DATA_INVALID)
                    : Outcome.done(rejection.message(ciphertext, encoded.get()));
        }
    }
}

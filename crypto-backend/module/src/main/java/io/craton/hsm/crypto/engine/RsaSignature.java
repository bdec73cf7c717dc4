package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.MechanismParameters;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;

/** RSA signatures (RFC 8017, section 8): encodes the input and applies the private key. */
final class RsaSignature {
    /** Encodes input as a number less than the modulus. */
    interface Encoding {
        /** The encoded message, or DATA_LEN_RANGE or MECHANISM_PARAM_INVALID if the input does not fit. */
        Outcome<byte[]> encode(MechanismParameters parameters, byte[] input, int modulusBits)
                throws GeneralSecurityException;

        /**
         * Whether {@code encoded} is a valid encoding of the input. Deterministic encodings are recomputed and
         * compared, never parsed.
         */
        default Outcome<Boolean> matches(MechanismParameters parameters, byte[] input, byte[] encoded, int modulusBits)
                throws GeneralSecurityException {
            return encode(parameters, input, modulusBits).map(expected -> MessageDigest.isEqual(encoded, expected));
        }
    }

    /** CKM_RSA_X_509: the input is the number. */
    static final Encoding UNPADDED = (_, input, modulusBits) -> {
        int bytes = (modulusBits + 7) / 8;
        if (input.length > bytes) {
            return Outcome.refused(Fault.DATA_LEN_RANGE);
        }
        byte[] number = new byte[bytes];
        System.arraycopy(input, 0, number, bytes - input.length, input.length);
        return Outcome.done(number);
    };

    private RsaSignature() {}

    private static byte[] part(byte[] data, int offset, int length) {
        return Arrays.copyOfRange(data, offset, offset + length);
    }

    static final class Signer implements Engine.Signing {
        private final RsaPrimitive primitive;
        private final Encoding encoding;
        private final int modulusBits;

        Signer(UsableKey key, Encoding encoding) throws GeneralSecurityException {
            this.primitive = new RsaPrimitive(key, true);
            this.encoding = encoding;
            this.modulusBits = key.bits();
        }

        @Override
        public Outcome<byte[]> sign(MechanismParameters parameters, byte[] data, int offset, int length)
                throws GeneralSecurityException {
            return switch (encoding.encode(parameters, part(data, offset, length), modulusBits)) {
                case Outcome.Refused<byte[]> refused -> refused;
                case Outcome.Done<byte[]>(byte[] encoded) ->
                    primitive.of(encoded).map(Outcome::done).orElseGet(() -> Outcome.refused(Fault.DATA_INVALID));
            };
        }
    }

    static final class Verifier implements Engine.Verifying {
        private final RsaPrimitive primitive;
        private final Encoding encoding;
        private final int modulusBits;

        Verifier(UsableKey key, Encoding encoding) throws GeneralSecurityException {
            this.primitive = new RsaPrimitive(key, false);
            this.encoding = encoding;
            this.modulusBits = key.bits();
        }

        @Override
        public Outcome<Outcome.Unit> verify(
                MechanismParameters parameters, byte[] data, int offset, int length, byte[] signature)
                throws GeneralSecurityException {
            if (signature.length != primitive.bytes()) {
                return Outcome.refused(Fault.SIGNATURE_LEN_RANGE);
            }
            Optional<byte[]> encoded = primitive.of(signature);
            if (encoded.isEmpty()) {
                return Outcome.refused(Fault.SIGNATURE_INVALID);
            }
            return encoding.matches(parameters, part(data, offset, length), encoded.get(), modulusBits)
                    .flatMap(match -> match ? Outcome.OK : Outcome.refused(Fault.SIGNATURE_INVALID));
        }
    }

    /** Recovers the signed input. The encoding must contain it unchanged. */
    static final class Recoverer implements Engine.Recovering {
        private final RsaPrimitive primitive;
        private final Function<byte[], Optional<byte[]>> decoding;

        /** @param decoding extracts the input from an encoded message, or returns empty if the encoding is invalid */
        Recoverer(UsableKey key, Function<byte[], Optional<byte[]>> decoding) throws GeneralSecurityException {
            this.primitive = new RsaPrimitive(key, false);
            this.decoding = decoding;
        }

        @Override
        public Outcome<byte[]> recover(byte[] signature, int offset, int length) throws GeneralSecurityException {
            if (length != primitive.bytes()) {
                return Outcome.refused(Fault.SIGNATURE_LEN_RANGE);
            }
            return primitive
                    .of(part(signature, offset, length))
                    .flatMap(decoding)
                    .map(Outcome::done)
                    .orElseGet(() -> Outcome.refused(Fault.SIGNATURE_INVALID));
        }
    }
}

package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;

/** Computes and verifies MACs, truncated if the parameters request it. */
final class Macs {
    /** One algorithm on one key. */
    interface Code extends Engine.MultiPart {
        /** Returns the untruncated MAC. Call {@code start} before the next one. */
        byte[] finish() throws GeneralSecurityException;
    }

    private Macs() {}

    static Code on(Backends backends, UsableKey key, Mechanism mechanism) throws GeneralSecurityException {
        return switch (mechanism.algorithm()) {
            case HMAC -> new Hmac(backends, key, mechanism.hash().orElseThrow());
            case AES_CMAC -> new AesCmac(backends.first(mechanism), key);
            case AES_GMAC -> new AesGmac(backends.first(mechanism), key);
            default -> throw new IllegalArgumentException(mechanism + " is not a MAC");
        };
    }

    private static byte[] truncate(byte[] whole, MechanismParameters parameters) {
        return parameters instanceof MechanismParameters.MacLength(int bytes) ? Arrays.copyOf(whole, bytes) : whole;
    }

    /** A MAC algorithm and the parameters of the current operation. */
    private abstract static class Use implements Engine.MultiPart {
        private final Code code;
        private MechanismParameters parameters = MechanismParameters.None.NONE;

        Use(Code code) {
            this.code = code;
        }

        @Override
        public void start(MechanismParameters given) throws GeneralSecurityException {
            parameters = given;
            code.start(given);
        }

        @Override
        public void update(byte[] data, int offset, int length) throws GeneralSecurityException {
            code.update(data, offset, length);
        }

        byte[] truncatedMac() throws GeneralSecurityException {
            return truncate(code.finish(), parameters);
        }
    }

    static final class Signer extends Use implements Engine.MultiPartSigning {
        Signer(Code code) {
            super(code);
        }

        @Override
        public Outcome<byte[]> finish() throws GeneralSecurityException {
            return Outcome.done(truncatedMac());
        }
    }

    static final class Verifier extends Use implements Engine.MultiPartVerifying {
        Verifier(Code code) {
            super(code);
        }

        @Override
        public Outcome<Outcome.Unit> finish(byte[] signature) throws GeneralSecurityException {
            byte[] expected = truncatedMac();
            if (signature.length != expected.length) {
                return Outcome.refused(Fault.SIGNATURE_LEN_RANGE);
            }
            return MessageDigest.isEqual(expected, signature) ? Outcome.OK : Outcome.refused(Fault.SIGNATURE_INVALID);
        }
    }
}

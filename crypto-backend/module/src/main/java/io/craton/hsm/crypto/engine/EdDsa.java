package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.crypto.backend.OctetKey;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** CKM_EDDSA (RFC 8032). Pure EdDSA without parameters; otherwise the parameters select the variant. */
final class EdDsa {
    private EdDsa() {}

    private static boolean prehash(MechanismParameters parameters) {
        return parameters instanceof MechanismParameters.Eddsa eddsa && eddsa.prehash();
    }

    private static byte @Nullable [] context(MechanismParameters parameters) {
        return parameters instanceof MechanismParameters.Eddsa eddsa
                ? eddsa.context().toByteArray()
                : null;
    }

    static final class Signer implements Engine.Signing {
        private final OctetKey.EdwardsSigning key;

        Signer(UsableKey key) {
            this.key = (OctetKey.EdwardsSigning) key.key();
        }

        @Override
        public Outcome<byte[]> sign(MechanismParameters parameters, byte[] data, int offset, int length) {
            byte[] message = Arrays.copyOfRange(data, offset, offset + length);
            return Outcome.done(key.sign(prehash(parameters), context(parameters), message));
        }
    }

    static final class Verifier implements Engine.Verifying {
        private final OctetKey.EdwardsVerifying key;
        private final int signatureBytes;

        Verifier(UsableKey key) {
            this.key = (OctetKey.EdwardsVerifying) key.key();
            this.signatureBytes = ParameterSet.valueOf(this.key.getAlgorithm()).outputBytes();
        }

        @Override
        public Outcome<Outcome.Unit> verify(
                MechanismParameters parameters, byte[] data, int offset, int length, byte[] signature) {
            if (signature.length != signatureBytes) {
                return Outcome.refused(Fault.SIGNATURE_LEN_RANGE);
            }
            byte[] message = Arrays.copyOfRange(data, offset, offset + length);
            return key.verify(prehash(parameters), context(parameters), message, signature)
                    ? Outcome.OK
                    : Outcome.refused(Fault.SIGNATURE_INVALID);
        }
    }
}

package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.object.stateful.StatefulPublicKey;
import io.craton.hsm.crypto.backend.OctetKey;
import io.craton.hsm.crypto.stateful.StatefulPrivateKey;
import java.security.GeneralSecurityException;
import java.util.Arrays;

/** HSS, XMSS and XMSS^MT. */
final class StatefulSignature {

    private StatefulSignature() {}

    /** A public key, and its verifier. */
    record VerifyingKey(StatefulPublicKey key, OctetKey.Verifying verifier) implements OctetKey {
        @Override
        public String getAlgorithm() {
            return verifier.getAlgorithm();
        }
    }

    record Signer(UsableKey key) implements Engine.Signing {
        /** Refuses to sign without a {@link MechanismParameters.Leaf}. */
        @Override
        public Outcome<byte[]> sign(MechanismParameters parameters, byte[] data, int offset, int length)
                throws GeneralSecurityException {
            return parameters instanceof MechanismParameters.Leaf(long index)
                    ? Outcome.done(((StatefulPrivateKey) key.key())
                            .sign(index, Arrays.copyOfRange(data, offset, offset + length)))
                    : Outcome.refused(Fault.MECHANISM_PARAM_INVALID);
        }
    }

    record Verifier(UsableKey key) implements Engine.Verifying {
        @Override
        public Outcome<Outcome.Unit> verify(
                MechanismParameters parameters, byte[] data, int offset, int length, byte[] signature) {
            VerifyingKey verifying = (VerifyingKey) key.key();
            if (!verifying.key().fitsLength(signature)) {
                return Outcome.refused(Fault.SIGNATURE_LEN_RANGE);
            }
            return verifying.verifier().verify(Arrays.copyOfRange(data, offset, offset + length), signature)
                    ? Outcome.OK
                    : Outcome.refused(Fault.SIGNATURE_INVALID);
        }
    }
}

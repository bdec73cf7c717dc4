package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.crypto.backend.OctetKey;
import java.security.GeneralSecurityException;
import java.util.Optional;

/** CKM_ECDH1_DERIVE with an ephemeral key pair, whose public value is the ciphertext (PKCS#11 3.2, section 6.3.18). */
final class EcdhEncapsulation {
    private EcdhEncapsulation() {}

    /** The parameters must not contain a peer value: it comes from the key or the ciphertext. */
    private static boolean hasPeer(MechanismParameters parameters) {
        return !((MechanismParameters.Ecdh) parameters).peer().isEmpty();
    }

    record Sender(Backends backends, UsableKey key) implements Engine.Encapsulating {
        @Override
        public Outcome<OctetKey.Encapsulated> encapsulate(MechanismParameters parameters, int bytes)
                throws GeneralSecurityException {
            if (hasPeer(parameters)) {
                return Outcome.refused(Fault.MECHANISM_PARAM_INVALID);
            }
            Optional<OctetKey.Encapsulated> agreed = Agreement.withEphemeralKey(key);
            if (agreed.isEmpty()) {
                return Outcome.refused(Fault.KEY_FUNCTION_NOT_PERMITTED);
            }
            byte[] sent = agreed.get().ciphertext();
            return Ecdh.derived(
                            backends,
                            (MechanismParameters.Ecdh) parameters,
                            agreed.get().secret(),
                            bytes)
                    .map(secret -> new OctetKey.Encapsulated(secret, sent));
        }
    }

    static final class Receiver implements Engine.Decapsulating {
        private final Backends backends;
        private final Agreement agreement;

        Receiver(Backends backends, UsableKey key) {
            this.backends = backends;
            this.agreement = Agreement.of(key);
        }

        @Override
        public Outcome<byte[]> decapsulate(MechanismParameters parameters, byte[] ciphertext, int bytes)
                throws GeneralSecurityException {
            if (hasPeer(parameters)) {
                return Outcome.refused(Fault.MECHANISM_PARAM_INVALID);
            }
            Optional<byte[]> agreed = agreement.with(Octets.copyOf(ciphertext));
            return agreed.isPresent()
                    ? Ecdh.derived(backends, (MechanismParameters.Ecdh) parameters, agreed.get(), bytes)
                    : Outcome.refused(Fault.ENCRYPTED_DATA_INVALID);
        }
    }
}

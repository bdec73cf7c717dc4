package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.crypto.backend.OctetKey;
import io.craton.hsm.crypto.memory.Secrets;
import io.craton.hsm.crypto.random.ModuleRandom;

/** CKM_ML_KEM (FIPS 203) and CKM_CRATON_XWING. Their secrets have a fixed length. */
final class OctetKeyEncapsulation {
    private OctetKeyEncapsulation() {}

    record Sender(UsableKey key) implements Engine.Encapsulating {
        @Override
        public Outcome<OctetKey.Encapsulated> encapsulate(MechanismParameters parameters, int bytes) {
            OctetKey.Encapsulating receiver = (OctetKey.Encapsulating) key.key();
            byte[] random = new byte[receiver.randomBytes()];
            ModuleRandom.fill(random);
            try {
                return Outcome.done(receiver.encapsulate(random));
            } finally {
                Secrets.wipe(random);
            }
        }
    }

    record Receiver(UsableKey key) implements Engine.Decapsulating {
        @Override
        public Outcome<byte[]> decapsulate(MechanismParameters parameters, byte[] ciphertext, int bytes) {
            OctetKey.Decapsulating own = (OctetKey.Decapsulating) key.key();
            return ciphertext.length == ParameterSet.valueOf(own.getAlgorithm()).outputBytes()
                    ? Outcome.done(own.decapsulate(ciphertext))
                    : Outcome.refused(Fault.ENCRYPTED_DATA_LEN_RANGE);
        }
    }
}

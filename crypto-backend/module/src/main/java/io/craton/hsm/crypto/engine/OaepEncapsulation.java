package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.crypto.backend.OctetKey;
import io.craton.hsm.crypto.memory.Secrets;
import io.craton.hsm.crypto.random.ModuleRandom;
import java.security.GeneralSecurityException;

/** CKM_RSA_PKCS_OAEP with a random secret (PKCS#11 3.2, section 6.1.8). */
final class OaepEncapsulation {
    private OaepEncapsulation() {}

    record Sender(Engine.Ciphering encrypter) implements Engine.Encapsulating {
        @Override
        public Outcome<OctetKey.Encapsulated> encapsulate(MechanismParameters parameters, int bytes)
                throws GeneralSecurityException {
            // The secret has no default length; the caller must specify one.
            if (bytes == 0) {
                return Outcome.refused(Fault.TEMPLATE_INCOMPLETE);
            }
            byte[] secret = new byte[bytes];
            ModuleRandom.fill(secret);
            Outcome<byte[]> sent = encrypter.run(parameters, secret, 0, bytes);
            if (!sent.isDone()) {
                Secrets.wipe(secret);
                return Outcome.refused(Fault.KEY_SIZE_RANGE);
            }
            return sent.map(ciphertext -> new OctetKey.Encapsulated(secret, ciphertext));
        }
    }

    record Receiver(Engine.Ciphering decrypter) implements Engine.Decapsulating {
        @Override
        public Outcome<byte[]> decapsulate(MechanismParameters parameters, byte[] ciphertext, int bytes)
                throws GeneralSecurityException {
            return decrypter.run(parameters, ciphertext, 0, ciphertext.length);
        }
    }
}

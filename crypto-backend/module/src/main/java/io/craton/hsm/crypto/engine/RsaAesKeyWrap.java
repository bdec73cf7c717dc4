package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.backend.Backend;
import io.craton.hsm.crypto.memory.SecretBackedKey;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.crypto.memory.Secrets;
import io.craton.hsm.crypto.random.ModuleRandom;
import java.security.GeneralSecurityException;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.IllegalBlockSizeException;

/**
 * CKM_RSA_AES_KEY_WRAP (PKCS#11 3.2, section 6.1): an ephemeral AES key encrypted with RSA-OAEP, followed by the target
 * key wrapped with AES-KWP. This lets an RSA key wrap keys of any length.
 */
final class RsaAesKeyWrap {
    /** The shortest KWP output (SP 800-38F, section 5.3.1). The output is always a multiple of eight bytes. */
    private static final int MIN_WRAPPED_BYTES = 16;

    private static final int SEMIBLOCK_BYTES = 8;

    private RsaAesKeyWrap() {}

    /** Runs KWP, and destroys the AES key before returning. */
    private static byte[] wrapping(Backend backend, int mode, byte[] aesKey, byte[] data, int offset, int length)
            throws GeneralSecurityException {
        Secret held = SecretMemory.ofProcess().take(aesKey);
        SecretBackedKey key = new SecretBackedKey("AES", held);
        try {
            Cipher cipher = backend.cipher("AES/KWP/NoPadding");
            cipher.init(mode, key);
            return cipher.doFinal(data, offset, length);
        } finally {
            key.destroy();
        }
    }

    static final class Wrapper implements Engine.Ciphering {
        private final Backend backend;
        private final Engine.Ciphering oaep;

        Wrapper(Backends backends, UsableKey key) throws GeneralSecurityException {
            this.backend = backends.first(Mechanism.AES_KEY_WRAP_KWP);
            this.oaep = RsaOaep.on(backends, key, true);
        }

        @Override
        public Outcome<byte[]> run(MechanismParameters parameters, byte[] data, int offset, int length)
                throws GeneralSecurityException {
            MechanismParameters.RsaAes both = (MechanismParameters.RsaAes) parameters;
            byte[] aesKey = new byte[both.aesBits() / Byte.SIZE];
            ModuleRandom.fill(aesKey);
            Outcome<byte[]> first = oaep.run(both.oaep(), aesKey, 0, aesKey.length);
            if (!(first instanceof Outcome.Done<byte[]>(byte[] keyPart))) {
                // The OAEP hash leaves no room for the AES key, regardless of the target key.
                Secrets.wipe(aesKey);
                return Outcome.refused(Fault.MECHANISM_PARAM_INVALID);
            }
            byte[] wrapped = wrapping(backend, Cipher.ENCRYPT_MODE, aesKey, data, offset, length);
            return Outcome.done(Secrets.concatenation(keyPart, wrapped));
        }
    }

    /** Returns the same fault whichever part is invalid. */
    static final class Unwrapper implements Engine.Ciphering {
        private final Backend backend;
        private final Engine.Ciphering oaep;
        private final int modulusBytes;

        Unwrapper(Backends backends, UsableKey key) throws GeneralSecurityException {
            this.backend = backends.first(Mechanism.AES_KEY_WRAP_KWP);
            this.oaep = RsaOaep.on(backends, key, false);
            this.modulusBytes = key.bytes();
        }

        @Override
        public Outcome<byte[]> run(MechanismParameters parameters, byte[] data, int offset, int length)
                throws GeneralSecurityException {
            MechanismParameters.RsaAes both = (MechanismParameters.RsaAes) parameters;
            int rest = length - modulusBytes;
            if (rest < MIN_WRAPPED_BYTES || rest % SEMIBLOCK_BYTES != 0) {
                return Outcome.refused(Fault.ENCRYPTED_DATA_LEN_RANGE);
            }
            return oaep.run(both.oaep(), data, offset, modulusBytes)
                    .flatMap(aesKey -> unwrapped(aesKey, both.aesBits(), data, offset + modulusBytes, rest));
        }

        private Outcome<byte[]> unwrapped(byte[] aesKey, int aesBits, byte[] data, int offset, int length) {
            if (aesKey.length * Byte.SIZE != aesBits) {
                Secrets.wipe(aesKey);
                return Outcome.refused(Fault.ENCRYPTED_DATA_INVALID);
            }
            try {
                return Outcome.done(wrapping(backend, Cipher.DECRYPT_MODE, aesKey, data, offset, length));
            } catch (BadPaddingException | IllegalBlockSizeException e) {
                return Outcome.refused(Fault.ENCRYPTED_DATA_INVALID);
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("the backend does not support AES-KWP", e);
            }
        }
    }
}

package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.crypto.backend.Backend;
import io.craton.hsm.crypto.memory.Secrets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;

/**
 * CKM_AES_ECB_ENCRYPT_DATA and CKM_AES_CBC_ENCRYPT_DATA: the derived key is the leading bytes of the encrypted data
 * (PKCS#11 3.2, section 6.15).
 */
final class EncryptedData implements Engine.Deriving {
    private final Backend backend;
    private final UsableKey key;

    EncryptedData(Backend backend, UsableKey key) {
        this.backend = backend;
        this.key = key;
    }

    @Override
    public Outcome<byte[]> derive(MechanismParameters parameters, int bytes) throws GeneralSecurityException {
        byte[] encrypted = switch (parameters) {
            case MechanismParameters.Data(Octets data) -> {
                Cipher cipher = backend.cipher("AES/ECB/NoPadding");
                cipher.init(Cipher.ENCRYPT_MODE, key.key());
                yield cipher.doFinal(data.toByteArray());
            }
            case MechanismParameters.IvAndData(Octets iv, Octets data) -> {
                Cipher cipher = backend.cipher("AES/CBC/NoPadding");
                cipher.init(Cipher.ENCRYPT_MODE, key.key(), new IvParameterSpec(iv.toByteArray()));
                yield cipher.doFinal(data.toByteArray());
            }
            default -> throw new IllegalArgumentException("nothing to encrypt");
        };
        if (bytes > encrypted.length) {
            Secrets.wipe(encrypted);
            return Outcome.refused(Fault.KEY_SIZE_RANGE);
        }
        byte[] derived = Arrays.copyOf(encrypted, bytes == 0 ? encrypted.length : bytes);
        Secrets.wipe(encrypted);
        return Outcome.done(derived);
    }
}

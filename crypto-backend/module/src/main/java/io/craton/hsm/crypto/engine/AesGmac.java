package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.crypto.backend.Backend;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;

/** GMAC (SP 800-38D, section 3): the tag of AES-GCM over additional data alone. */
final class AesGmac implements Macs.Code {
    private static final int TAG_BITS = 128;

    private final Backend backend;
    private final UsableKey key;
    private Cipher cipher;

    AesGmac(Backend backend, UsableKey key) throws GeneralSecurityException {
        this.backend = backend;
        this.key = key;
        this.cipher = backend.cipher(AesGcm.TRANSFORMATION);
    }

    @Override
    public void start(MechanismParameters parameters) throws GeneralSecurityException {
        byte[] iv = ((MechanismParameters.Iv) parameters).iv().toByteArray();
        // Use a new cipher each time: providers reject the IV they used last, but verification has to repeat it.
        cipher = backend.cipher(AesGcm.TRANSFORMATION);
        backend.initGcm(cipher, Cipher.ENCRYPT_MODE, (SecretKey) key.key(), iv, TAG_BITS);
    }

    @Override
    public void update(byte[] data, int offset, int length) {
        cipher.updateAAD(data, offset, length);
    }

    @Override
    public byte[] finish() throws GeneralSecurityException {
        return cipher.doFinal();
    }
}

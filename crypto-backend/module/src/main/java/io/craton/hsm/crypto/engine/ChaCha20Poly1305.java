package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.crypto.backend.Backend;
import io.craton.hsm.crypto.memory.Secrets;
import io.craton.hsm.crypto.random.ModuleRandom;
import java.security.GeneralSecurityException;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;

/** CKM_CHACHA20_POLY1305 (RFC 8439, section 2.8). The output is the ciphertext followed by the tag. A generated
 * nonce precedes it. */
record ChaCha20Poly1305(Backend backend, UsableKey key, boolean encrypting) implements Engine.Ciphering {
    private static final int TAG_BYTES = 16;

    @Override
    public Outcome<byte[]> run(MechanismParameters parameters, byte[] data, int offset, int length)
            throws GeneralSecurityException {
        if (!encrypting && length < TAG_BYTES) {
            return Outcome.refused(Fault.ENCRYPTED_DATA_LEN_RANGE);
        }
        if (parameters instanceof MechanismParameters.GcmNewIv(Octets aad, int tagBits)) {
            byte[] nonce = new byte[MechanismParameters.GcmNewIv.IV_BYTES];
            ModuleRandom.fill(nonce);
            return run(new MechanismParameters.Gcm(Octets.wrap(nonce), aad, tagBits), data, offset, length)
                    .map(ciphertext -> Secrets.concatenation(nonce, ciphertext));
        }
        MechanismParameters.Gcm given = (MechanismParameters.Gcm) parameters;
        // A cipher rejects the nonce of its previous use, so reusing one would make results depend on earlier calls.
        Cipher cipher = backend.cipher(Backend.CHACHA20_POLY1305);
        cipher.init(
                encrypting ? Cipher.ENCRYPT_MODE : Cipher.DECRYPT_MODE,
                key.key(),
                new IvParameterSpec(given.iv().toByteArray()));
        cipher.updateAAD(given.aad().toByteArray());
        try {
            return Outcome.done(cipher.doFinal(data, offset, length));
        } catch (AEADBadTagException e) {
            return Outcome.refused(Fault.ENCRYPTED_DATA_INVALID);
        }
    }
}

package io.craton.hsm.crypto.engine;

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
 * CKM_AES_CTS: CBC with ciphertext stealing, which truncates the second-to-last block so that the output is as long as
 * the input. PKCS#11 does not say which of the three variants in the addendum to SP 800-38A it means. This is CBC-CS1,
 * as in NSS and OpenSSL.
 */
final class AesStealing implements Engine.Ciphering {
    private static final int BLOCK = AesBlocks.BLOCK_BYTES;

    private final UsableKey key;
    private final boolean encrypting;
    private final Cipher cbc;
    private final Cipher ecb;

    AesStealing(Backend backend, UsableKey key, boolean encrypting) throws GeneralSecurityException {
        this.key = key;
        this.encrypting = encrypting;
        this.cbc = backend.cipher("AES/CBC/NoPadding");
        this.ecb = backend.cipher("AES/ECB/NoPadding");
    }

    @Override
    public Outcome<byte[]> run(MechanismParameters parameters, byte[] data, int offset, int length)
            throws GeneralSecurityException {
        if (length < BLOCK) {
            return Outcome.refused(encrypting ? Fault.DATA_LEN_RANGE : Fault.ENCRYPTED_DATA_LEN_RANGE);
        }
        MechanismParameters.Iv iv = (MechanismParameters.Iv) parameters;
        int mode = encrypting ? Cipher.ENCRYPT_MODE : Cipher.DECRYPT_MODE;
        cbc.init(mode, key.key(), new IvParameterSpec(iv.iv().toByteArray()));
        int missing = (BLOCK - length % BLOCK) % BLOCK;
        byte[] input = Arrays.copyOfRange(data, offset, offset + length);
        byte[] padded = encrypting ? Arrays.copyOf(input, length + missing) : restored(input, missing);
        byte[] output = cbc.doFinal(padded);
        Secrets.wipe(input);
        Secrets.wipe(padded);
        byte[] result = Arrays.copyOf(output, length);
        if (encrypting) {
            System.arraycopy(output, output.length - BLOCK, result, length - BLOCK, BLOCK);
        }
        Secrets.wipe(output);
        return Outcome.done(result);
    }

    /** Restores the truncated end of the second-to-last block from the end of the decrypted last block. */
    private byte[] restored(byte[] input, int missing) throws GeneralSecurityException {
        byte[] padded = Arrays.copyOf(input, input.length + missing);
        if (missing > 0) {
            int last = input.length - BLOCK;
            ecb.init(Cipher.DECRYPT_MODE, key.key());
            byte[] stolen = ecb.doFinal(input, last, BLOCK);
            System.arraycopy(stolen, BLOCK - missing, padded, last, missing);
            System.arraycopy(input, last, padded, last + missing, BLOCK);
            Secrets.wipe(stolen);
        }
        return padded;
    }
}

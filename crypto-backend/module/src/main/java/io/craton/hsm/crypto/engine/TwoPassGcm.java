package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.crypto.memory.Secrets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import javax.crypto.Cipher;
import org.jspecify.annotations.Nullable;

/**
 * Decrypts AES-GCM of any length in constant memory. The input is the ciphertext with its tag, twice. The first pass
 * only checks the tag. The second returns the plaintext, and checks the tag again in case the input has changed.
 *
 * <p>A caller that sends other data in the second pass learns the key stream. It is entitled to that: it holds a valid
 * ciphertext of the same length, whose plaintext reveals the same bytes.
 */
final class TwoPassGcm implements MultiPartEngine {
    private final AesGcm.Sealer sealer;
    private final MechanismParameters.Gcm parameters;
    private final long passBytes;
    private Pass pass;
    private boolean isAuthentic;

    /** @param passBytes at least the length of the tag */
    TwoPassGcm(UsableKey key, MechanismParameters.Gcm parameters, long passBytes) throws GeneralSecurityException {
        this.sealer = new AesGcm.Sealer(key);
        this.parameters = parameters;
        this.passBytes = passBytes;
        this.pass = new Pass(sealer, parameters, passBytes);
    }

    /** A part must not reach beyond the end of its pass. */
    @Override
    public synchronized Outcome<byte[]> update(byte[] data, int offset, int length) throws GeneralSecurityException {
        if (length > pass.missingBytes) {
            return Outcome.refused(Fault.ENCRYPTED_DATA_LEN_RANGE);
        }
        byte[] plaintext = pass.decrypt(data, offset, length);
        if (isAuthentic) {
            return Outcome.done(plaintext);
        }
        Secrets.wipe(plaintext);
        if (pass.missingBytes > 0) {
            return Outcome.done(NOTHING);
        }
        Outcome<byte[]> checked = pass.finish();
        if (!(checked instanceof Outcome.Done<byte[]>(byte[] rest))) {
            return checked;
        }
        Secrets.wipe(rest);
        pass = new Pass(sealer, parameters, passBytes);
        isAuthentic = true;
        return Outcome.done(NOTHING);
    }

    @Override
    public synchronized Outcome<byte[]> finish() throws GeneralSecurityException {
        return isAuthentic && pass.missingBytes == 0 ? pass.finish() : Outcome.refused(Fault.ENCRYPTED_DATA_LEN_RANGE);
    }

    /**
     * One reading of the ciphertext. Providers hold back the whole plaintext of a decryption, but stream an encryption.
     * GCM is a counter mode, so encrypting the ciphertext gives the plaintext, and encrypting that gives the tag.
     */
    private static final class Pass {
        private final Cipher toPlaintext;
        private final Cipher toTag;
        private final byte[] tag;
        private long missingBytes;

        Pass(AesGcm.Sealer sealer, MechanismParameters.Gcm parameters, long bytes) throws GeneralSecurityException {
            this.toPlaintext = sealer.start(parameters);
            this.toTag = sealer.start(parameters);
            this.tag = new byte[parameters.tagBits() / Byte.SIZE];
            this.missingBytes = bytes;
        }

        byte[] decrypt(byte[] data, int offset, int length) {
            int textBytes = Math.clamp(missingBytes - tag.length, 0, length);
            missingBytes -= length;
            if (textBytes < length) {
                int tagBytes = length - textBytes;
                System.arraycopy(data, offset + textBytes, tag, tag.length - (int) missingBytes - tagBytes, tagBytes);
            }
            byte[] plaintext = orNothing(toPlaintext.update(data, offset, textBytes));
            toTag.update(plaintext);
            return plaintext;
        }

        /** Returns the rest of the plaintext if the tag is right. Either computed tag would allow forgeries. */
        Outcome<byte[]> finish() throws GeneralSecurityException {
            byte[] restAndTag = toPlaintext.doFinal();
            byte[] rest = Arrays.copyOf(restAndTag, restAndTag.length - tag.length);
            Secrets.wipe(restAndTag);
            byte[] end = toTag.doFinal(rest);
            byte[] expected = Arrays.copyOfRange(end, end.length - tag.length, end.length);
            boolean isRight = MessageDigest.isEqual(expected, tag);
            Secrets.wipe(end);
            Secrets.wipe(expected);
            if (isRight) {
                return Outcome.done(rest);
            }
            Secrets.wipe(rest);
            return Outcome.refused(Fault.ENCRYPTED_DATA_INVALID);
        }

        private static byte[] orNothing(byte @Nullable [] output) {
            return output == null ? NOTHING : output;
        }
    }
}

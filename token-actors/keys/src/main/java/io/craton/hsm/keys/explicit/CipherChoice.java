package io.craton.hsm.keys.explicit;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.keys.use.MechanismChoice;
import io.craton.hsm.keys.use.VersionOperation;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/**
 * A cipher with all its parameters. Immutable.
 *
 * @param parameters the length of the data in those of CCM is ignored
 * @param randomIv the IV in the parameters if it is the result of {@link #newIv}; otherwise empty
 */
public record CipherChoice(Algorithm algorithm, MechanismParameters parameters, Padding padding, Octets randomIv) {
    /** SP 800-38D, section 8.2.2. */
    private static final int MIN_RANDOM_IV_BYTES = 12;

    private static final int MAX_RANDOM_IV_BYTES = 256;

    public static Octets newIv(int bytes) {
        if (bytes < MIN_RANDOM_IV_BYTES || bytes > MAX_RANDOM_IV_BYTES) {
            throw Refusal.malformed("A random IV must have between " + MIN_RANDOM_IV_BYTES * Byte.SIZE + " and "
                    + MAX_RANDOM_IV_BYTES * Byte.SIZE + " bits.");
        }
        byte[] iv = new byte[bytes];
        ModuleRandom.fill(iv);
        return Octets.wrap(iv);
    }

    /** The same cipher with an IV that the module generates and returns first. Empty if it cannot replace this IV. */
    public Optional<CipherChoice> withModuleIv() {
        return (algorithm == Algorithm.AES_GCM || algorithm == Algorithm.CHACHA20_POLY1305)
                        && randomIv.length() == MechanismParameters.GcmNewIv.IV_BYTES
                        && parameters instanceof MechanismParameters.Gcm(Octets _, Octets aad, int tagBits)
                ? Optional.of(new CipherChoice(
                        algorithm, new MechanismParameters.GcmNewIv(aad, tagBits), padding, Octets.EMPTY))
                : Optional.empty();
    }

    /** The length of the tag at the end of a ciphertext; 0 if it has none. */
    public int tagBytes() {
        if (parameters instanceof MechanismParameters.Gcm gcm) {
            return gcm.tagBits() / Byte.SIZE;
        }
        return parameters instanceof MechanismParameters.Ccm ccm ? ccm.tagBytes() : 0;
    }

    /**
     * Joins a ciphertext and a tag that arrived separately.
     *
     * @param tag empty if it is part of the ciphertext, or if there is none
     */
    public static byte[] withTag(byte[] ciphertext, Octets tag, int tagBytes) {
        if (tag.isEmpty()) {
            return ciphertext;
        }
        if (tag.length() != tagBytes) {
            throw VersionOperation.undecryptable();
        }
        byte[] both = Arrays.copyOf(ciphertext, ciphertext.length + tagBytes);
        tag.copyTo(both, ciphertext.length);
        return both;
    }

    MechanismChoice mechanism() {
        return new MechanismChoice(algorithm, null);
    }

    MechanismParameters parametersFor(int plaintextBytes) {
        return parameters instanceof MechanismParameters.Ccm ccm
                ? new MechanismParameters.Ccm(Math.max(0, plaintextBytes), ccm.nonce(), ccm.aad(), ccm.tagBytes())
                : parameters;
    }

    /** Whether the token takes its input in parts, with the parameters as they are. */
    boolean worksInParts() {
        return padding == Padding.NONE
                && Set.of(
                                Algorithm.AES_ECB,
                                Algorithm.AES_CBC,
                                Algorithm.AES_CBC_PAD,
                                Algorithm.AES_CTR,
                                Algorithm.AES_GCM,
                                Algorithm.CHACHA20_POLY1305)
                        .contains(algorithm);
    }
}

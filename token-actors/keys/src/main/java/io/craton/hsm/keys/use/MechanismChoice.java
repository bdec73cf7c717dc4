package io.craton.hsm.keys.use;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Hash;
import org.jspecify.annotations.Nullable;

/**
 * The caller's options for the mechanism of an operation. A null value follows from the key. An option that does not
 * fit the key is refused, and never ignored. Immutable.
 *
 * @param hash of the message, of HMAC, of a key derivation or of OAEP, and also of MGF1; with ML-DSA and SLH-DSA, it
 *     selects the pre-hash variant
 * @param saltBytes of a PSS signature: a number, or one of the constants of this class
 * @param isDer whether ECDSA signatures are in DER (RFC 3279, section 2.2.3) instead of {@code r || s}. Other
 *     signatures have only one format.
 * @param macBytes the length of a truncated MAC; 0 for a whole one
 * @param pssMask the hash of MGF1 in a PSS signature, if it is not that of the message
 * @param isPrehashedEddsa whether EdDSA is Ed25519ph or Ed448ph (RFC 8032), which hash the message first
 */
public record MechanismChoice(
        @Nullable Algorithm algorithm,
        @Nullable Hash hash,
        int saltBytes,
        boolean isDer,
        int macBytes,
        boolean isPrehashedEddsa,
        @Nullable Hash pssMask) {
    /** The salt is as long as the hash. */
    public static final int SALT_OF_HASH = -1;

    /**
     * Verifies a signature with a salt of any length, and signs with the longest salt that the key allows. In approved
     * mode, that is the length of the hash.
     */
    public static final int SALT_ANY = -2;

    /** Everything follows from the key. */
    public static final MechanismChoice DEFAULT = new MechanismChoice(null, null);

    public MechanismChoice {
        if (saltBytes < SALT_ANY) {
            throw Refusal.malformed("The length of a salt must not be negative.");
        }
    }

    public MechanismChoice(@Nullable Algorithm algorithm, @Nullable Hash hash) {
        this(algorithm, hash, SALT_OF_HASH, false, 0, false, null);
    }

    public MechanismChoice withSalt(int bytes) {
        return new MechanismChoice(algorithm, hash, bytes, isDer, macBytes, isPrehashedEddsa, pssMask);
    }

    public MechanismChoice withDer(boolean chosen) {
        return new MechanismChoice(algorithm, hash, saltBytes, chosen, macBytes, isPrehashedEddsa, pssMask);
    }

    public MechanismChoice withMacLength(int bytes) {
        return new MechanismChoice(algorithm, hash, saltBytes, isDer, bytes, isPrehashedEddsa, pssMask);
    }

    public MechanismChoice withPrehashedEddsa(boolean chosen) {
        return new MechanismChoice(algorithm, hash, saltBytes, isDer, macBytes, chosen, pssMask);
    }

    public MechanismChoice withPssMask(@Nullable Hash mask) {
        return new MechanismChoice(algorithm, hash, saltBytes, isDer, macBytes, isPrehashedEddsa, mask);
    }

    /** Whether the choice leaves the mechanism to the key. */
    boolean isOpen() {
        return algorithm == null && hash == null && saltBytes == SALT_OF_HASH;
    }
}

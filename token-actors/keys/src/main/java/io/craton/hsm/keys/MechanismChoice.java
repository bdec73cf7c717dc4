package io.craton.hsm.keys;

import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.Hash;
import org.jspecify.annotations.Nullable;

/**
 * What a caller chooses of the mechanism of an operation. Whatever is null follows from the key. A choice that does not
 * fit the key is refused, and never ignored. Immutable.
 *
 * @param hash of the message, of HMAC or of OAEP, and also of MGF1; with ML-DSA and SLH-DSA, it selects the pre-hash
 *     variant
 */
public record MechanismChoice(
        @Nullable Algorithm algorithm, @Nullable Hash hash) {
    /** Everything follows from the key. */
    public static final MechanismChoice DEFAULT = new MechanismChoice(null, null);
}

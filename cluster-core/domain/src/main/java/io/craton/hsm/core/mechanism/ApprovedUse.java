package io.craton.hsm.core.mechanism;

/**
 * The purpose for which approved mode uses an algorithm. This determines the operations that {@link ApprovedMode}
 * allows, and the type of the security function in the security policy.
 */
public enum ApprovedUse {
    HASH,
    MAC,
    SIGNATURE,
    /** Verifies signatures, but does not create them. */
    SIGNATURE_VERIFICATION,
    ENCRYPTION,
    AUTHENTICATED_ENCRYPTION,
    KEY_WRAPPING,
    KEY_ENCAPSULATION,
    /** Encapsulates a temporary key, and wraps the target key with it. */
    HYBRID_KEY_TRANSPORT,
    KEY_AGREEMENT,
    KEY_DERIVATION,
    PASSWORD_DERIVATION,
    KEY_GENERATION,
    KEY_PAIR_GENERATION
}

package io.craton.hsm.core.mechanism;

/** How the length of an output is determined. The client library uses this to answer length queries without a node. */
public enum Output {
    /** Only a node knows the length. */
    UNKNOWN,
    /** The length of the digest or MAC ({@link Mechanism#macBytes}). */
    FIXED,
    /** Determined by the key. An RSA plaintext may be shorter. */
    KEY_SIZE,
    /** Twice the length of the order of the curve. */
    TWO_ORDERS,
    /** The input and an authentication tag. */
    TAGGED,
    /** The input, padded to the next multiple of 16 bytes with at least one byte. */
    PADDED,
    /** The same as the input. */
    SAME,
    /** Given in the parameters. */
    ASKED,
    /** The input, padded to a multiple of 8 bytes, and 8 more bytes. */
    WRAPPED
}

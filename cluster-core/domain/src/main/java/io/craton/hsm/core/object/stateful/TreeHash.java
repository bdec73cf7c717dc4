package io.craton.hsm.core.object.stateful;

/** The hash functions of SP 800-208, section 2.3, in the order of their type codes. */
public enum TreeHash {
    SHA256_256(32),
    SHA256_192(24),
    SHAKE256_256(32),
    SHAKE256_192(24);

    /** One call of SHAKE256 takes about as long as this many blocks of SHA-256. */
    private static final int SHAKE_COST = 6;

    private final int bytes;

    TreeHash(int bytes) {
        this.bytes = bytes;
    }

    /** The length of the output, n. */
    public int bytes() {
        return bytes;
    }

    public boolean isShake() {
        return this == SHAKE256_256 || this == SHAKE256_192;
    }

    /** The cost of hashing a short input that fills {@code blocks} blocks of SHA-256, in such blocks. */
    int cost(int blocks) {
        return isShake() ? SHAKE_COST : blocks;
    }

    /** The constant at this position, which the caller has checked. */
    static TreeHash at(long position) {
        return values()[(int) position];
    }

    int position() {
        return (isShake() ? 2 : 0) + (bytes == 24 ? 1 : 0);
    }
}

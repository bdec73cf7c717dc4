package io.craton.hsm.crypto.engine;

/**
 * Constant-time comparisons of secret values. Results are masks (all ones for true, zero for false), so that no branch
 * or memory address depends on a secret.
 */
final class ConstantTime {
    private ConstantTime() {}

    /** Whether a number of at most 31 bits is zero. */
    static int isZero(int value) {
        return (value - 1) >> 31;
    }

    static int areEqual(int left, int right) {
        return isZero(left ^ right);
    }

    /** Whether {@code left < right}. Both must have at most 31 bits. */
    static int isLess(int left, int right) {
        return (left - right) >> 31;
    }

    /** Returns {@code yes} if the mask is set, otherwise {@code no}. */
    static int select(int mask, int yes, int no) {
        return (yes & mask) | (no & ~mask);
    }
}

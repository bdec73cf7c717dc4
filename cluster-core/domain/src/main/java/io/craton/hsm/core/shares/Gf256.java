package io.craton.hsm.core.shares;

/** Arithmetic in the field of AES (FIPS 197, section 4). No branch and no memory access depends on an operand. */
final class Gf256 {
    private static final int POLYNOMIAL = 0x11b;

    private Gf256() {}

    static int multiply(int left, int right) {
        int product = 0;
        int shifted = left & 0xff;
        for (int bit = 0; bit < Byte.SIZE; bit++) {
            product ^= shifted & -(right >> bit & 1);
            shifted = shifted << 1 ^ (POLYNOMIAL & -(shifted >> 7));
        }
        return product;
    }

    /** The inverse is the 254th power, which is the product of the powers 2, 4, ..., 128. */
    static int invert(int value) {
        int inverse = 1;
        int square = value;
        for (int i = 1; i < Byte.SIZE; i++) {
            square = multiply(square, square);
            inverse = multiply(inverse, square);
        }
        return inverse;
    }
}

package io.craton.hsm.crypto.stateful;

/** The encoding that LM-OTS and WOTS+ share (RFC 8554, section 4.4; RFC 8391, algorithm 5). */
final class Winternitz {

    private Winternitz() {}

    /** How far a signature walks each chain: the digits of the hash, and then those of their checksum. */
    static int[] steps(byte[] hash, int digitBits, int chains) {
        int largest = (1 << digitBits) - 1;
        int digits = hash.length * Byte.SIZE / digitBits;
        int[] steps = new int[chains];
        int checksum = 0;
        for (int digit = 0; digit < digits; digit++) {
            int bit = digit * digitBits;
            steps[digit] = (hash[bit / Byte.SIZE] >> (Byte.SIZE - digitBits - bit % Byte.SIZE)) & largest;
            checksum += largest - steps[digit];
        }
        for (int digit = chains - 1; digit >= digits; digit--) {
            steps[digit] = checksum & largest;
            checksum >>= digitBits;
        }
        return steps;
    }
}

package io.craton.hsm.gateway.fuzz;

import java.util.random.RandomGenerator;

/**
 * A random generator that reads the fuzzer's input, so that the fuzzer steers a random walk. Returns zeros after the
 * last byte.
 */
final class InputNumbers implements RandomGenerator {
    private final byte[] input;
    private int at;

    InputNumbers(byte[] input) {
        this.input = input;
    }

    boolean isSpent() {
        return at >= input.length;
    }

    private int next() {
        return isSpent() ? 0 : input[at++] & 0xff;
    }

    /** Uses one byte, because only small numbers matter. */
    @Override
    public int nextInt(int bound) {
        return next() % bound;
    }

    @Override
    public long nextLong(long bound) {
        return next() % bound;
    }

    @Override
    public boolean nextBoolean() {
        return (next() & 1) != 0;
    }

    @Override
    public long nextLong() {
        return next();
    }

    @Override
    public void nextBytes(byte[] bytes) {
        java.util.Arrays.fill(bytes, (byte) next());
    }
}

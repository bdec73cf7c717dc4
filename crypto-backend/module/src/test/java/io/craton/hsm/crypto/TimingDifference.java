package io.craton.hsm.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Tests whether the running time of a check differs between two classes of input, using the method of dudect (Reparaz,
 * Balasch and Verbauwhede, "Dude, is my code constant time?", 2017). It measures both classes in random order, discards
 * the slowest measurements, and compares the means with Welch's t-test.
 */
public final class TimingDifference {
    private static final int WARM_UP_ROUNDS = 5;
    private static final int ROUNDS = 15;
    private static final int ATTEMPTS = 10;

    /** The value of |t| above which dudect considers a leak certain. */
    private static final int DETECTED = 10;

    /** The percentage of measurements to keep. The slowest ones were disturbed by other load on the machine. */
    private static final int KEPT_PERCENT = 80;

    private TimingDifference() {}

    /**
     * Fails unless a measurement detects the leak in {@code leaky}, and finds none of that size in {@code check}. Other
     * load on the machine can hide the known leak, so a measurement that misses it is repeated.
     */
    public static <T> void assertNoLeak(Consumer<T> check, Consumer<T> leaky, List<T> some, List<T> others) {
        double known = 0;
        for (int attempt = 0; attempt < ATTEMPTS && known <= DETECTED; attempt++) {
            known = of(leaky, some, others);
        }
        double measured = of(check, some, others);
        System.out.printf(Locale.ROOT, "t = %.1f; with a known leak: t = %.1f%n", measured, known);
        assertThat(known).isGreaterThan(DETECTED);
        assertThat(measured).isLessThan(known / 3);
    }

    /**
     * The median of |t| over several rounds. Without a timing difference it is about 0.7, or up to a few on a busy
     * machine.
     */
    private static <T> double of(Consumer<T> check, List<T> some, List<T> others) {
        double[] statistics = new double[ROUNDS];
        for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
            double t = round(check, some, others, round);
            if (round >= 0) {
                statistics[round] = Math.abs(t);
            }
        }
        Arrays.sort(statistics);
        return statistics[ROUNDS / 2];
    }

    private static <T> double round(Consumer<T> check, List<T> some, List<T> others, long seed) {
        List<Integer> order =
                new ArrayList<>(IntStream.range(0, 2 * some.size()).boxed().toList());
        Collections.shuffle(order, new Random(seed));
        long[][] nanos = new long[2][some.size()];
        for (int i : order) {
            T input = i % 2 == 0 ? some.get(i / 2) : others.get(i / 2);
            long start = System.nanoTime();
            check.accept(input);
            nanos[i % 2][i / 2] = System.nanoTime() - start;
        }
        long[] all = IntStream.range(0, 2 * some.size())
                .mapToLong(i -> nanos[i % 2][i / 2])
                .sorted()
                .toArray();
        long slowest = all[all.length * KEPT_PERCENT / 100];
        return welch(kept(nanos[0], slowest), kept(nanos[1], slowest));
    }

    private static double[] kept(long[] nanos, long slowest) {
        return Arrays.stream(nanos).filter(it -> it <= slowest).asDoubleStream().toArray();
    }

    private static double welch(double[] left, double[] right) {
        double leftMean = Arrays.stream(left).average().orElseThrow();
        double rightMean = Arrays.stream(right).average().orElseThrow();
        double error = Math.sqrt(variance(left, leftMean) / left.length + variance(right, rightMean) / right.length);
        return error == 0 ? 0 : (leftMean - rightMean) / error;
    }

    private static double variance(double[] values, double mean) {
        return Arrays.stream(values).map(it -> (it - mean) * (it - mean)).sum() / (values.length - 1);
    }

    /** A deliberately leaky comparison: it stops at the first difference and spends time on each byte. */
    public static boolean leakyEquals(byte[] left, byte[] right) {
        for (int i = 0; i < left.length; i++) {
            Thread.onSpinWait();
            if (left[i] != right[i]) {
                return false;
            }
        }
        return true;
    }
}

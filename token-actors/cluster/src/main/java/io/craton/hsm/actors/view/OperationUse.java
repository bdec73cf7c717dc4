package io.craton.hsm.actors.view;

import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.Operation;
import java.util.List;

/**
 * How often a node has used a mechanism since it started, and the latencies.
 *
 * @param refused failed requests, whose latency is not recorded
 * @param totalNanos total latency of successful requests
 * @param buckets histogram of successful requests, with the upper bounds in {@link #BOUNDS_MICROS}; the last bucket is
 *     unbounded
 */
public record OperationUse(
        Mechanism mechanism, Operation operation, long refused, long totalNanos, List<Long> buckets) {
    /** The fastest operation takes about ten microseconds, generating an RSA key pair a few seconds. */
    public static final List<Long> BOUNDS_MICROS = List.of(
            10L,
            20L,
            50L,
            100L,
            200L,
            500L,
            1_000L,
            2_000L,
            5_000L,
            10_000L,
            20_000L,
            50_000L,
            100_000L,
            200_000L,
            500_000L,
            1_000_000L);

    public static final int BUCKETS = BOUNDS_MICROS.size() + 1;

    private static final long[] BOUNDS_NANOS =
            BOUNDS_MICROS.stream().mapToLong(micros -> micros * 1_000).toArray();

    public OperationUse {
        buckets = List.copyOf(buckets);
        if (buckets.size() != BUCKETS) {
            throw new IllegalArgumentException(buckets.size() + " buckets");
        }
    }

    /** The bucket for something that took {@code nanos}. */
    public static int bucketOf(long nanos) {
        int bucket = 0;
        while (bucket < BOUNDS_NANOS.length && nanos > BOUNDS_NANOS[bucket]) {
            bucket++;
        }
        return bucket;
    }

    /** The number of successful requests. */
    public long done() {
        return buckets.stream().mapToLong(Long::longValue).sum();
    }
}

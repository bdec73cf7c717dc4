package io.craton.hsm.ops.keyring.unseal;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Bounds wrong passphrases and shares. An address may fail five times, and then once a minute. All addresses together
 * may fail 30 times, and then once in two seconds. Nothing is locked for good, because anyone could then keep a cluster
 * sealed. Not thread-safe.
 */
final class GuessLimiter {
    static final int SOURCE_BURST = 5;
    static final Duration SOURCE_INTERVAL = Duration.ofMinutes(1);
    static final int TOTAL_BURST = 30;
    static final Duration TOTAL_INTERVAL = Duration.ofSeconds(2);

    private final LongSupplier nanos;

    /** When the failures of each address are forgotten. The limit for all addresses bounds its size. */
    private final Map<String, Long> sourcesClearAt = new HashMap<>();

    private long totalClearAt;

    GuessLimiter(LongSupplier nanos) {
        this.nanos = nanos;
        this.totalClearAt = nanos.getAsLong();
    }

    /** How long {@code source} must wait; zero if it may try now. */
    Duration delay(String source) {
        long now = nanos.getAsLong();
        long own = sourcesClearAt.getOrDefault(source, now) - now - (SOURCE_BURST - 1) * SOURCE_INTERVAL.toNanos();
        long total = totalClearAt - now - (TOTAL_BURST - 1) * TOTAL_INTERVAL.toNanos();
        return Duration.ofNanos(Math.max(0, Math.max(own, total)));
    }

    void failed(String source) {
        long now = nanos.getAsLong();
        sourcesClearAt.values().removeIf(clearAt -> clearAt - now <= 0);
        sourcesClearAt.put(source, sourcesClearAt.getOrDefault(source, now) + SOURCE_INTERVAL.toNanos());
        totalClearAt = now + Math.max(0, totalClearAt - now) + TOTAL_INTERVAL.toNanos();
    }
}

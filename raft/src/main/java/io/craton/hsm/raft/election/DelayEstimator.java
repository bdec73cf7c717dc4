package io.craton.hsm.raft.election;

import java.time.Duration;

/**
 * Estimates the current delay of heartbeats: the longest recent delay, halved every {@link #HALF_LIFE}. Its inputs are
 * the lateness of a local timer, and of messages from leaders and followers that have not failed. Thread-safe. The
 * caller supplies the time.
 */
final class DelayEstimator {
    /** The longest relevant delay decays to almost zero in about a minute. */
    static final Duration HALF_LIFE = Duration.ofSeconds(10);

    /**
     * The interval between calls of {@link #tick} when the process is not starved. A pause may seem shorter by this
     * much. With a longer interval, some pauses would start an election instead of lengthening the timeouts.
     */
    static final Duration TICK = Duration.ofMillis(75);

    private record Longest(long nanos, long atNanos) {
        long at(long nowNanos) {
            return Math.round(nanos * Math.pow(0.5, (double) (nowNanos - atNanos) / HALF_LIFE.toNanos()));
        }
    }

    private volatile long tickedNanos;
    private volatile Longest longest;

    DelayEstimator(long nowNanos) {
        this.tickedNanos = nowNanos;
        this.longest = new Longest(0, nowNanos);
    }

    /** Call when the timer that calls {@link #tick} starts. */
    void begin(long nowNanos) {
        tickedNanos = nowNanos;
    }

    /** Records one tick of the timer. */
    void tick(long nowNanos) {
        recordDelay(nowNanos - tickedNanos - TICK.toNanos(), nowNanos);
        tickedNanos = nowNanos;
    }

    /** Records that an event was {@code delayNanos} later than on an idle machine. */
    synchronized void recordDelay(long delayNanos, long nowNanos) {
        if (delayNanos > longest.at(nowNanos)) {
            longest = new Longest(delayNanos, nowNanos);
        }
    }

    /**
     * The current delay, including that of an overdue tick. A paused process therefore has longer timeouts as soon as
     * it resumes.
     */
    long delayNanos(long nowNanos) {
        return Math.max(longest.at(nowNanos), nowNanos - tickedNanos - TICK.toNanos());
    }
}

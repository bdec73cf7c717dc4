package io.craton.hsm.core.access;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A token bucket that holds the calls of one second, kept as the time at which it will be full again (the generic cell
 * rate algorithm of ITU-T I.371). The rate is a parameter of each call, so it can change at any time. Times are on a
 * monotonic clock. Lock-free.
 */
public final class TokenBucket {
    /** The result of {@link #reserve} if the call would have to wait too long. */
    public static final long REFUSED = -1;

    /** An empty bucket is full again after this time. */
    public static final long FILL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Bounds how long a burst on other nodes can block this one. */
    static final long MAX_BACKLOG_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final AtomicLong fullAtNanos;

    public TokenBucket(long nowNanos) {
        this.fullAtNanos = new AtomicLong(nowNanos);
    }

    /** The time in which the bucket regains one call. */
    public static long costNanos(int perSecond) {
        return FILL_NANOS / perSecond;
    }

    /**
     * Takes one call from the bucket. Waiting calls are served in the order of their reservations.
     *
     * @return the nanoseconds that the call must wait, or {@link #REFUSED}, in which case nothing was taken
     */
    public long reserve(long costNanos, long maxWaitNanos, long nowNanos) {
        while (true) {
            long fullAt = fullAtNanos.get();
            long backlog = Math.max(0, fullAt - nowNanos) + costNanos;
            long wait = Math.max(0, backlog - FILL_NANOS);
            if (wait > maxWaitNanos) {
                return REFUSED;
            }
            if (fullAtNanos.compareAndSet(fullAt, nowNanos + backlog)) {
                return wait;
            }
        }
    }

    /** Takes calls that another node has already admitted, even if the bucket is empty. */
    public void charge(long costNanos, long nowNanos) {
        long cost = Math.clamp(costNanos, 0, MAX_BACKLOG_NANOS);
        fullAtNanos.updateAndGet(fullAt ->
                nowNanos + Math.min(Math.max(0, fullAt - nowNanos) + cost, MAX_BACKLOG_NANOS));
    }
}

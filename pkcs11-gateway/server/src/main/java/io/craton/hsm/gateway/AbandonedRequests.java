package io.craton.hsm.gateway;

import java.time.Duration;

/**
 * Limits the rate of requests that miss a very short deadline. Such a request is answered at once, but still waits in the
 * mailbox of its token, so a client could send them much faster than the token works. Thread-safe.
 */
final class AbandonedRequests {
    /** Beyond the allowance, a request keeps its connection and its memory for at least this long. */
    static final Duration PERIOD = Duration.ofSeconds(1);

    /** The allowance for each period: one request on every connection of a gateway with default settings. */
    static final int ALLOWED = 256;

    private long periodStartNanos;
    private int count;

    /** Counts a request that has missed its deadline, and returns how long its connection must pause. */
    synchronized Duration pauseAfter(Duration waited, long nowNanos) {
        if (waited.compareTo(PERIOD) >= 0) {
            return Duration.ZERO;
        }
        if (count == 0 || nowNanos - periodStartNanos >= PERIOD.toNanos()) {
            periodStartNanos = nowNanos;
            count = 0;
        }
        return ++count <= ALLOWED ? Duration.ZERO : PERIOD.minus(waited);
    }
}

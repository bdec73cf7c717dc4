package io.craton.hsm.actors.shard;

import java.time.Duration;

/**
 * The router's limits.
 *
 * @param attemptTimeout how long an attempt may go unanswered before the next one; it doubles twice for a leader that
 *     stays silent, which may only be overloaded
 * @param backoffMin the pause before the second attempt; it doubles for each further one
 * @param backoffMax the longest pause
 * @param maxConcurrentAsks maximum pending requests on this node; further ones are refused immediately
 */
public record RouterLimits(Duration attemptTimeout, Duration backoffMin, Duration backoffMax, int maxConcurrentAsks) {
    /** A round trip takes milliseconds and an election up to a second. A session has at most one pending request. */
    public static final RouterLimits DEFAULT =
            new RouterLimits(Duration.ofSeconds(1), Duration.ofMillis(10), Duration.ofMillis(50), 16_384);

    public RouterLimits {
        if (attemptTimeout.isNegative()
                || attemptTimeout.isZero()
                || backoffMin.isNegative()
                || maxConcurrentAsks < 1) {
            throw new IllegalArgumentException("router limits out of range");
        }
    }
}

package io.craton.hsm.actors.token;

import io.craton.hsm.core.id.OwnerId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits slow searches to half the time of a token's actor. A search without a label or ID reads every object, and
 * nodes repeat requests that are not answered in time. Without a limit, the mailbox would grow until the heap is full.
 * Only the applications that cause the load must wait. Owned by the token actor; not thread-safe.
 */
final class SearchPace {
    /** A faster search is not counted. */
    private static final long FAST_NANOS = Duration.ofMillis(1).toNanos();

    /** How far an application may be ahead of its share. */
    static final long BURST_NANOS = Duration.ofMillis(200).toNanos();

    /** One very slow search, such as the first after a failover, delays the next one only briefly. */
    private static final long MAX_AHEAD_NANOS = Duration.ofMillis(500).toNanos();

    /** When each application will be within its share again. */
    private final Map<OwnerId, Long> evenAtNanos = new HashMap<>();

    boolean admits(OwnerId owner, long nowNanos) {
        return evenAtNanos.getOrDefault(owner, nowNanos) - nowNanos <= BURST_NANOS;
    }

    void searched(OwnerId owner, long startNanos, long endNanos) {
        long nanos = endNanos - startNanos;
        if (nanos < FAST_NANOS) {
            return;
        }
        evenAtNanos.values().removeIf(even -> even - startNanos <= 0);
        long before = evenAtNanos.computeIfAbsent(owner, _ -> startNanos);
        long ahead = before - endNanos + 2 * nanos * evenAtNanos.size();
        evenAtNanos.put(owner, endNanos + Math.min(ahead, MAX_AHEAD_NANOS));
    }
}

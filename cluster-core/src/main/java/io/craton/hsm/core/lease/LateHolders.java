package io.craton.hsm.core.lease;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The nodes that have kept a revocation waiting. Such a node gets its next lease only when it has applied that
 * revocation, and as much time has passed again as it made the token wait. Otherwise a node that can send but not
 * receive, or whose link flaps, would delay every revocation, and with them all searches. Only availability depends on
 * this.
 *
 * <p>Times are on the leader's monotonic clock. Not thread-safe.
 */
public final class LateHolders {
    /** A shorter wait has no consequences. */
    static final Duration LATE = Duration.ofMillis(500);

    private record Wait(long stamp, long sinceNanos, long untilNanos) {
        boolean isLate() {
            return untilNanos - sinceNanos >= LATE.toNanos();
        }

        boolean barsAt(long nowNanos) {
            return isLate() && nowNanos - untilNanos < Math.min(untilNanos - sinceNanos, LeaseTerms.DURATION.toNanos());
        }
    }

    private final Map<String, Wait> waits = new HashMap<>();

    /** Call this repeatedly while the oldest unsettled revocation, which leads to {@code stamp}, waits for the node. */
    public void waitsFor(String node, long stamp, long nowNanos) {
        Wait before = waits.get(node);
        long sinceNanos =
                before != null && (before.stamp() == stamp || before.barsAt(nowNanos)) ? before.sinceNanos() : nowNanos;
        waits.put(node, new Wait(stamp, sinceNanos, nowNanos));
    }

    /** The stamp that a node with {@code heldStamp} must reach before its next lease; empty if there is none. */
    public OptionalLong missedStamp(String node, long heldStamp) {
        return waits.get(node) instanceof Wait wait && wait.isLate() && heldStamp < wait.stamp()
                ? OptionalLong.of(wait.stamp())
                : OptionalLong.empty();
    }

    public boolean mayHaveLease(String node, long heldStamp, long nowNanos) {
        return missedStamp(node, heldStamp).isEmpty()
                && !(waits.get(node) instanceof Wait wait && wait.barsAt(nowNanos));
    }
}

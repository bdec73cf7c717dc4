package io.craton.hsm.core.lease;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The lease holders that were late in confirming a revocation. Such a node gets its next lease only when it has applied
 * that revocation, and as much time has passed again as it made the token wait. Otherwise a node that can send but not
 * receive, or whose link flaps, would delay every revocation, and with them all searches. Only availability depends on
 * this.
 *
 * <p>Times are on the leader's monotonic clock. Not thread-safe.
 */
public final class LateHolders {
    /** A shorter wait has no consequences. */
    static final Duration LATE = Duration.ofMillis(500);

    private record Wait(long stamp, long sinceNanos) {}

    /** @param stamp the revocation that the node must have applied, even after {@code untilNanos} */
    private record Bar(long stamp, long untilNanos) {}

    private final Map<String, Wait> waits = new HashMap<>();
    private final Map<String, Bar> bars = new HashMap<>();

    /** Call this repeatedly while the oldest unsettled revocation, which leads to {@code stamp}, waits for the node. */
    public void waitsFor(String node, long stamp, long nowNanos) {
        Wait wait = waits.merge(node, new Wait(stamp, nowNanos), (old, now) -> old.stamp() == stamp ? old : now);
        long waitedNanos = nowNanos - wait.sinceNanos();
        if (waitedNanos >= LATE.toNanos()) {
            bars.put(node, new Bar(stamp, nowNanos + Math.min(waitedNanos, LeaseDurations.DURATION.toNanos())));
        }
    }

    /** The stamp that a node with {@code heldStamp} must reach before its next lease; empty if there is none. */
    public OptionalLong missedStamp(String node, long heldStamp) {
        return bars.get(node) instanceof Bar bar && heldStamp < bar.stamp()
                ? OptionalLong.of(bar.stamp())
                : OptionalLong.empty();
    }

    public boolean mayHaveLease(String node, long heldStamp, long nowNanos) {
        return !(bars.get(node) instanceof Bar bar) || heldStamp >= bar.stamp() && nowNanos - bar.untilNanos() >= 0;
    }
}

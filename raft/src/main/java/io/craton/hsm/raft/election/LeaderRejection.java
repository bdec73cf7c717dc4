package io.craton.hsm.raft.election;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Decides when one replica refuses the messages of an unhealthy leader, so that the others can elect a new one. An
 * attempt is short, because that leader may be the only node that can win, and the others must then catch up with it
 * first. Thread-safe; the caller supplies the time.
 */
final class LeaderRejection {
    /** Enough for several elections, and shorter than the time after which a node reports that it has no majority. */
    static final Duration ATTEMPT = Duration.ofMillis(2_500);

    /** The time from one attempt against a node to the next. */
    static final Duration INTERVAL = Duration.ofSeconds(5);

    private record Attempt(String leader, long sinceNanos) {}

    private volatile @Nullable Attempt latest;

    /** Begins an attempt against {@code leader} unless the last one was too recent, and returns whether it did. */
    synchronized boolean begin(String leader, long nowNanos) {
        boolean isDue = !hasBegunWithin(INTERVAL, leader, nowNanos);
        if (isDue) {
            latest = new Attempt(leader, nowNanos);
        }
        return isDue;
    }

    boolean refuses(String node, long nowNanos) {
        return hasBegunWithin(ATTEMPT, node, nowNanos);
    }

    private boolean hasBegunWithin(Duration time, String node, long nowNanos) {
        return latest instanceof Attempt(String leader, long sinceNanos)
                && leader.equals(node)
                && nowNanos - sinceNanos < time.toNanos();
    }
}

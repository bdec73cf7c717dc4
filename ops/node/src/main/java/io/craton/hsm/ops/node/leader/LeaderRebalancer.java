package io.craton.hsm.ops.node.leader;

import io.craton.hsm.raft.GroupId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides when to transfer a group back to its preferred leader. To prevent flapping, the preferred node must have been
 * healthy for {@link #STEADY}, only one group moves at a time, and attempts for a group are at least {@link
 * #MIN_INTERVAL} apart. The interval doubles after each failure. Not thread-safe.
 */
final class LeaderRebalancer {
    /** Longer than a restarted node needs to catch up and warm up. */
    static final Duration STEADY = Duration.ofSeconds(10);

    /** The minimum time between two attempts for one group. */
    static final Duration MIN_INTERVAL = Duration.ofMinutes(1);

    /** Caps the backoff at 2^4 times the minimum interval. */
    private static final int MAX_DOUBLINGS = 4;

    private record Attempts(long lastNanos, int failedInARow) {
        boolean allowsNextAt(long nowNanos) {
            return nowNanos - lastNanos >= MIN_INTERVAL.toNanos() << Math.min(failedInARow, MAX_DOUBLINGS);
        }
    }

    private final Map<GroupId, Long> healthySince = new HashMap<>();
    private final Map<GroupId, Attempts> attempts = new HashMap<>();
    private Optional<GroupId> inProgress = Optional.empty();

    /**
     * Returns the group to transfer now. The transfer counts as in progress until {@link #ended} is called.
     *
     * @param wanted the groups led by this node whose preferred leader is another, healthy node
     * @param isSafe whether a group can move now without a long pause. If not, the transfer waits.
     */
    Optional<GroupId> next(Set<GroupId> wanted, Predicate<GroupId> isSafe, long nowNanos) {
        healthySince.keySet().retainAll(wanted);
        wanted.forEach(group -> healthySince.putIfAbsent(group, nowNanos));
        if (inProgress.isEmpty()) {
            inProgress = wanted.stream()
                    .filter(group -> isDue(group, nowNanos) && isSafe.test(group))
                    .sorted()
                    .findFirst();
            return inProgress;
        }
        return Optional.empty();
    }

    private boolean isDue(GroupId group, long nowNanos) {
        Long since = healthySince.get(group);
        Attempts tried = attempts.get(group);
        return since != null && nowNanos - since >= STEADY.toNanos() && (tried == null || tried.allowsNextAt(nowNanos));
    }

    /** Records the result of the transfer that {@link #next} started. */
    void ended(boolean succeeded, long nowNanos) {
        inProgress.ifPresent(group -> {
            Attempts before = attempts.get(group);
            int failures = before == null ? 0 : before.failedInARow();
            attempts.put(group, new Attempts(nowNanos, succeeded ? 0 : failures + 1));
            healthySince.remove(group);
        });
        inProgress = Optional.empty();
    }
}

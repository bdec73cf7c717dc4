package io.craton.hsm.ops.node;

import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.LeadershipListener;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Tracks whether this node reaches a majority of each group, based on whether it knows a leader. A follower forgets its
 * leader after half a second without contact, and a partitioned leader steps down after one second. Both can take a few
 * seconds on an overloaded machine. Thread-safe.
 */
final class Majority implements LeadershipListener {
    /** The time without a leader after which the majority counts as lost. An election takes up to a second. */
    static final Duration ELECTION = Duration.ofSeconds(3);

    /** The longer allowance at startup, because the nodes of a cluster do not all start at the same moment. */
    static final Duration START = Duration.ofSeconds(10);

    private final LongSupplier nanoClock;

    /** For each group without a leader, the time from which its majority counts as lost. */
    private final Map<GroupId, Long> lostFrom = new ConcurrentHashMap<>();

    /** @param nanoClock a clock like {@link System#nanoTime} */
    Majority(Collection<GroupId> groups, LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        long start = nanoClock.getAsLong() + START.toNanos();
        groups.forEach(group -> lostFrom.put(group, start));
    }

    boolean isLost(GroupId group) {
        Long from = lostFrom.get(group);
        return from != null && nanoClock.getAsLong() - from >= 0;
    }

    /** Whether any group has lost its majority. */
    boolean isLost() {
        return lostFrom.keySet().stream().anyMatch(this::isLost);
    }

    @Override
    public void leaderChanged(GroupId group, Optional<String> leader) {
        if (leader.isPresent()) {
            lostFrom.remove(group);
        } else {
            lostFrom.put(group, nanoClock.getAsLong() + ELECTION.toNanos());
        }
    }

    @Override
    public void leaderReady(GroupId group, long term) {
        // Already handled by leaderChanged.
    }

    @Override
    public void leadershipLost(GroupId group) {
        // Another node may already lead. If none does, leaderChanged reports it.
    }
}

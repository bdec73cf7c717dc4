package io.craton.hsm.raft.replica;

import io.craton.hsm.raft.GroupProgress;
import io.craton.hsm.raft.RaftMember;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How long a leader lets its group go without a log entry. The limit is short while a member may need a new entry: a
 * learner, or a follower that was absent and may have lost its disk. Once all members have been present for a while the
 * limit is long, because each entry costs a sync on every node. Not thread-safe.
 */
final class IdleLimit {
    /** The limit while the leader is new, or a member was absent or has no vote yet. */
    static final Duration UNSETTLED = Duration.ofSeconds(1);

    static final Duration SETTLED = Duration.ofSeconds(10);

    /**
     * How long all members must have responded before the long limit applies. A replica that lost its disk needs entries
     * after {@code Recoveries.settling}; if it is later than this, it waits for the long limit.
     */
    static final Duration SETTLING = Duration.ofSeconds(20);

    /** Heartbeats are answered every 150 ms, and no process restarts within this time. */
    static final long AWAY_MILLIS = 1_000;

    private @Nullable Long sinceNanos;

    /** Call when another node is the leader. */
    void reset() {
        sinceNanos = null;
    }

    /** The limit for the current state of the members. */
    Duration after(GroupProgress progress, long nowNanos) {
        if (!progress.members().stream().allMatch(IdleLimit::isSettled)) {
            reset();
            return UNSETTLED;
        }
        if (sinceNanos == null) {
            sinceNanos = nowNanos;
        }
        return nowNanos - sinceNanos >= SETTLING.toNanos() ? SETTLED : UNSETTLED;
    }

    private static boolean isSettled(GroupProgress.Member member) {
        return member.member().role() == RaftMember.Role.VOTER
                && member.lastContactMillis() >= 0
                && member.lastContactMillis() <= AWAY_MILLIS;
    }
}

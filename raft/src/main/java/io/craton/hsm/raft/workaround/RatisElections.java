package io.craton.hsm.raft.workaround;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.TimeDuration;

/** Controls the election timer of a replica, for which Ratis 3.3.0 has no API. Thread-safe. */
public final class RatisElections {
    private RatisElections() {}

    /** Makes the replica ask {@code timeouts} whenever it needs one. */
    public static void setTimeouts(RaftServer.Division division, DivisionProperties timeouts) {
        PrivateMember.SERVER_PROPERTIES.set(division, timeouts);
    }

    /** Records a contact with the leader, and returns whether the timer is running. Takes no lock. */
    public static boolean restartTimer(RaftServer.Division division) {
        // Most other reasons also count an operation as begun or ended.
        Object reason = PrivateMember.TIMER_REASON_VOTE.get(null);
        return ((Optional<?>) PrivateMember.SERVER_RESTART_TIMER.call(division, reason)).isPresent();
    }

    /** Whether it is a follower that has neither handled a leader's message nor voted for {@code time}. Takes no lock. */
    public static boolean isIdleFor(RaftServer.Division division, Duration time) {
        TimeDuration timeout = TimeDuration.valueOf(time.toMillis(), TimeUnit.MILLISECONDS);
        return ((Optional<?>) PrivateMember.ROLE_TIMER.call(PrivateMember.SERVER_ROLE.get(division)))
                .filter(timer -> (Boolean) PrivateMember.TIMER_HAS_EXPIRED.call(timer, timeout))
                .isPresent();
    }

    /**
     * Makes a follower grant pre-votes until it hears from a leader again. The caller holds the monitor of {@code division}.
     *
     * @param reason for the log of Ratis
     */
    public static void forgetLeader(RaftServer.Division division, String reason) {
        var _ = PrivateMember.STATE_SET_LEADER.call(PrivateMember.SERVER_STATE.get(division), null, reason);
    }

    /** Makes a follower begin a pre-vote. The caller holds the monitor of {@code division}. */
    public static void startPreVote(RaftServer.Division division) {
        var _ = PrivateMember.SERVER_BECOME_CANDIDATE.call(division, false); // true would skip the pre-vote
    }
}

package io.craton.hsm.raft.workaround;

import java.util.Optional;
import org.apache.ratis.server.RaftServer;

/**
 * Enforces the timeout for a node that is being added. If that node does not answer, Ratis checks it only when writes
 * pause ({@code LeaderStateImpl.EventProcessor}, 3.3.0). A busy leader would refuse all transfers and membership changes
 * for the rest of its term. Thread-safe.
 */
public final class RatisStaging {
    private RatisStaging() {}

    /** Makes a leader that is adding a node check that node's progress, on the leader's own thread. */
    public static void check(RaftServer.Division division) {
        leaderState(division)
                .filter(leader -> PrivateMember.LEADER_STAGING.getOrNull(leader) != null)
                .ifPresent(leader -> PrivateMember.EVENTS_SUBMIT.call(
                        PrivateMember.LEADER_EVENTS.get(leader), PrivateMember.LEADER_STAGING_EVENT.get(leader)));
    }

    /** Empty unless the replica leads. */
    static Optional<?> leaderState(RaftServer.Division division) {
        return (Optional<?>) PrivateMember.ROLE_LEADER.call(PrivateMember.SERVER_ROLE.get(division));
    }
}

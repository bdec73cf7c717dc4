package io.craton.hsm.raft.election;

import io.craton.hsm.raft.workaround.RatisElections;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;

/** Restarts the election timers of this node's replicas for {@code SharedHeartbeats}. Thread-safe. */
public final class ElectionTimers {

    private final Recoveries recoveries;
    private final LeaderHeartbeats leaders;
    private final Map<UUID, RaftServer.Division> replicas = new ConcurrentHashMap<>();

    public ElectionTimers(Recoveries recoveries, LeaderHeartbeats leaders) {
        this.recoveries = recoveries;
        this.leaders = leaders;
    }

    public void add(RaftServer.Division division) {
        replicas.put(division.getMemberId().getGroupId().getUuid(), division);
    }

    /**
     * Restarts the timer of a replica if it is a voter that follows {@code leader} in {@code term}. This takes no lock:
     * if the term changes meanwhile, an election is delayed by one timeout at most.
     */
    public boolean restartIfFollowing(String leader, SharedHeartbeat.Term term) {
        RaftServer.Division replica = replicas.get(term.group());
        if (replica == null || !follows(replica.getInfo(), leader, term.number())) {
            return false;
        }
        RaftGroupId group = replica.getMemberId().getGroupId();
        if (recoveries.recovering(group) || !RatisElections.restartTimer(replica)) {
            return false;
        }
        leaders.onHeartbeat(group, term.number(), System.nanoTime());
        return true;
    }

    private static boolean follows(DivisionInfo replica, String leader, long term) {
        RaftPeerId known = replica.getLeaderId();
        return replica.isFollower()
                && replica.getCurrentTerm() == term
                && known != null
                && known.toString().equals(leader);
    }
}

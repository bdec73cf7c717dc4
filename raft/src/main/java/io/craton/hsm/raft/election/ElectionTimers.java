package io.craton.hsm.raft.election;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;

/**
 * Restarts the election timers of this node's replicas for {@code SharedHeartbeats}. Ratis 3.3.0 has no API for this, so
 * its method is called by reflection. Thread-safe.
 */
public final class ElectionTimers {
    /** @param update records a contact with the leader, and returns the timer if it is running */
    private record Timer(RaftServer.Division division, Method update, Object reason) {
        boolean restart() {
            try {
                return ((Optional<?>) update.invoke(division, reason)).isPresent();
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot restart the election timer of " + division.getMemberId(), e);
            }
        }
    }

    private final Recoveries recoveries;
    private final LeaderHeartbeats leaders;
    private final Map<UUID, Timer> timers = new ConcurrentHashMap<>();

    public ElectionTimers(Recoveries recoveries, LeaderHeartbeats leaders) {
        this.recoveries = recoveries;
        this.leaders = leaders;
    }

    public void add(RaftServer.Division division) {
        try {
            Class<?> reasons = Class.forName("org.apache.ratis.server.impl.FollowerState$UpdateType");
            // Most other reasons also count an operation as begun or ended.
            Field reason = reasons.getDeclaredField("REQUEST_VOTE");
            Method update = division.getClass().getDeclaredMethod("updateLastRpcTime", reasons);
            reason.setAccessible(true);
            update.setAccessible(true);
            timers.put(division.getMemberId().getGroupId().getUuid(), new Timer(division, update, reason.get(null)));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("unsupported Ratis version: cannot restart its election timers", e);
        }
    }

    /**
     * Restarts the timer of a replica if it is a voter that follows {@code leader} in {@code term}. This takes no lock:
     * if the term changes meanwhile, an election is delayed by one timeout at most.
     */
    public boolean restartIfFollowing(String leader, SharedHeartbeat.Term term) {
        Timer timer = timers.get(term.group());
        if (timer == null || !follows(timer.division().getInfo(), leader, term.number())) {
            return false;
        }
        RaftGroupId group = timer.division().getMemberId().getGroupId();
        if (recoveries.recovering(group) || !timer.restart()) {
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

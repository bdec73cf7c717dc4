package io.craton.hsm.raft.election;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.util.ProtoUtils;

/** The replicas of this node that are recovering and do not count towards a quorum yet. Thread-safe. */
public final class Recoveries {
    /**
     * The settling time, in multiples of the longest election timeout. One covers the lifetime of a vote, and one the
     * three seconds after which Ratis abandons a call to a peer.
     */
    private static final int SETTLE_TIMEOUTS = 2;

    private record Open(Recovery recovery, BooleanSupplier member) {}

    private final long settleNanos;
    private final Map<RaftGroupId, Open> open = new ConcurrentHashMap<>();

    /** @param settling measured from the first contact with a leader */
    public Recoveries(Duration settling) {
        this.settleNanos = settling.toNanos();
    }

    /** The time after which no message that this node sent before it lost its disk can still be in flight. */
    public static Duration settling() {
        return ElectionTimeouts.LONGEST.multipliedBy(SETTLE_TIMEOUTS);
    }

    /** @param member whether the replica's own log lists this node as a member */
    public void begin(RaftGroupId group, BooleanSupplier member) {
        open.put(group, new Open(new Recovery(settleNanos), member));
    }

    public void end(RaftGroupId group) {
        open.remove(group);
    }

    public boolean none() {
        return open.isEmpty();
    }

    public boolean recovering(RaftGroupId group) {
        return open.containsKey(group);
    }

    /** Whether the replica has caught up. Also true if it is not recovering. */
    public boolean isComplete(RaftGroupId group, long applied) {
        Open one = open.get(group);
        return one == null || one.recovery().isComplete(applied);
    }

    /**
     * Whether an acknowledgement must be hidden from the leader. It is not hidden while the leader is adding this node:
     * the leader waits for it, and does not count it towards a quorum.
     */
    public boolean hides(RaftGroupId group, boolean beingAdded) {
        Open one = open.get(group);
        return one != null && (!beingAdded || one.member().getAsBoolean());
    }

    public void onAppendEntries(AppendEntriesRequestProto request) {
        Open one = open.get(ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId()));
        if (one == null) {
            return;
        }
        for (CommitInfoProto info : request.getCommitInfosList()) {
            if (info.getServer().getId().equals(request.getServerRequest().getRequestorId())) {
                one.recovery().onLeaderCommit(request.getLeaderTerm(), info.getCommitIndex(), System.nanoTime());
            }
        }
    }
}

package io.craton.hsm.raft.workaround;

import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.jspecify.annotations.Nullable;

/** Sends a follower entries only together with the term and the index of the entry before them. */
public class ConsistentAppender extends GrpcLogAppender {
    public ConsistentAppender(RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
        super(division, leader, follower);
    }

    /**
     * Also if the previous entry has been purged. Ratis would assume that the follower's snapshot ends there ({@code
     * LogAppender.shouldInstallSnapshot}, 3.3.1), and a follower with another snapshot would reject every request.
     */
    @Override
    public boolean shouldInstallSnapshot(boolean hasSnapshot) {
        long next = getFollower().getNextIndex();
        return super.shouldInstallSnapshot(hasSnapshot)
                || (next > RaftLog.LEAST_VALID_LOG_INDEX
                        && next == getRaftLog().getStartIndex()
                        && getPrevious(next) == null);
    }

    /**
     * Discards the request if a late acknowledgement has moved the follower's next index meanwhile. Ratis reads that
     * index twice ({@code LogAppenderBase.newAppendEntriesRequest}, 3.3.1), and fails if the values differ. It would then
     * treat the follower as a new node, and send it the whole snapshot before any further entry.
     *
     * @return null if there is nothing to send; Ratis calls again at once if entries are waiting
     */
    @Override
    public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
            throws RaftLogIOException {
        long next = getFollower().getNextIndex();
        try {
            AppendEntriesRequestProto request = super.newAppendEntriesRequest(callId, heartbeat);
            return next == getFollower().getNextIndex() ? request : null;
        } catch (RuntimeException e) {
            if (next == getFollower().getNextIndex()) {
                throw e;
            }
            return null;
        }
    }
}

package io.craton.hsm.raft.replica;

import io.craton.hsm.raft.election.ElectionTimeouts;
import io.craton.hsm.raft.election.Followers;
import io.craton.hsm.raft.election.HeartbeatSuppression;
import io.craton.hsm.raft.election.LeaderHeartbeats;
import io.craton.hsm.raft.election.LeaderWatch;
import io.craton.hsm.raft.election.Recoveries;
import io.craton.hsm.raft.election.SharedHeartbeat;
import io.craton.hsm.raft.workaround.ConsistentAppender;
import io.craton.hsm.raft.workaround.IncomingReplication;
import io.craton.hsm.raft.workaround.LatchedSignal;
import io.craton.hsm.raft.workaround.OutgoingSnapshots;
import io.craton.hsm.raft.workaround.RatisChannels;
import io.craton.hsm.raft.workaround.SnapshotWindow;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.AwaitForSignal;
import org.jspecify.annotations.Nullable;

/**
 * The transport between nodes. It extends the gRPC transport of Ratis to record the progress of followers, to leave
 * out the heartbeats of idle groups, and to stop recovering replicas from requesting votes. Ratis instantiates it by class name.
 */
final class NodeTransport implements RpcType {
    private static final String NODE = "craton.node";

    /** The parts of the node that the transport uses. */
    record Node(
            Followers followers,
            Recoveries recoveries,
            RollbackGuard guard,
            LeaderHeartbeats leaders,
            LeaderWatch watch,
            SharedHeartbeats heartbeats,
            ElectionTimeouts timeouts,
            Consumer<String> heard,
            Runnable removed) {}

    static void set(Parameters parameters, Node node) {
        parameters.put(NODE, node, Node.class);
    }

    @Override
    public String name() {
        return NodeTransport.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new Factory(parameters);
    }

    private static final class Factory extends GrpcFactory {
        private final Node node;
        private volatile @Nullable GrpcServicesImpl services;

        Factory(Parameters parameters) {
            super(parameters);
            this.node = Objects.requireNonNull(parameters.get(NODE, Node.class), NODE);
        }

        @Override
        public GrpcServices newRaftServerRpc(RaftServer server) {
            GrpcServicesImpl made = (GrpcServicesImpl) super.newRaftServerRpc(IncomingReplication.of(server));
            services = made;
            return new VotingRpc(made, node.recoveries(), node.guard(), node.removed());
        }

        @Override
        public LogAppender newLogAppender(RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
            node.followers().add(division.getMemberId().getGroupId(), follower);
            return new Appender(division, leader, follower, Objects.requireNonNull(services), node);
        }
    }

    /** Returns the unwrapped gRPC services, because Ratis expects its own class. */
    private static final class Appender extends ConsistentAppender implements HeartbeatSuppression.Replication {
        /** As patient as Ratis is with a chunk; see {@link RatisConfiguration}. */
        private static final SnapshotWindow WINDOW =
                new SnapshotWindow(LogRetention.SILENCE.multipliedBy(OutgoingSnapshots.WINDOW));

        private final GrpcServicesImpl services;
        private final long heartbeatMillis;
        private final HeartbeatSuppression cover;
        private final LatchedSignal signal;
        private final OutgoingSnapshots snapshots = new OutgoingSnapshots();

        Appender(
                RaftServer.Division division,
                LeaderState leader,
                FollowerInfo follower,
                GrpcServicesImpl services,
                Node node) {
            this.services = services; // read by the superclass constructor
            this.heartbeatMillis = node.timeouts().heartbeatMillis();
            this.signal = new LatchedSignal(follower.getName(), Duration.ZERO);
            super(division, leader, follower);
            SharedHeartbeat.Term term = new SharedHeartbeat.Term(
                    division.getMemberId().getGroupId().getUuid(),
                    division.getInfo().getCurrentTerm());
            this.cover = node.heartbeats().cover(follower.getId().toString(), term, this);
        }

        @Override
        public void run() throws IOException {
            RatisChannels.intercept(services, getFollowerId(), WINDOW);
            super.run();
        }

        @Override
        public Iterable<InstallSnapshotRequestProto> newInstallSnapshotRequests(String id, SnapshotInfo snapshot) {
            return () -> snapshots.transfer(
                    super.newInstallSnapshotRequests(id, snapshot).iterator());
        }

        @Override
        public AwaitForSignal getEventAwaitForSignal() {
            return signal;
        }

        @Override
        public long getWaitTimeMs() {
            return cover.sleepMillis(super.getWaitTimeMs());
        }

        @Override
        public boolean isUpToDate() {
            FollowerInfo follower = getFollower();
            long committed = getRaftLog().getLastCommittedIndex();
            return isRunning()
                    && follower.getMatchIndex() == committed
                    && follower.getCommitIndex() >= committed
                    && follower.getNextIndex() == committed + 1
                    && !hasAppendEntries();
        }

        @Override
        public void answered() {
            getFollower().updateLastRpcResponseTime();
        }

        @Override
        public void sendHeartbeat() {
            triggerHeartbeat();
            notifyLogAppender(); // Ratis does this only if no heartbeat was triggered before
        }

        /** Ratis waits for half of this node's election timeout, but the follower's timeout may be shorter. */
        @Override
        public long getHeartbeatWaitTimeMs() {
            long unanswered = getFollower().getLastRpcResponseTime().elapsedTimeMs();
            long unsent = getFollower().getLastHeartbeatSendTime().elapsedTimeMs();
            return Math.min(
                    super.getHeartbeatWaitTimeMs(),
                    Math.max(heartbeatMillis - unanswered, heartbeatMillis / 2 - unsent));
        }

        /** Ratis also calls this for every reply and every new commit index, although neither is a reason to send. */
        @Override
        public void notifyLogAppender() {
            if (!isRunning() || shouldSendAppendEntries()) {
                super.notifyLogAppender();
            }
        }

        @Override
        public GrpcServicesImpl getServerRpc() {
            return services;
        }
    }
}

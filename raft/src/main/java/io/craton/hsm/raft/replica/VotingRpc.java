package io.craton.hsm.raft.replica;

import io.craton.hsm.raft.election.Recoveries;
import io.craton.hsm.raft.workaround.RatisChannels;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.util.ProtoUtils;

/**
 * Delegates outgoing calls to Ratis, but blocks the vote requests of replicas that are recovering or may be rolled back.
 *
 * @param removed called when a leader answers that this node is no longer a member
 */
record VotingRpc(GrpcServicesImpl services, Recoveries recoveries, RollbackGuard guard, Runnable removed)
        implements GrpcServices {
    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        RaftGroupId group = ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId());
        if (recoveries.recovering(group)) {
            throw new IOException("the replica is still recovering and cannot start an election");
        }
        if (guard.abstains(group)) {
            throw new IOException(RollbackGuard.UNCONFIRMED);
        }
        RequestVoteReplyProto reply = services.requestVote(request);
        if (reply.getShouldShutdown()) {
            removed.run();
        }
        return reply;
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) throws IOException {
        return services.appendEntries(request);
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
        return services.installSnapshot(request);
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
            throws IOException {
        return services.startLeaderElection(request);
    }

    @Override
    public RaftServerAsynchronousProtocol async() {
        return services.async();
    }

    @Override
    public void start() throws IOException {
        services.start();
    }

    @Override
    public void close() throws IOException {
        try (services) {
            RatisChannels.cut(services);
        }
    }

    @Override
    public RpcType getRpcType() {
        return services.getRpcType();
    }

    @Override
    public InetSocketAddress getInetSocketAddress() {
        return services.getInetSocketAddress();
    }

    @Override
    public InetSocketAddress getClientServerAddress() {
        return services.getClientServerAddress();
    }

    @Override
    public InetSocketAddress getAdminServerAddress() {
        return services.getAdminServerAddress();
    }

    @Override
    public void addRaftPeers(Collection<RaftPeer> peers) {
        services.addRaftPeers(peers);
    }

    @Override
    public void handleException(RaftPeerId peer, Exception failure, boolean reconnect) {
        services.handleException(peer, failure, reconnect);
    }

    @Override
    public void notifyNotLeader(RaftGroupId group) {
        services.notifyNotLeader(group);
    }
}

package io.craton.hsm.raft.replica;

import io.craton.hsm.core.codec.proto.HistoryReportProto;
import io.craton.hsm.core.tls.NodeCredential;
import io.craton.hsm.raft.election.LeaderHeartbeats;
import io.craton.hsm.raft.election.LeaderWatch;
import io.craton.hsm.raft.election.Recoveries;
import io.craton.hsm.raft.election.SharedHeartbeat;
import io.craton.hsm.raft.transport.PeerAdmission;
import io.craton.hsm.raft.transport.ReadableEntries;
import io.craton.hsm.raft.transport.RecoveringCalls;
import io.craton.hsm.raft.transport.RefusableCall;
import io.craton.hsm.raft.transport.TermService;
import io.craton.hsm.raft.workaround.LateSnapshotAnswers;
import io.craton.hsm.raft.workaround.PeerExceptions;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import javax.net.ssl.SSLSession;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallExecutorSupplier;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;

/**
 * Blocks the client and admin services that Ratis offers on the Raft port, and restricts the peer protocol to members.
 * Craton does not use those services, because it submits requests in process. They would let any holder of a node
 * certificate bypass the fence, change the membership or remove a group.
 *
 * @param tls the server TLS context
 * @param peers checks that a message comes from the member that it names
 * @param recoveries the replicas that must not vote or acknowledge entries
 * @param guard keeps rolled-back replicas out of their groups
 * @param leaders records the calls that were accepted
 * @param watch notices that the connection of a leader has ended, and says which leaders are being deposed
 * @param terms answers the leadership checks of other nodes
 * @param heartbeats receives the shared heartbeats of other nodes
 * @param heard is told the sender of each genuine message
 */
record PeersOnly(
        SslContext tls,
        PeerCertificates peers,
        Recoveries recoveries,
        RollbackGuard guard,
        LeaderHeartbeats leaders,
        LeaderWatch watch,
        TermService terms,
        SharedHeartbeats heartbeats,
        Consumer<String> heard)
        implements GrpcServices.Customizer, ServerInterceptor, ServerCallExecutorSupplier {
    private static final List<String> PEER_SERVICES = List.of(
            "ratis.grpc.RaftServerProtocolService", TermService.NAME, SharedHeartbeats.SERVICE, HistoryCalls.SERVICE);

    @Override
    public NettyServerBuilder customize(NettyServerBuilder builder, EnumSet<GrpcServices.Type> types) {
        PeerExceptions.refuseSerializedObjects();
        // Interceptors run in reverse order.
        return PeerAdmission.secure(builder, tls)
                .addService(terms.definition())
                .addService(heartbeats.definition())
                .addService(HistoryCalls.service(guard::answer))
                .callExecutor(this)
                .intercept(new LateSnapshotAnswers())
                .intercept(leaders)
                .intercept(watch)
                .intercept(new ReadableEntries())
                .intercept(new RecoveringCalls(recoveries))
                .intercept(guard)
                .intercept(this);
    }

    /** Term queries and shared heartbeats run on the network thread. Null selects the thread pool. */
    @Override
    public <Q, R> @Nullable Executor getExecutor(ServerCall<Q, R> call, Metadata headers) {
        String service = call.getMethodDescriptor().getServiceName();
        return TermService.NAME.equals(service) || SharedHeartbeats.SERVICE.equals(service) ? Runnable::run : null;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        if (!PEER_SERVICES.contains(String.valueOf(call.getMethodDescriptor().getServiceName()))) {
            return refused(call, "this port serves only the Raft peer protocol");
        }
        SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        Optional<NodeCredential> presented = session == null ? Optional.empty() : PeerCertificates.presented(session);
        Set<String> senders = new HashSet<>();
        return presented.isEmpty()
                ? refused(call, "a node certificate is required")
                : new RefusableCall<>(
                        next.startCall(call, headers), call, message -> refusal(presented.get(), senders, message));
    }

    /**
     * @param senders those of the call's earlier shared heartbeats. Their membership is checked once, because a replica
     *     accepts such a heartbeat only from its current leader or follower.
     */
    private Optional<Status> refusal(NodeCredential presented, Set<String> senders, Object message) {
        RaftRpcRequestProto origin = origin(message);
        if (origin == null || !isGenuine(presented, senders, origin, message)) {
            return Optional.of(Status.PERMISSION_DENIED.withDescription(
                    "the certificate does not belong to the member named in the message, or its key was revoked"));
        }
        heard.accept(origin.getRequestorId().toStringUtf8());
        if (message instanceof RequestVoteRequestProto vote && watch.outranks(vote)) {
            return Optional.of(Status.FAILED_PRECONDITION.withDescription("this node is a candidate itself"));
        }
        boolean leadsOrStands = message instanceof AppendEntriesRequestProto
                || message instanceof InstallSnapshotRequestProto
                || message instanceof RequestVoteRequestProto;
        return leadsOrStands && watch.refuses(origin)
                ? Optional.of(Status.FAILED_PRECONDITION.withDescription("the other nodes find this node unhealthy"))
                : Optional.empty();
    }

    /** The sender and the group that a message names; null if this port does not serve such messages. */
    private @Nullable RaftRpcRequestProto origin(Object message) {
        return switch (message) {
            case RequestVoteRequestProto vote -> vote.getServerRequest();
            case AppendEntriesRequestProto append -> append.getServerRequest();
            case InstallSnapshotRequestProto install -> install.getServerRequest();
            case StartLeaderElectionRequestProto start -> start.getServerRequest();
            case ReadIndexRequestProto read -> read.getServerRequest();
            case RaftRpcRequestProto termQuery -> termQuery;
            case SharedHeartbeat heartbeat -> heartbeats.origin(heartbeat.sender());
            case HistoryReportProto report -> heartbeats.origin(report.getSender());
            default -> null;
        };
    }

    private boolean isGenuine(
            NodeCredential presented, Set<String> senders, RaftRpcRequestProto origin, Object message) {
        return message instanceof SharedHeartbeat heartbeat && !senders.add(heartbeat.sender())
                ? peers.hasKeyOf(heartbeat.sender(), presented)
                : peers.isGenuine(presented, origin, message instanceof RequestVoteRequestProto);
    }

    private static <Q, R> ServerCall.Listener<Q> refused(ServerCall<Q, R> call, String reason) {
        call.close(Status.PERMISSION_DENIED.withDescription(reason), new Metadata());
        return new ServerCall.Listener<>() {};
    }
}

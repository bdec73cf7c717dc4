package io.craton.hsm.raft.workaround;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/**
 * Passes the requests of peers to Ratis in an order in which it handles them correctly. A replica then acknowledges and
 * commits only entries that it holds. It never acknowledges an entry and also votes for a candidate that lacks it, be
 * that another node or itself (Raft, section 5.4.1).
 *
 * <p>Votes, requests to stand for election and snapshots wait for the {@link UnansweredAppends}. Pre-votes bind nobody,
 * and do not wait. Neither does the election timer need to, because Ratis stops it while it writes. Thread-safe.
 */
public final class IncomingReplication implements InvocationHandler {
    private record Replica(UnansweredAppends appends, IncomingSnapshot snapshot) {}

    private final RaftServer server;
    private final Map<RaftGroupId, Replica> replicas = new ConcurrentHashMap<>();

    private IncomingReplication(RaftServer server) {
        this.server = server;
    }

    /** The server as the transport must see it. */
    public static RaftServer of(RaftServer server) {
        return (RaftServer) Proxy.newProxyInstance(
                RaftServer.class.getClassLoader(), new Class<?>[] {RaftServer.class}, new IncomingReplication(server));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        return switch (arguments == null ? null : arguments[0]) {
            case AppendEntriesRequestProto request
            when method.getName().equals("appendEntriesAsync") -> {
                UnansweredAppends appends = replica(request.getServerRequest()).appends();
                yield request.getEntriesCount() == 0
                        ? appends.heartbeat(withBoundedCommit(request))
                        : appends.append(withBoundedCommit(request));
            }
            case RequestVoteRequestProto request
            when !request.getPreVote() ->
                replica(request.getServerRequest()).appends().vote(request);
            case StartLeaderElectionRequestProto request ->
                replica(request.getServerRequest()).appends().whenAnswered(() -> server.startLeaderElection(request));
            case InstallSnapshotRequestProto request ->
                replica(request.getServerRequest()).snapshot().receive(request);
            case null, default -> delegate(method, arguments);
        };
    }

    private @Nullable Object delegate(Method method, Object @Nullable [] arguments) throws Throwable {
        try {
            return method.invoke(server, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }

    private Replica replica(RaftRpcRequestProto request) throws IOException {
        RaftGroupId group = ProtoUtils.toRaftGroupId(request.getRaftGroupId());
        Replica known = replicas.get(group);
        if (known != null) {
            return known;
        }
        RaftServer.Division division = server.getDivision(group); // throws for an unknown group, which bounds the map
        return replicas.computeIfAbsent(group, _ -> {
            UnansweredAppends appends = new UnansweredAppends(server);
            return new Replica(appends, new IncomingSnapshot(division, appends));
        });
    }

    /**
     * If a request has no previous entry, Ratis commits one entry more than the request covers
     * ({@code ServerImplUtils.effectiveCommitIndex}, 3.3.1). That entry may come from an earlier leader. The follower
     * would keep it, and permanently reject the correct entry and all later ones.
     */
    private static AppendEntriesRequestProto withBoundedCommit(AppendEntriesRequestProto request) {
        long lastIndex = request.getEntriesCount() - 1L; // entries are numbered from 0
        return request.hasPreviousLog() || request.getLeaderCommit() <= lastIndex
                ? request
                : request.toBuilder().setLeaderCommit(lastIndex).build();
    }
}

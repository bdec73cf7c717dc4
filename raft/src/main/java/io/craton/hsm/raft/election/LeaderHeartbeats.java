package io.craton.hsm.raft.election;

import io.craton.hsm.core.lease.LeaderSupport;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.util.ProtoUtils;

/**
 * Records how late the heartbeats from the leaders of this node's groups arrive. A gap counts only if it ends in the
 * same term; other gaps were failures. Each message that may be accepted also counts as {@link LeaderSupport}.
 */
public final class LeaderHeartbeats implements ServerInterceptor {
    private record Heartbeat(long term, long atNanos) {}

    private final DelayEstimator delays;
    private final long heartbeatNanos;
    private final Map<RaftGroupId, Heartbeat> latest = new ConcurrentHashMap<>();
    private final Map<RaftGroupId, LongSupplier> currentTerms = new ConcurrentHashMap<>();
    private final Map<RaftGroupId, LeaderSupport> support = new ConcurrentHashMap<>();

    /** @param heartbeatNanos heartbeat interval of an idle leader */
    LeaderHeartbeats(DelayEstimator delays, long heartbeatNanos) {
        this.delays = delays;
        this.heartbeatNanos = heartbeatNanos;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            @Override
            public void onMessage(Q message) {
                if (message instanceof AppendEntriesRequestProto append) {
                    onHeartbeat(
                            ProtoUtils.toRaftGroupId(append.getServerRequest().getRaftGroupId()),
                            append.getLeaderTerm(),
                            System.nanoTime());
                }
                super.onMessage(message);
            }
        };
    }

    /** @param group one of this node's groups */
    public LeaderSupport support(RaftGroupId group) {
        return support.computeIfAbsent(group, _ -> new LeaderSupport(System.nanoTime()));
    }

    /** Unlike the election timer, this does not count the candidates that a cut-off minority keeps sending. */
    boolean hasHeardWithin(RaftGroupId group, Duration time, long nowNanos) {
        return latest.get(group) instanceof Heartbeat last && nowNanos - last.atNanos() < time.toNanos();
    }

    void add(RaftGroupId group, LongSupplier currentTerm) {
        currentTerms.put(group, currentTerm);
        var _ = support(group);
    }

    void onHeartbeat(RaftGroupId group, long term, long nowNanos) {
        if (currentTerms.get(group) instanceof LongSupplier current && term < current.getAsLong()) {
            return; // a deposed leader has resumed
        }
        LeaderSupport given = support.get(group);
        if (given == null) {
            return; // If the group is only starting, its start will count as support.
        }
        given.give(term, nowNanos);
        Heartbeat before = latest.put(group, new Heartbeat(term, nowNanos));
        if (before != null && before.term() == term) {
            delays.recordMessageDelay(nowNanos - before.atNanos() - heartbeatNanos, nowNanos);
        }
    }
}

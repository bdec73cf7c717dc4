package io.craton.hsm.raft.replica;

import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.RaftMember;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.RaftSettings;
import io.craton.hsm.raft.election.ElectionTimeouts;
import io.craton.hsm.raft.election.ElectionTimers;
import io.craton.hsm.raft.election.HeartbeatSuppression;
import io.craton.hsm.raft.election.SharedHeartbeat;
import io.craton.hsm.raft.election.SharedHeartbeat.Term;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.util.ProtoUtils;

/**
 * Replaces the heartbeats of idle groups, which Ratis exchanges for each group and follower, with one message per
 * interval to each other node. The message restarts the election timers of the receiver's replicas that follow the
 * sender, and acknowledges the receiver's own message. Wherever an acknowledgement is missing, Ratis sends its
 * heartbeats as usual ({@link HeartbeatSuppression}).
 *
 * <p>Only availability depends on these messages. They change no term, log or commit index, and an acknowledgement does
 * not prove leadership: it may be older than it seems. Thread-safe; no method blocks.
 */
final class SharedHeartbeats implements ServerCallHandler<SharedHeartbeat, SharedHeartbeat>, AutoCloseable {
    static final String SERVICE = "craton.raft.Heartbeats";

    static final MethodDescriptor<SharedHeartbeat, SharedHeartbeat> METHOD = MethodDescriptor.newBuilder(
                    SharedHeartbeat.MARSHALLER, SharedHeartbeat.MARSHALLER)
            .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
            .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, "Send"))
            .build();

    private record Accepted(List<Term> terms, long atNanos) {}

    private final String self;
    private final RaftGroupId meta;
    private final long heartbeatNanos;
    private final PeerChannels channels;
    private final ElectionTimers timers;

    /** By follower and group. Like {@code Followers}, it keeps the latest term. */
    private final Map<String, Map<UUID, HeartbeatSuppression>> covers = new ConcurrentHashMap<>();

    /** By leader. */
    private final Map<String, Accepted> accepted = new ConcurrentHashMap<>();

    /** By receiver. Guarded by this, like the next field. */
    private final Map<String, HeartbeatStream> streams = new HashMap<>();

    private boolean closed;

    SharedHeartbeats(RaftSettings settings, PeerChannels channels, ElectionTimers timers) {
        this.self = settings.self();
        this.meta = RaftGroupId.valueOf(GroupId.META.uuid(settings.clusterName()));
        this.heartbeatNanos =
                TimeUnit.MILLISECONDS.toNanos(ElectionTimeouts.of(settings).heartbeatMillis());
        this.channels = channels;
        this.timers = timers;
    }

    /** Call when this node begins to replicate to {@code follower}. */
    HeartbeatSuppression cover(String follower, Term term, HeartbeatSuppression.Replication replication) {
        HeartbeatSuppression cover = new HeartbeatSuppression(term, replication, heartbeatNanos);
        covers.computeIfAbsent(follower, _ -> new ConcurrentHashMap<>()).put(term.group(), cover);
        return cover;
    }

    /** Sends one heartbeat to each other member, which also shows that the link works. Call in every heartbeat interval. */
    synchronized void send(List<RaftMember> members, long nowNanos) {
        List<String> receivers = new ArrayList<>();
        for (RaftMember member : members) {
            String name = member.name();
            if (!closed && !name.equals(self)) {
                receivers.add(name);
                send(name, stream(member.peer(), nowNanos), nowNanos);
            }
        }
        // A follower that is no longer among the members may still be in other groups.
        for (String follower : covers.keySet()) {
            if (!receivers.contains(follower)) {
                claims(follower, false, nowNanos);
            }
        }
        if (streams.size() > receivers.size()) {
            closeStreamsExcept(receivers);
        }
    }

    private HeartbeatStream stream(RaftPeer peer, long nowNanos) {
        HeartbeatStream stream = streams.get(peer.name());
        if (stream == null || stream.isDueForReplacement(nowNanos)) {
            if (stream != null) {
                stream.close();
            }
            stream = HeartbeatStream.open(channels.connect(peer), nowNanos);
            streams.put(peer.name(), stream);
        }
        return stream;
    }

    private void send(String receiver, HeartbeatStream stream, long nowNanos) {
        boolean isUsable = stream.isUsable();
        List<Term> leads = claims(receiver, isUsable, nowNanos);
        if (isUsable) {
            stream.send(new SharedHeartbeat(self, leads, acknowledgements(receiver, nowNanos)), nowNanos);
        }
    }

    private List<Term> claims(String follower, boolean canSend, long nowNanos) {
        List<Term> terms = new ArrayList<>();
        for (HeartbeatSuppression cover :
                covers.getOrDefault(follower, Map.of()).values()) {
            if (cover.claim(canSend, nowNanos)) {
                terms.add(cover.term());
            }
        }
        return terms;
    }

    private List<Term> acknowledgements(String leader, long nowNanos) {
        Accepted latest = accepted.get(leader);
        return latest != null && nowNanos - latest.atNanos() <= HeartbeatSuppression.VALID_INTERVALS * heartbeatNanos
                ? latest.terms()
                : List.of();
    }

    /** {@link PeersOnly} has checked the sender. */
    private void receive(SharedHeartbeat heartbeat, long nowNanos) {
        List<Term> terms = new ArrayList<>();
        for (Term term : heartbeat.leads()) {
            if (!terms.contains(term) && timers.restartIfFollowing(heartbeat.sender(), term)) {
                terms.add(term);
            }
        }
        accepted.put(heartbeat.sender(), new Accepted(terms, nowNanos));
        for (HeartbeatSuppression cover :
                covers.getOrDefault(heartbeat.sender(), Map.of()).values()) {
            cover.received(heartbeat.follows().contains(cover.term()), nowNanos);
        }
    }

    /** The sender as a member of the cluster, in the form that {@link PeerCertificates} checks. */
    RaftRpcRequestProto origin(String sender) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8(sender))
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(meta))
                .build();
    }

    ServerServiceDefinition definition() {
        return ServerServiceDefinition.builder(SERVICE).addMethod(METHOD, this).build();
    }

    @Override
    public ServerCall.Listener<SharedHeartbeat> startCall(
            ServerCall<SharedHeartbeat, SharedHeartbeat> call, Metadata headers) {
        // No message is kept, so this needs no flow control. The number lasts for ten years.
        call.request(Integer.MAX_VALUE);
        return new ServerCall.Listener<>() {
            @Override
            public void onMessage(SharedHeartbeat heartbeat) {
                receive(heartbeat, System.nanoTime());
            }

            @Override
            public void onHalfClose() {
                call.close(Status.OK, new Metadata());
            }
        };
    }

    private void closeStreamsExcept(List<String> receivers) {
        Map.copyOf(streams).forEach((name, stream) -> {
            if (!receivers.contains(name)) {
                streams.remove(name);
                stream.close();
            }
        });
    }

    @Override
    public synchronized void close() {
        closed = true;
        closeStreamsExcept(List.of());
    }
}

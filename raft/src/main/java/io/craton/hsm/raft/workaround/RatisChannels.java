package io.craton.hsm.raft.workaround;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.ClientInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ClientInterceptors;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.util.PeerProxyMap;

/** The outgoing connections of Ratis, two for each peer. It has no API for them, so they are reached by reflection. */
public final class RatisChannels {
    private RatisChannels() {}

    /**
     * Call when all replicas have stopped, so that no answer is needed any more. Ratis would wait three seconds for each
     * connection whose peer does not answer.
     */
    public static void cut(GrpcServicesImpl services) {
        forEach(services, ManagedChannel::shutdownNow);
    }

    /** Opens new connections for later calls. Calls in progress keep theirs. */
    public static void reconnect(GrpcServicesImpl services) {
        forEach(services, channel -> {
            channel.enterIdle();
            var _ = channel.getState(true);
        });
    }

    /**
     * Begins to open the missing connections to these peers, without blocking. Call periodically. After failed attempts,
     * gRPC pauses for up to two minutes, and fails all calls meanwhile. Ratis ends that pause only on a leader, so
     * followers that once lost their link could not elect each other.
     *
     * @throws IOException if the server is closing
     */
    public static void connect(GrpcServicesImpl services, Set<RaftPeerId> peers) throws IOException {
        PeerProxyMap<?> proxies = services.getProxies();
        for (RaftPeerId peer : peers) {
            if (knownPeers(services).containsKey(peer)) {
                forEachOf(proxies.getProxy(peer), channel -> {
                    if (channel.getState(true) == ConnectivityState.TRANSIENT_FAILURE) {
                        channel.resetConnectBackoff();
                    }
                });
            }
        }
    }

    /**
     * Lets {@code interceptor}, in place of any earlier one, see the later streams of entries and snapshots to a peer.
     *
     * @throws IOException if the server is closing
     */
    public static void intercept(GrpcServicesImpl services, RaftPeerId peer, ClientInterceptor interceptor)
            throws IOException {
        PeerProxyMap<?> proxies = services.getProxies();
        Object client = proxies.getProxy(peer);
        ManagedChannel channel = (ManagedChannel) PrivateMember.CLIENT_CHANNEL.get(client);
        PrivateMember.CLIENT_STUB.set(
                client, RaftServerProtocolServiceGrpc.newStub(ClientInterceptors.intercept(channel, interceptor)));
    }

    private static void forEach(GrpcServicesImpl services, Consumer<ManagedChannel> action) {
        for (Object peer : knownPeers(services).values()) {
            Object client = PrivateMember.PEER_CLIENT.getOrNull(peer);
            if (client != null) {
                forEachOf(client, action);
            }
        }
    }

    private static void forEachOf(Object client, Consumer<ManagedChannel> action) {
        for (PrivateMember field : List.of(PrivateMember.CLIENT_CHANNEL, PrivateMember.CLIENT_HEARTBEAT_CHANNEL)) {
            if (field.getOrNull(client) instanceof ManagedChannel channel) {
                action.accept(channel);
            }
        }
    }

    private static Map<?, ?> knownPeers(GrpcServicesImpl services) {
        return (Map<?, ?>) PrivateMember.PROXIES_PEERS.get(services.getProxies());
    }
}

package io.craton.hsm.raft.workaround;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;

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

    private static void forEach(GrpcServicesImpl services, Consumer<ManagedChannel> action) {
        for (Object peer : ((Map<?, ?>) PrivateMember.PROXIES_PEERS.get(services.getProxies())).values()) {
            Object client = PrivateMember.PEER_CLIENT.getOrNull(peer);
            for (PrivateMember field : List.of(PrivateMember.CLIENT_CHANNEL, PrivateMember.CLIENT_HEARTBEAT_CHANNEL)) {
                if (client != null && field.getOrNull(client) instanceof ManagedChannel channel) {
                    action.accept(channel);
                }
            }
        }
    }
}

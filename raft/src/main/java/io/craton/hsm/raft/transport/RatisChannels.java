package io.craton.hsm.raft.transport;

import static io.craton.hsm.raft.RatisFields.field;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.jspecify.annotations.Nullable;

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
        if (read(services.getProxies(), "peers") instanceof Map<?, ?> peers) {
            for (Object peer : peers.values()) {
                Object client = read(peer, "proxy");
                for (String name : List.of("channel", "hbChannel")) {
                    if (client != null && read(client, name) instanceof ManagedChannel channel) {
                        action.accept(channel);
                    }
                }
            }
        }
    }

    private static @Nullable Object read(Object owner, String name) {
        try {
            return field(owner, name).get(owner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("unsupported Ratis version: cannot reach its connections", e);
        }
    }
}

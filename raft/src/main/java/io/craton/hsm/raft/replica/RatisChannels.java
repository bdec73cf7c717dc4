package io.craton.hsm.raft.replica;

import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.jspecify.annotations.Nullable;

/**
 * The outgoing connections of Ratis. When Ratis stops, it waits three seconds for each one whose peer does not answer,
 * and it has two for each peer. It has no API to change this, so they are reached by reflection.
 */
final class RatisChannels {
    private RatisChannels() {}

    /** Call when all replicas have stopped, so that no answer is needed any more. */
    static void cut(GrpcServicesImpl services) {
        if (read(services.getProxies(), "peers") instanceof Map<?, ?> peers) {
            for (Object peer : peers.values()) {
                Object client = read(peer, "proxy");
                for (String name : List.of("channel", "hbChannel")) {
                    if (client != null && read(client, name) instanceof ManagedChannel channel) {
                        channel.shutdownNow();
                    }
                }
            }
        }
    }

    private static @Nullable Object read(Object owner, String name) {
        try {
            Field field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("unsupported Ratis version: cannot reach its connections", e);
        }
    }
}

package io.craton.hsm.raft.workaround;

import static io.craton.hsm.raft.workaround.PlainRatis.PATIENCE;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RatisChannelsTest {
    /** With the pauses of gRPC, two channels would take a quarter of an hour for these. */
    private static final int ATTEMPTS = 40;

    @Test
    void aFollowerKeepsTryingAPeerThatFailsWithoutPausing(@TempDir Path directory) throws IOException {
        try (PlainRatis ratis = new PlainRatis(directory);
                ServerSocketChannel failing = ServerSocketChannel.open()) {
            failing.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .configureBlocking(false);
            RaftPeer self = PlainRatis.peer("n1");
            RaftPeer other = RaftPeer.newBuilder()
                    .setId("n2")
                    .setAddress("127.0.0.1:" + failing.socket().getLocalPort())
                    .build();
            var services = (GrpcServicesImpl) ratis.start(self, List.of(self, other), new BaseStateMachine(), _ -> {})
                    .getRaftServer()
                    .getServerRpc();
            AtomicInteger attempts = new AtomicInteger();

            await().atMost(PATIENCE).pollInterval(Duration.ofMillis(10)).until(() -> {
                RatisChannels.connect(services, Set.of(other.getId()));
                try (SocketChannel attempt = failing.accept()) {
                    return attempt != null && attempts.incrementAndGet() == ATTEMPTS;
                }
            });
        }
    }
}

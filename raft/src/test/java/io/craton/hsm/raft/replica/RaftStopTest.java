package io.craton.hsm.raft.replica;

import static io.craton.hsm.raft.replica.TestCluster.G1;

import io.craton.hsm.core.Waiting;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RaftStopTest {
    /** How long Ratis waits for a connection to end by itself. */
    private static final Duration CHANNEL_TIMEOUT = Duration.ofSeconds(3);

    @Test
    void aLeaderStopsWithoutWaitingForAFollowerThatDoesNotAnswer(@TempDir Path folder) throws Exception {
        try (TestCluster cluster = TestCluster.of(folder, 3).startAll()) {
            cluster.stop("n3");
            int port = cluster.settings("n3").selfPeer().raftPort();
            // Connections to this port are established, but never answered.
            try (ServerSocket _ = new ServerSocket(port, 1_000, InetAddress.getLoopbackAddress())) {
                Waiting.assertDoesNotWaitFor(CHANNEL_TIMEOUT, () -> {
                    if (cluster.nodes().size() < 2) {
                        cluster.start("n1");
                    }
                    cluster.transferLeadership(G1, "n1");
                    return () -> cluster.stop("n1");
                });
            }
        }
    }
}

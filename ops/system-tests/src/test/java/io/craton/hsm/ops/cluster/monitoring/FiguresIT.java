package io.craton.hsm.ops.cluster.monitoring;

import io.craton.hsm.ops.cluster.JmxClients;
import io.craton.hsm.ops.cluster.LoopClient;
import io.craton.hsm.ops.cluster.TestCluster;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The API, command line, console, JMX and metrics show the same figures. The class needs exclusive use of the cluster,
 * so that nothing else changes them.
 */
@Tag("faults")
@Timeout(120)
@Tag("full")
class FiguresIT {
    @TempDir
    private static Path directory;

    private static TestCluster cluster;
    private static JmxClients clients;

    @BeforeAll
    static void start() {
        cluster = TestCluster.shared().withOwnToken("figures");
        clients = new JmxClients(cluster.home());
        cluster.makeOperator("watcher", "viewers");
    }

    @Test
    void allInterfacesShowTheSameMetrics() throws Exception {
        try (Figures figures = new Figures(
                cluster,
                Map.of(
                        "n1",
                        clients.connect("n1", "demo"),
                        "n2",
                        clients.connect("n2", "watcher"),
                        "n3",
                        clients.connect("n3", null, "local/break-glass", cluster.breakGlassPassword())),
                directory)) {
            long before = figures.signatures();
            LoopClient signer = cluster.loop(cluster.preferring("n2"), "sign", "parity", 1);
            long signatures = signer.operations().stream()
                    .filter(LoopClient.Operation::succeeded)
                    .count();
            figures.operationsAgree(before + signatures);
            figures.clusterAgrees();
            LoopClient present = cluster.loop(cluster.preferring("n2"), "sign", "parity", 60);
            figures.slotsAgree(1);
            present.kill();
            figures.slotsAgree(0);
        }
    }
}

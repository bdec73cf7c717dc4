package io.craton.hsm.ops.cluster.pkcs11;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.FreePorts;
import io.craton.hsm.ops.api.status.NodeReport;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.status.ClusterHome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A node that cannot start must print one line that explains the problem and exit with a non-zero code. */
@Tag("cluster")
@Timeout(120)
@Tag("full")
class RefusalIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final TestCluster cluster = TestCluster.shared();

    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource
    void aNodeThatCannotStartReportsWhyInOneLine(NodeStart.Spoiled spoiled) throws IOException, InterruptedException {
        NodeStart.Ended ended = new NodeStart(cluster.home(), directory).attempt(spoiled);

        assertThat(ended.lines()).singleElement().asString().matches("craton: .*" + spoiled.said + ".*");
        assertThat(ended.exitCode()).isEqualTo(spoiled.exitCode);
    }

    @Test
    void reportsTheReasonWhenStartingTheWholeCluster() throws IOException {
        NodeStart copy = new NodeStart(cluster.home(), directory);
        copy.spoil(NodeStart.Spoiled.CLUSTER_KEY_OF_ANOTHER_CLUSTER);

        assertThat(cluster.cratonExpectingFailure(copy.home(), "up")).contains("node n1 is down: cluster key file ");
    }

    @ParameterizedTest
    @CsvSource({"0, cannot listen on the Raft port", "1, actor port"})
    void aNodeStartsOnceThePortThatItNeedsIsFree(int needed, String reason) throws IOException, InterruptedException {
        int[] ports = {FreePorts.take(), FreePorts.take()};
        NodeStart alone = new NodeStart(cluster.home(), directory);
        Process node;
        try (ServerSocket other = new ServerSocket(ports[needed], 1, InetAddress.getLoopbackAddress())) {
            assertThat(other.isBound()).isTrue();
            node = alone.startAlone(ports[0], ports[1]);
            await().atMost(PATIENCE)
                    .untilAsserted(() ->
                            assertThat(report(alone).reason()).contains(reason, "Address already in use; retrying"));
        }
        try {
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(report(alone).serving()).isTrue());
            assertThat(Files.readString(alone.output())).containsOnlyOnce("Address already in use");
        } finally {
            node.destroy();
            assertThat(node.waitFor(30, TimeUnit.SECONDS)).isTrue();
        }
    }

    private static NodeReport report(NodeStart node) throws IOException {
        return new ClusterHome(node.home()).reports().getFirst();
    }
}

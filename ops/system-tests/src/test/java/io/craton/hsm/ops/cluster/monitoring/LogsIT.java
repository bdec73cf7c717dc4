package io.craton.hsm.ops.cluster.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests docs/operate/running-nodes.md on a running node. */
@Tag("cluster")
@Tag("full")
class LogsIT {
    private final TestCluster cluster = TestCluster.shared();

    @Test
    void logsMoreWhileTheLevelIsChanged(@TempDir Path directory) throws IOException {
        AdminProgram admin = AdminProgram.demo(cluster, directory);
        assertThat(admin.done("log level debug --component gateway --minutes 5"))
                .containsPattern("n1 +gateway +debug +20")
                .containsPattern("n1 +tokens +info +-");
        try (SocketChannel socket =
                SocketChannel.open(UnixDomainSocketAddress.of(cluster.home().resolve("n1/gateway.sock")))) {
            socket.write(ByteBuffer.wrap("not a frame of the protocol".getBytes(StandardCharsets.UTF_8)));
            await().atMost(Duration.ofMinutes(1)).until(() -> cluster.log("n1").contains(" DEBUG i.c.h."));
        } finally {
            assertThat(admin.done("log level normal --component gateway")).containsPattern("n1 +gateway +info +-");
        }
    }

    @Test
    void refusesOtherLoggersLevelsAndDurations() {
        try (ApiClient api = ApiClient.demo(cluster.home(), "n1")) {
            assertThat(api.put("/api/v1/log/org.eclipse.jetty", "{\"level\":\"debug\"}")
                            .body())
                    .contains("must be one of: craton, gateway");
            assertThat(api.put("/api/v1/log/craton", "{\"level\":\"off\"}").body())
                    .contains("must be one of: debug");
            assertThat(api.put("/api/v1/log/craton", "{\"level\":\"info\",\"minutes\":1441}")
                            .body())
                    .contains("1 to 1440 minutes");
        }
    }
}

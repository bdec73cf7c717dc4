package io.craton.hsm.ops.devices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.actors.system.NodeSystem;
import io.craton.hsm.actors.system.TestCluster;
import io.craton.hsm.core.device.Arrangement;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.cryptoki.DeviceTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Forwards from n1 to n2, between real actor systems. A stalled machine looks like a dead node, so steps are repeated. */
@Tag("full")
class DeviceForwardingTest {
    private static final DeviceBinding ECHO = new DeviceBinding("echo", Arrangement.SINGLE);
    private static final DeviceBinding STUCK = new DeviceBinding("stuck", Arrangement.SINGLE);
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration NEVER = Duration.ofHours(1);

    @Test
    @Timeout(300)
    void carriesRequestsPastAStuckDeviceAndNoticesADeadNode(@TempDir Path directory) {
        Semaphore hang = new Semaphore(0);
        try (TestCluster cluster = new TestCluster(directory, 2);
                ClusterKey key = ClusterKey.of(new byte[ClusterKey.BYTES]);
                DeviceForwarding first = new DeviceForwarding(key);
                DeviceForwarding second = new DeviceForwarding(key)) {
            second.offer(ECHO, (request, _) -> request.clone(), 1);
            second.offer(
                    STUCK,
                    (request, _) -> {
                        hang.acquireUninterruptibly();
                        return request;
                    },
                    1);
            first.connect(cluster.start("n1"));
            NodeSystem other = cluster.start("n2");
            second.connect(other);
            DeviceTransport echo = first.to("n2", ECHO);
            byte[] largest = new byte[1_000 * 1_024];
            Arrays.fill(largest, (byte) 7);

            // The first request can be lost while the nodes connect.
            eventuallyFails(
                    first.to("n2", new DeviceBinding("echo", Arrangement.SHARED)),
                    Duration.ofSeconds(2),
                    "no device with this name");
            eventuallyFails(first.to("n2", STUCK), Duration.ofMillis(100), "too many requests");
            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .untilAsserted(
                            () -> assertThat(echo.exchange(largest, PATIENCE)).isEqualTo(largest));
            assertThatThrownBy(() -> echo.exchange(new byte[1 << 20], NEVER)).hasMessageContaining("too large");

            other.close();
            assertThatThrownBy(() -> echo.exchange(new byte[1], NEVER))
                    .isInstanceOf(IOException.class)
                    .hasMessage("node n2 does not answer");
        } finally {
            hang.release(DeviceForwarding.MAX_WAITING + 2);
        }
    }

    private static void eventuallyFails(DeviceTransport device, Duration timeout, String reason) {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(10))
                .untilAsserted(() -> assertThatThrownBy(() -> device.exchange(new byte[1], timeout))
                        .hasMessageContaining(reason));
    }
}

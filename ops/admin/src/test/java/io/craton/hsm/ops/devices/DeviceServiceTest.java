package io.craton.hsm.ops.devices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.actors.system.TestCluster;
import io.craton.hsm.core.SoftHsm;
import io.craton.hsm.core.device.Arrangement;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.crypto.custody.DeviceCheck;
import io.craton.hsm.crypto.custody.DeviceCustodian;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.config.NodeFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class DeviceServiceTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** The components of a node can restart within its process. */
    @Test
    void endsItsHelperWhenItIsClosed(@TempDir Path directory) throws Exception {
        SoftHsm store = SoftHsm.create(directory.resolve("store"));
        NodeConfiguration configuration = configuration(directory, store, "single");
        InMemoryNode.Internals node = InMemoryNode.blank().internals();
        List<ProcessHandle> before = ProcessHandle.current().children().toList();
        List<ProcessHandle> helpers;
        try (DeviceService devices = new DeviceService(configuration, node.crypto(), node.key())) {
            await().atMost(PATIENCE).until(() -> devices.describe().getFirst().isUp());
            helpers = ProcessHandle.current()
                    .children()
                    .filter(it -> !before.contains(it))
                    .toList();
            assertThat(helpers).isNotEmpty();
            assertThat(devices.of(new DeviceBinding("hsm", Arrangement.SHARED))).isEmpty();
        }
        await().atMost(PATIENCE).until(() -> helpers.stream().noneMatch(ProcessHandle::isAlive));
    }

    @Test
    void checksAndWaitsForTheReplicaOfAnotherNodeUntilThatNodeIsRemoved(@TempDir Path directory) throws Exception {
        SoftHsm store = SoftHsm.create(directory.resolve("store"));
        store.run("p11 --keygen --key-type AES:32 --label wrap --private --sensitive --usage-wrap");
        String label = "craton-k-" + "0".repeat(22);
        InMemoryNode.Internals node = InMemoryNode.blank().internals();
        try (TestCluster cluster = new TestCluster(Files.createDirectory(directory.resolve("tls")), 2);
                DeviceService devices = new DeviceService(
                        configuration(
                                directory,
                                store,
                                "replicated, wrapping-key = wrap, profile = softhsm, timeout-seconds = 60"),
                        node.crypto(),
                        node.key())) {
            devices.connect(cluster.start("n1"), _ -> Outcome.refused(Fault.DEVICE_ERROR));
            await().atMost(PATIENCE).until(() -> devices.describe().getFirst().isUp());
            DeviceCustodian replicas =
                    devices.of(new DeviceBinding("hsm", Arrangement.REPLICATED)).orElseThrow();

            assertThat(devices.check(devices.instances().getFirst()))
                    .contains(new DeviceCheck.Result(
                            "the same key through node n2", DeviceCheck.Verdict.FAILS, "node n2 does not answer"));
            assertThat(replicas.destroy(label)).isFalse();
            assertThat(replicas.survey(List.of()).isComplete()).isFalse();

            cluster.nodes().removeLast();

            assertThat(replicas.destroy(label)).isTrue();
            assertThat(replicas.survey(List.of()).isComplete()).isTrue();
        }
    }

    private static NodeConfiguration configuration(Path directory, SoftHsm store, String arrangement) throws Exception {
        return new NodeFiles(directory)
                .with(
                        "devices.hsm",
                        "{ arrangement = %s, module = %s, token = %s, pin-file = %s, environment %s }"
                                .formatted(
                                        arrangement,
                                        SoftHsm.MODULE,
                                        SoftHsm.LABEL,
                                        store.pinFile(),
                                        store.environment()))
                .load();
    }
}

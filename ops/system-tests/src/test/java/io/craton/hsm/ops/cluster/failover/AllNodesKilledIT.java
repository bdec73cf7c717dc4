package io.craton.hsm.ops.cluster.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.api.status.NodeReport;
import io.craton.hsm.ops.cluster.LoopClient;
import io.craton.hsm.ops.cluster.LoopClient.Operation;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Kills or stops all nodes at once, and checks that their disks reveal no secrets. */
@Tag("faults")
@Timeout(500)
@Tag("full")
class AllNodesKilledIT {
    private static final String SECRET = "0f-this-is-label-id-and-key-at-once-3b";

    private final TestCluster cluster = TestCluster.shared();

    @AfterEach
    void repair() {
        cluster.repair();
    }

    @Test
    void everythingAcknowledgedIsThereAndNothingIsReadableOnDisk() throws IOException {
        LoopClient generator = cluster.loop(cluster.preferring("n1"), "generate", "outage", 300);
        generator.awaitOperationsAfter(0, 6);
        generator.stop();
        List<String> acknowledged =
                generator.operations().stream().map(Operation::name).sorted().toList();
        assertThat(acknowledged).hasSizeGreaterThan(5);
        assertThat(cluster.loop(cluster.preferring("n2"), "import", SECRET, 0).operations())
                .allMatch(Operation::succeeded, "succeeded");

        cluster.killAll();
        cluster.cratonExpectingFailure("status");
        nothingReadable();
        cluster.craton("up");
        everyNodeHas(acknowledged);

        cluster.craton("down");
        assertThat(cluster.status()).extracting(NodeReport::pid).containsOnly(0L);
        assertThat(cluster.nodes())
                .allSatisfy(node -> assertThat(cluster.log(node)).doesNotContain("did not stop"));
        nothingReadable();
        cluster.craton("up");
        everyNodeHas(acknowledged);
    }

    private void everyNodeHas(List<String> acknowledged) {
        for (String node : cluster.nodes()) {
            assertThat(cluster.keysOn(node).stream()
                            .filter(label -> label.startsWith("outage-"))
                            .toList())
                    .as("keys on %s", node)
                    .isEqualTo(acknowledged);
        }
    }

    /** The nodes must be stopped, because running nodes rename and delete files. */
    private void nothingReadable() throws IOException {
        List<String> secrets = List.of(
                Files.readString(cluster.pinFile()).strip(),
                Files.readString(cluster.home().resolve("so.pin")).strip());
        for (Path file : files()) {
            String bytes = Files.readString(file, StandardCharsets.ISO_8859_1);
            assertThat(secrets).as("in %s", file).noneMatch(bytes::contains);
            // The audit log contains labels in plain text, and the node's log names tokens.
            if (file.resolveSibling("").endsWith("data/audit")) {
                assertThat(bytes.replace("_label\":\"" + SECRET, ""))
                        .as("in %s", file)
                        .doesNotContain(SECRET);
            } else {
                assertThat(List.of(SECRET, "outage-0")).as("in %s", file).noneMatch(bytes::contains);
                if (!file.resolveSibling("").endsWith("log")) {
                    assertThat(bytes).as("in %s", file).doesNotContain(cluster.token());
                }
            }
        }
    }

    private List<Path> files() throws IOException {
        List<Path> all = new ArrayList<>();
        for (String node : cluster.nodes()) {
            try (Stream<Path> files = Files.walk(cluster.home().resolve(node))) {
                files.filter(Files::isRegularFile).forEach(all::add);
            }
        }
        assertThat(all).hasSizeGreaterThan(20);
        return all;
    }
}

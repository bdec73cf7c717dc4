package io.craton.hsm.ops.cluster.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.cluster.LoopClient;
import io.craton.hsm.ops.cluster.LoopClient.Operation;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One node's entropy source gets stuck while the node leads a token and serves an application. */
@Tag("faults")
@Tag("full")
class FailedModuleIT {
    private static final Duration WITHIN = Duration.ofSeconds(30);

    /** The preferred leader of the token's group, so leadership stays there. */
    private static final String FAILING = "n2";

    private final TestCluster cluster = TestCluster.shared();

    @TempDir
    Path directory;

    @AfterEach
    void leaveAHealthyNode() {
        cluster.craton("down", FAILING);
        cluster.craton("start", FAILING);
        cluster.lead(FAILING);
    }

    @Test
    void theNodeStepsAsideAndItsApplicationsContinueElsewhere() throws IOException {
        Path stuck = directory.resolve("stuck");
        cluster.craton("down", FAILING);
        cluster.start(
                FAILING,
                Map.of(
                        "LD_PRELOAD",
                        cluster.compile("stuck_entropy", "-shared", "-fPIC").toString(),
                        "STUCK_ONCE_THERE",
                        stuck.toString()));
        cluster.lead(FAILING);
        LoopClient signer = cluster.loop(cluster.preferring(FAILING), "sign", "steady", 60);
        Awaitility.await().atMost(WITHIN).until(() -> signer.linesSoFar().size() > 20);

        Files.createFile(stuck);
        long stuckNanos = System.nanoTime();
        Awaitility.await()
                .atMost(WITHIN)
                .untilAsserted(() -> assertThat(cluster.status())
                        .filteredOn(node -> node.groupsLed().contains(TestCluster.TOKEN_GROUP))
                        .singleElement()
                        .satisfies(leader -> assertThat(leader.name()).isNotEqualTo(FAILING)));
        long ledNanos = System.nanoTime();
        Awaitility.await()
                .atMost(WITHIN)
                .until(() -> signer.linesSoFar().stream()
                        .skip(1)
                        .map(Operation::parse)
                        .anyMatch(operation -> operation.succeeded() && operation.startNanos() > ledNanos));
        signer.stop();

        List<Operation> operations = signer.operations();
        assertThat(operations)
                .filteredOn(operation -> operation.endNanos() > stuckNanos)
                .allMatch(Operation::succeeded, "succeeded");
        assertThat(cluster.status())
                .filteredOn(node -> node.name().equals(FAILING))
                .singleElement()
                .satisfies(node -> {
                    assertThat(node.state()).isEqualTo("error");
                    assertThat(node.groupsLed()).isEmpty();
                });
        assertThat(cluster.log(FAILING)).contains("the entropy source failed its repetition count test");
    }
}

package io.craton.hsm.ops.cluster.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.api.status.NodeReport;
import io.craton.hsm.ops.cluster.LoopClient;
import io.craton.hsm.ops.cluster.LoopClient.Operation;
import io.craton.hsm.ops.cluster.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Loses nodes in ways that risk data loss: two at once, one right after another returns, and a disk while the cluster
 * is idle.
 */
@Tag("faults")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LostNodesIT {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    private static final TestCluster CLUSTER = TestCluster.shared();

    /** The labels of the keys whose creation was acknowledged. */
    private final List<String> acknowledged = new ArrayList<>();

    @AfterEach
    void repair() {
        CLUSTER.repair();
    }

    /** Nodes are killed right after the response, so anything stored only on those two would be lost. */
    @Test
    @Order(1)
    void anAcknowledgedKeyIsThereAfterTheLeaderAndAnotherNodeDieAtOnce() {
        String leader = CLUSTER.leader();
        make(leader, "double");
        String other = CLUSTER.aFollower();
        CLUSTER.craton("kill", leader);
        CLUSTER.craton("kill", other);
        CLUSTER.craton("up");
        everyNodeHasWhatWasAcknowledged("double");
    }

    @Test
    @Order(2)
    void aSecondLeaderDiesFiveSecondsAfterTheFirstServesAgain() {
        String first = CLUSTER.leader();
        LoopClient generator = CLUSTER.loop(CLUSTER.preferring(first), "generate", "second", 25);
        Awaitility.await().atMost(PATIENCE).until(() -> generator.linesSoFar().size() > 3);
        CLUSTER.craton("kill", first);
        CLUSTER.craton("start", first);
        Awaitility.await().pollDelay(Duration.ofSeconds(5)).until(() -> true);
        String second = CLUSTER.leader();
        CLUSTER.craton("kill", second);
        CLUSTER.craton("start", second);
        List<Operation> made = generator.operations();
        assertThat(made).allMatch(Operation::succeeded, "succeeded");
        made.forEach(each -> acknowledged.add(each.name()));
        everyNodeHasWhatWasAcknowledged("second");
    }

    /** The node counts towards the majority again without any application write, so another node may then fail. */
    @Test
    @Order(3)
    void recoversFromDiskLossWhileIdle() throws Exception {
        make("n1", "idle");
        CLUSTER.craton("kill", "n3");
        Path data = CLUSTER.home().resolve("n3").resolve("data");
        Files.move(data, data.resolveSibling("data.lost"));
        CLUSTER.craton("start", "n3");
        assertThat(CLUSTER.home().resolve("n3/data/raft/recovering"))
                .as("it began empty")
                .isDirectory();
        awaitEqualReplicas();
        Awaitility.await()
                .atMost(PATIENCE)
                .untilAsserted(() -> assertThat(CLUSTER.home().resolve("n3/data/raft/recovering"))
                        .isEmptyDirectory());

        CLUSTER.craton("kill", "n1");
        make("n3", "without");
        CLUSTER.craton("start", "n1");
        everyNodeHasWhatWasAcknowledged("idle");
        everyNodeHasWhatWasAcknowledged("without");
        awaitEqualReplicas();
    }

    private void make(String node, String name) {
        List<Operation> made = CLUSTER.loop(CLUSTER.clientConfiguration(node), "generate", name, 2)
                .operations();
        assertThat(made).isNotEmpty().allMatch(Operation::succeeded, "succeeded");
        made.forEach(each -> acknowledged.add(each.name()));
    }

    private void everyNodeHasWhatWasAcknowledged(String prefix) {
        List<String> wanted = acknowledged.stream()
                .filter(label -> label.startsWith(prefix + "-"))
                .sorted()
                .toList();
        assertThat(NODES)
                .allSatisfy(node -> assertThat(
                                CLUSTER.keysOn(node).stream().filter(label -> label.startsWith(prefix + "-")))
                        .containsExactlyElementsOf(wanted));
    }

    /**
     * Digests are chained, so replicas that differ once never agree again. An idle group appends an entry every second
     * and nodes are rarely read at the same index, so earlier readings are compared too.
     */
    private static void awaitEqualReplicas() {
        Map<String, Set<String>> read = new HashMap<>();
        Awaitility.await().atMost(PATIENCE).untilAsserted(() -> {
            for (NodeReport node : CLUSTER.status()) {
                read.computeIfAbsent(node.name(), _ -> new HashSet<>()).addAll(states(node));
            }
            assertThat(read).containsOnlyKeys(NODES);
            Set<String> common = new HashSet<>(read.get(NODES.getFirst()));
            read.values().forEach(common::retainAll);
            assertThat(common)
                    .extracting(state -> state.substring(0, state.indexOf(' ')))
                    .contains("meta", "g1", "g2", "g3");
        });
    }

    private static List<String> states(NodeReport node) {
        return node.groups().stream()
                .map(group -> group.group() + " " + group.changedIndex() + " " + group.digest())
                .toList();
    }
}

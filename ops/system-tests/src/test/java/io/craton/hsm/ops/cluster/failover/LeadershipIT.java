package io.craton.hsm.ops.cluster.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.LoopClient;
import io.craton.hsm.ops.cluster.LoopClient.Operation;
import io.craton.hsm.ops.cluster.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Leadership is spread over the nodes, returns to a restarted node and avoids a draining node. */
@Tag("faults")
@Tag("long")
class LeadershipIT {
    /** One minute between transfers of a group, ten seconds of good health, and a margin for two busy cores. */
    private static final Duration PATIENCE = Duration.ofSeconds(100);

    private static final Map<String, List<String>> SPREAD =
            Map.of("n1", List.of("meta", "g3"), "n2", List.of("g1"), "n3", List.of("g2"));

    private final TestCluster cluster = TestCluster.shared();

    @AfterEach
    void repair() {
        cluster.repair();
    }

    @Test
    void leadershipIsSpreadAndComesBack() throws Exception {
        try (ApiClient api = ApiClient.demo(cluster.home(), "n1")) {
            awaitSpread(cluster, "after the start");

            LoopClient signer = cluster.loop(cluster.preferring("n1"), "sign", "spread", 45);
            cluster.craton("kill", "n2");
            assertThat(cluster.leader()).isNotEqualTo("n2");
            cluster.craton("start", "n2");
            awaitSpread(cluster, "after a kill and a start");
            assertThat(signer.operations()).allMatch(Operation::succeeded, "succeeded");

            assertThat(api.put("/api/v1/nodes/n3/drain", "{\"draining\":true}").status())
                    .isEqualTo(200);
            Awaitility.await().atMost(Duration.ofSeconds(10)).until(() -> leadsNothing(cluster, "n3"));
            Awaitility.await()
                    .during(Duration.ofSeconds(15))
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> leadsNothing(cluster, "n3"));
            assertThat(api.put("/api/v1/nodes/n3/drain", "{\"draining\":false}").status())
                    .isEqualTo(200);
            awaitSpread(cluster, "after the end of a drain");
        }
    }

    @SuppressWarnings("SystemOut") // the measurement is the test's report
    private static void awaitSpread(TestCluster cluster, String when) {
        long from = System.nanoTime();
        Awaitility.await()
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(leaders(cluster)).isEqualTo(SPREAD));
        System.out.printf(
                "leadership is spread %s within %d s%n",
                when, Duration.ofNanos(System.nanoTime() - from).toSeconds());
    }

    private static boolean leadsNothing(TestCluster cluster, String node) {
        return leaders(cluster).getOrDefault(node, List.of("unknown")).isEmpty();
    }

    private static Map<String, List<String>> leaders(TestCluster cluster) {
        Map<String, List<String>> leaders = new TreeMap<>();
        cluster.status().forEach(node -> leaders.put(node.name(), node.groupsLed()));
        return leaders;
    }
}

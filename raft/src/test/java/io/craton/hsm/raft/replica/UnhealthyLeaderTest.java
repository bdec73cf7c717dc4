package io.craton.hsm.raft.replica;

import static io.craton.hsm.raft.replica.TestCluster.G1;
import static io.craton.hsm.raft.replica.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnhealthyLeaderTest {
    private final TestCluster cluster = TestCluster.shared();

    @Test
    void followersReplaceALeaderThatStillSendsHeartbeats() {
        RaftNode unhealthy = cluster.leader(G1);
        List<RaftNode> others =
                cluster.nodes().stream().filter(node -> node != unhealthy).toList();

        await().atMost(PATIENCE).until(() -> {
            others.forEach(node -> node.depose(G1, List.of(unhealthy.name())));
            return others.stream().anyMatch(node -> TestCluster.isReady(node, G1));
        });

        await().atMost(PATIENCE).until(() -> !TestCluster.isReady(unhealthy, G1));
        cluster.awaitEqualReplicas(G1);
    }

    @Test
    void everyNodeHearsEveryOtherAndHasNoBacklogWhenIdle() {
        for (RaftNode node : cluster.nodes()) {
            var _ = node.takeSenders();
            await().atMost(PATIENCE).pollInterval(Duration.ofMillis(200)).untilAsserted(() -> {
                assertThat(node.takeSenders()).hasSize(2).doesNotContain(node.name());
                assertThat(node.backlogs()).isEmpty();
            });
        }
    }
}

package io.craton.hsm.ops.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.craton.hsm.ops.api.status.NodeReport;
import java.time.Duration;
import java.util.List;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that a repaired fault leaves no broken connection behind. {@code bin/chaos} checks how soon. */
@Tag("own-cluster")
class RepairedLinksIT {
    /** Long enough for the pauses of TCP and gRPC to grow to several seconds. */
    private static final Duration FAULT = Duration.ofSeconds(13);

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @Test
    void aRepairedFollowerHelpsToReplaceTheLeader() {
        assumeTrue("root".equals(System.getProperty("user.name")), "network namespaces take root");
        ChaosCluster cluster = ChaosCluster.start(ChaosCluster.Setup.of(3));
        Namespaces network = cluster.network();
        try {
            for (IntConsumer fault : List.<IntConsumer>of(network::loseLargePackets, network::isolate)) {
                fault.accept(cluster.allExcept(cluster.leader()).getFirst());
                ChaosCluster.sleep(FAULT);
                repair(cluster);

                int leader = cluster.leader();
                network.isolate(leader);
                await().atMost(PATIENCE).until(() -> leadAllGroups(cluster, cluster.allExcept(leader)));
                repair(cluster);
            }
        } finally {
            cluster.logs().keep(ChaosCluster.LOGS.resolve("repaired-links"));
            cluster.close();
        }
    }

    private static void repair(ChaosCluster cluster) {
        cluster.network().heal();
        Links.Recovery links = Links.awaitWorking(cluster, System.nanoTime());
        System.out.println(links);
        assertThat(links.isComplete()).as("%s", links).isTrue();
        cluster.awaitServing();
    }

    private static boolean leadAllGroups(ChaosCluster cluster, List<Integer> nodes) {
        List<NodeReport> reports =
                nodes.stream().flatMap(node -> cluster.report(node).stream()).toList();
        int led = reports.stream().mapToInt(it -> it.groupsLed().size()).sum();
        return led > 0 && led == reports.getFirst().groups().size();
    }
}

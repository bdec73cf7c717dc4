package io.craton.hsm.actors.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.actors.agreed.AgreedStates;
import io.craton.hsm.actors.downing.DowningLeases;
import io.craton.hsm.actors.downing.LeaseSetup;
import io.craton.hsm.actors.journal.MemoryLog;
import io.craton.hsm.actors.journal.SealingSetup;
import io.craton.hsm.actors.system.NodeSystem;
import io.craton.hsm.actors.system.NodeSystemSettings;
import io.craton.hsm.actors.system.TestCluster;
import io.craton.hsm.crypto.seal.ClusterKey;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.Cluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The actor cluster follows Raft during a partition. The downing delay is two seconds instead of a day. */
@Tag("full")
class DowningTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final FakeConsensus consensus = new FakeConsensus(NODES);

    @Test
    void theSideThatCanCommitStaysHoweverSmallAndTheOtherEnds(@TempDir Path folder) {
        List<NodeSystem> systems = new ArrayList<>();
        try (TestCluster network = new TestCluster(folder, NODES.size())) {
            NODES.forEach(name -> systems.add(start(network.settings(name))));
            consensus.lead("n1");
            await().atMost(PATIENCE).until(() -> systems.stream().allMatch(system -> members(system) == 3));
            Partition.cut(systems.getFirst(), NODES);
            await().atMost(PATIENCE)
                    .until(() -> systems.stream()
                            .skip(1)
                            .allMatch(system ->
                                    system.ended().toCompletableFuture().isDone()));
            await().atMost(PATIENCE).until(() -> members(systems.getFirst()) == 1);
            assertThat(systems.getFirst().ended().toCompletableFuture().isDone())
                    .isFalse();
            assertThat(systems).extracting(NodeSystem::isEnding).containsExactly(false, true, true);
        } finally {
            systems.parallelStream().forEach(NodeSystem::close);
        }
    }

    private NodeSystem start(NodeSystemSettings usual) {
        NodeSystemSettings settings = new NodeSystemSettings(
                usual.clusterName(),
                usual.self(),
                usual.roster(),
                usual.tls(),
                usual.minPinBytes(),
                Duration.ofSeconds(2));
        LeaseSetup leases = new LeaseSetup();
        NodeSystem system = NodeSystem.start(
                settings,
                new MemoryLog.OnNode(consensus.log(), usual.self()),
                new SealingSetup(
                        ClusterKey.of(new byte[ClusterKey.BYTES]),
                        DowningLeases.KIND.stateType(),
                        DowningLeases.KIND.eventType()),
                leases);
        AgreedStates agreed = AgreedStates.start(system, consensus.viewOf(usual.self()), List.of(DowningLeases.KIND));
        leases.agreeIn(agreed.state(DowningLeases.KIND));
        return system;
    }

    private static long members(NodeSystem system) {
        int[] count = {0};
        Cluster.get(Adapter.toClassic(system.system())).state().getMembers().forEach(_ -> count[0]++);
        return count[0];
    }
}

package io.craton.hsm.actors.edge;

import io.craton.hsm.actors.agreed.AgreedKind;
import io.craton.hsm.actors.agreed.AgreedStates;
import io.craton.hsm.actors.downing.LeaseSetup;
import io.craton.hsm.actors.journal.MemoryLog;
import io.craton.hsm.actors.journal.PersistedType;
import io.craton.hsm.actors.journal.SealingSetup;
import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.actors.system.NodeSystem;
import io.craton.hsm.actors.system.TestCluster;
import io.craton.hsm.crypto.seal.ClusterKey;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/** Two nodes that run only agreed states, on an in-memory journal, for the tests of other modules. n1 leads. */
public final class AgreedCluster implements AutoCloseable {
    public record Node(NodeSystem system, Consensus consensus, AgreedStates states) {}

    private static final List<String> NAMES = List.of("n1", "n2");

    private final FakeConsensus consensus = new FakeConsensus(NAMES);
    private final List<Node> nodes;

    public AgreedCluster(Path folder, List<AgreedKind<?, ?>> kinds) {
        try (TestCluster network = new TestCluster(folder, NAMES.size())) {
            nodes = NAMES.stream().map(name -> start(network, name, kinds)).toList();
        }
        consensus.lead("n1");
    }

    private Node start(TestCluster network, String name, List<AgreedKind<?, ?>> kinds) {
        NodeSystem system = NodeSystem.start(
                network.settings(name),
                new MemoryLog.OnNode(consensus.log(), name),
                new SealingSetup(
                        ClusterKey.of(new byte[ClusterKey.BYTES]),
                        kinds.stream()
                                .flatMap(kind -> Stream.of(kind.stateType(), kind.eventType()))
                                .toArray(PersistedType<?>[]::new)),
                new LeaseSetup());
        consensus.started(name, Adapter.toClassic(system.system()));
        return new Node(system, consensus.viewOf(name), AgreedStates.start(system, consensus.viewOf(name), kinds));
    }

    public Node node(String name) {
        return nodes.get(NAMES.indexOf(name));
    }

    public FakeConsensus consensus() {
        return consensus;
    }

    @Override
    public void close() {
        nodes.forEach(node -> node.states().close());
        nodes.parallelStream().forEach(node -> node.system().close());
    }
}

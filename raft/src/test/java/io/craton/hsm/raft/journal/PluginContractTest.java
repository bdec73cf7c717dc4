package io.craton.hsm.raft.journal;

import static io.craton.hsm.raft.replica.TestCluster.G1;

import io.craton.hsm.raft.replica.RaftNode;
import io.craton.hsm.raft.replica.TestCluster;
import java.nio.file.Path;
import org.apache.pekko.actor.ActorSystem;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The plugins meet their contract on an embedded node, on the leader of three nodes, and on a follower. */
@Tag("full")
class PluginContractTest {
    private static ActorSystem alone;
    private static TestCluster cluster;
    private static TestSystems systems;

    @BeforeAll
    static void start(@TempDir Path directory) {
        alone = Plugins.embedded(directory.resolve("alone"));
        cluster = TestCluster.shared();
        systems = new TestSystems();
        cluster.leader(G1);
        cluster.nodes().forEach(node -> systems.start(node, Plugins.CONFIG));
    }

    @AfterAll
    static void stop() {
        Plugins.end(alone);
        systems.close();
    }

    private static Plugins on(RaftNode node) {
        return new Plugins(systems.of(node.name()));
    }

    @Nested
    class JournalAlone extends JournalContract {
        @Override
        Plugins plugins() {
            return new Plugins(alone);
        }
    }

    @Nested
    class JournalOnTheLeader extends JournalContract {
        @Override
        Plugins plugins() {
            return on(cluster.leader(G1));
        }
    }

    @Nested
    class JournalOnAFollower extends JournalContract {
        @Override
        Plugins plugins() {
            return on(cluster.follower(G1));
        }
    }

    @Nested
    class SnapshotStoreAlone extends SnapshotStoreContract {
        @Override
        Plugins plugins() {
            return new Plugins(alone);
        }
    }

    @Nested
    class SnapshotStoreOnTheLeader extends SnapshotStoreContract {
        @Override
        Plugins plugins() {
            return on(cluster.leader(G1));
        }
    }

    @Nested
    class SnapshotStoreOnAFollower extends SnapshotStoreContract {
        @Override
        Plugins plugins() {
            return on(cluster.follower(G1));
        }
    }
}

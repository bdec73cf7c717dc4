package io.craton.hsm.raft.replica;

import static io.craton.hsm.raft.replica.TestCluster.G1;
import static io.craton.hsm.raft.replica.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.raft.storage.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that start from an older copy of their directory have forgotten what they acknowledged. */
class RolledBackNodeTest {
    /** Long enough for several elections. */
    private static final Duration A_WHILE = Duration.ofSeconds(2);

    private static final List<String> ALL = List.of("n1", "n2", "n3");

    @TempDir
    private Path directory;

    private TestCluster cluster = TestCluster.none();

    /** Leaves all nodes stopped, with a copy of each directory. */
    @BeforeEach
    void copyDirectories() throws IOException {
        cluster = TestCluster.of(directory, 3).startAll();
        cluster.close();
        for (String node : ALL) {
            try (Stream<Path> files = Files.walk(cluster.directory(node))) {
                for (Path file : files.toList()) {
                    Files.copy(
                            file, copyOf(node).resolve(cluster.directory(node).relativize(file)));
                }
            }
        }
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private Path copyOf(String node) {
        return directory.resolve(node + ".copy");
    }

    private TestWriter acknowledgeOn(String... nodes) {
        Stream.of(nodes).forEach(cluster::start);
        TestWriter writer = new TestWriter(cluster);
        writer.write(5);
        cluster.awaitEqualReplicas(G1);
        return writer;
    }

    private void rollBack(String... nodes) throws IOException {
        cluster.close();
        for (String node : nodes) {
            Disk.REAL.delete(cluster.directory(node));
            Files.move(copyOf(node), cluster.directory(node));
        }
    }

    private void awaitFinding(String node, String words) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(cluster.node(node).storage().faults())
                        .anyMatch(fault -> fault.contains("g1") && fault.contains(words)));
    }

    private void assertNoLeader() {
        await().during(A_WHILE)
                .atMost(PATIENCE)
                .until(() -> cluster.nodes().stream().noneMatch(node -> TestCluster.isReady(node, G1)));
    }

    @Test
    void aRolledBackNodeIsRebuiltFromNodesThatWereRestartedToo() throws IOException {
        TestWriter writer = acknowledgeOn("n1", "n2", "n3");
        rollBack("n2");

        ALL.forEach(cluster::start);
        awaitFinding("n2", "rolled back");
        await().atMost(PATIENCE).until(() -> cluster.node("n2").storage().needsRestart());
        cluster.stop("n2");
        RaftNode rebuilt = cluster.start("n2");

        await().atMost(PATIENCE)
                .until(() -> writer.isHeld(rebuilt) && !rebuilt.status(G1).recovering());
        assertThat(cluster.nodes()).allMatch(node -> node.storage().faults().isEmpty());
    }

    @Test
    @Tag("full")
    void aRolledBackMajorityElectsNoLeaderWhileANodeRemembersMore() throws IOException {
        TestWriter writer = acknowledgeOn("n1", "n2", "n3");
        rollBack("n2", "n3");

        ALL.forEach(cluster::start);

        awaitFinding("n2", "rolled back");
        awaitFinding("n3", "rolled back");
        assertNoLeader();
        writer.assertHeld(cluster.node("n1"));
    }

    /** n3 is intact but missed the writes, so nobody can tell until n1 returns. */
    @Test
    @Tag("full")
    void aGroupThatWentOnWithoutAcknowledgedWritesStopsAndKeepsBothHistories() throws IOException {
        TestWriter first = acknowledgeOn("n1", "n2");
        rollBack("n2");
        TestWriter second = acknowledgeOn("n2", "n3");
        second.write(5);
        cluster.awaitEqualReplicas(G1);

        cluster.start("n1");

        ALL.forEach(node -> awaitFinding(node, "acknowledged different changes"));
        first.assertHeld(cluster.node("n1"));
        cluster.close();
        cluster.start("n2");
        cluster.start("n3");
        assertNoLeader();
        second.assertHeld(cluster.node("n3"));
    }
}

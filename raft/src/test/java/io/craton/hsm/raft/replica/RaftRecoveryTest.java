package io.craton.hsm.raft.replica;

import static io.craton.hsm.raft.replica.TestCluster.G1;
import static io.craton.hsm.raft.replica.TestCluster.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.raft.storage.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that crash, lose all or part of their disk, and restart. */
class RaftRecoveryTest {
    private TestCluster cluster = TestCluster.none();

    @Test
    void keepsEveryAcknowledgedWriteWhenTheLeaderDies() {
        cluster = TestCluster.shared();
        TestWriter writer = new TestWriter(cluster);
        writer.write(50);
        String leader = cluster.leader(G1).name();
        cluster.stop(leader);

        writer.assertHeld(cluster.leader(G1));
        writer.write(10);

        RaftNode back = cluster.start(leader);
        await().atMost(PATIENCE).until(() -> writer.isHeld(back));
        assertEqualContent();
    }

    @Test
    void keepsEverythingWhenAllNodesStopAndStart() {
        cluster = TestCluster.shared();
        TestWriter writer = new TestWriter(cluster);
        writer.write(40);
        cluster.takeSnapshots(G1);
        writer.write(30);
        cluster.close();
        cluster.startAll();

        writer.assertHeld(cluster.leader(G1));
        writer.write(5);
        assertEqualContent();
    }

    @Test
    void reachesTheSameStateFromTheLogWhenTheDatabaseHasLostItsTail() throws IOException {
        cluster = TestCluster.shared();
        TestWriter writer = new TestWriter(cluster);
        // The next automatic snapshot is then hundreds of entries away.
        cluster.takeSnapshots(G1);
        writer.write(20);
        String victim = cluster.follower(G1).name();
        cluster.stop(victim);
        Path database = cluster.directory(victim).resolve("journal").resolve("g1");
        Path earlier = cluster.directory(victim).resolveSibling("earlier");
        Disk.REAL.copyDatabase(database, earlier);
        cluster.start(victim);
        writer.write(20);
        await().atMost(PATIENCE).until(() -> writer.isHeld(cluster.node(victim)));
        cluster.stop(victim);

        Disk.REAL.delete(database);
        Files.move(earlier, database);
        RaftNode back = cluster.start(victim);

        await().atMost(PATIENCE).until(() -> writer.isHeld(back));
        assertEqualContent();
    }

    /** There is no other node to copy the data from. */
    @Test
    void reachesTheSameStateFromTheSnapshotWhenTheDatabaseIsGone(@TempDir Path directory) throws IOException {
        try (TestCluster one = TestCluster.of(directory, 1).startAll()) {
            TestWriter writer = new TestWriter(one);
            writer.write(100);
            one.takeSnapshots(G1);
            writer.write(20);
            one.stop("n1");

            Disk.REAL.delete(one.directory("n1").resolve("journal").resolve("g1"));
            one.start("n1");

            writer.assertHeld(one.leader(G1));
            writer.write(5);
        }
    }

    @Test
    void fillsAWipedNodeOfAnIdleCluster() {
        cluster = TestCluster.shared();
        TestWriter writer = new TestWriter(cluster);
        writer.write(5);
        String victim = cluster.follower(G1).name();
        cluster.wipe(victim);

        RaftNode back = cluster.start(victim);

        await().atMost(PATIENCE).until(() -> writer.isHeld(back));
        assertEqualContent();
    }

    @Test
    void sendsASnapshotToANodeThatTheLogNoLongerReaches() throws IOException {
        cluster = TestCluster.shared();
        TestWriter writer = new TestWriter(cluster);
        writer.write(30);
        String victim = cluster.follower(G1).name();
        cluster.wipe(victim);
        writer.write(45);
        cluster.cutLogs(G1);

        RaftNode back = cluster.start(victim);

        await().atMost(PATIENCE).until(() -> writer.isHeld(back));
        assertThat(Disk.entries(cluster.log(victim, G1).resolve("sm")))
                .anyMatch(entry -> entry.getFileName().toString().startsWith("checkpoint."));
        writer.write(10);
        assertEqualContent();
        assertThat(back.status(G1).alive()).isTrue();
    }

    /** Replicas have the same digest at the same index, and byte for byte the same content. */
    private void assertEqualContent() {
        cluster.awaitEqualReplicas(G1);
        await().atMost(PATIENCE)
                .until(() -> cluster.nodes().stream()
                                .map(RaftRecoveryTest::content)
                                .distinct()
                                .count()
                        == 1);
    }

    /** A digest over all keys and values except the applied mark. */
    private static String content(RaftNode node) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            SortedMap<byte[], byte[]> content = node.replica(G1).store().range(new byte[0], new byte[] {-1});
            content.remove(new byte[] {'a'});
            content.forEach((key, value) -> {
                digest.update((key.length + " " + value.length + " ").getBytes(UTF_8));
                digest.update(key);
                digest.update(value);
            });
            return content.size() + " " + HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }
}

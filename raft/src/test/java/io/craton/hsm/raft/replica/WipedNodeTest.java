package io.craton.hsm.raft.replica;

import static io.craton.hsm.raft.replica.TestCluster.G1;
import static io.craton.hsm.raft.replica.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.raft.PersistenceIds;
import io.craton.hsm.raft.RaftStartException;
import io.craton.hsm.raft.storage.BootstrapMarker;
import io.craton.hsm.raft.storage.DataDirectory;
import io.craton.hsm.raft.storage.Disk;
import io.craton.hsm.raft.storage.JournalMachineTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that lost their disk have forgotten their votes and acknowledgements. This must not lose data. */
class WipedNodeTest {
    /** Long enough for several elections. */
    private static final Duration A_WHILE = Duration.ofSeconds(2);

    @TempDir
    private Path directory;

    private TestCluster cluster = TestCluster.none();

    /** A private cluster, for tests that leave it broken. */
    private TestCluster own = TestCluster.none();

    @AfterEach
    void stop() {
        own.close();
    }

    @Test
    void neverVotesForACandidateThatLacksAcknowledgedEntries() {
        cluster = TestCluster.shared();
        TestWriter writer = acknowledgedOnlyByN1AndN2();
        cluster.wipe("n2");
        cluster.stop("n1");

        cluster.start("n2");
        cluster.start("n3");
        await().during(A_WHILE)
                .atMost(A_WHILE.multipliedBy(2))
                .until(() -> cluster.node("n3").leader(G1).isEmpty());
        assertThat(cluster.node("n2").status(G1).recovering()).isTrue();

        cluster.start("n1");
        await().atMost(PATIENCE).until(() -> cluster.nodes().stream().allMatch(writer::isHeld));
        await().atMost(PATIENCE).until(() -> !cluster.node("n2").status(G1).recovering());
        cluster.stop(cluster.leader(G1).name());
        writer.write(3);
        writer.assertHeld(cluster.leader(G1));
    }

    /** With the founding marker, the wiped node would vote. Here, a node that it can reach remembers its log. */
    @Test
    @Tag("full")
    void isNotTrustedAfterFoundingAgain() {
        cluster = own = TestCluster.of(directory, 3).startAll();
        acknowledgedOnlyByN1AndN2();
        cluster.wipe("n2");

        TestCluster.found(cluster.settings("n2").dataDirectory());
        RaftNode founded = cluster.start("n2");

        await().atMost(PATIENCE).until(() -> founded.status(G1).damage().isPresent());
    }

    @Test
    @Tag("full")
    void acknowledgesNothingToALeaderThatHasNoMajorityWithoutIt() {
        cluster = TestCluster.shared();
        TestWriter writer = new TestWriter(cluster);
        writer.write(5);
        RaftNode leader = cluster.leader(G1);
        String wiped = cluster.follower(G1).name();
        String other = cluster.nodes().stream()
                .map(RaftNode::name)
                .filter(n -> !n.equals(wiped) && !n.equals(leader.name()))
                .findFirst()
                .orElseThrow();
        cluster.wipe(wiped);
        cluster.startUnsettled(wiped);
        await().atMost(PATIENCE).until(() -> writer.isHeld(cluster.node(wiped)));
        cluster.stop(other);

        var write = leader.replica(G1)
                .writeAsLeader(JournalMachineTest.write(
                        PersistenceIds.resident(G1, "unsure"), UUID.randomUUID(), 1, "not by a majority"));
        await().during(A_WHILE)
                .atMost(A_WHILE.multipliedBy(2))
                .until(() -> !write.isDone() || write.isCompletedExceptionally());
        assertThat(cluster.node(wiped).status(G1).recovering()).isTrue();

        cluster.start(other);
        cluster.stop(wiped);
        cluster.start(wiped);
        writer.write(1);
        await().atMost(PATIENCE).until(() -> !cluster.node(wiped).status(G1).recovering());
        cluster.awaitEqualReplicas(G1);
    }

    @Test
    @Tag("full")
    void restartsAfterAnInterruption() {
        cluster = TestCluster.shared();
        TestWriter writer = new TestWriter(cluster);
        writer.write(20);
        String wiped = cluster.follower(G1).name();
        cluster.wipe(wiped);
        cluster.startUnsettled(wiped);
        await().atMost(PATIENCE).until(() -> writer.isHeld(cluster.node(wiped)));
        assertThat(cluster.node(wiped).status(G1).recovering()).isTrue();
        cluster.stop(wiped);
        assertThat(cluster.startUnsettled(wiped).status(G1).recovering()).isTrue();
        cluster.stop(wiped);

        RaftNode back = cluster.start(wiped);
        writer.write(5);
        await().atMost(PATIENCE)
                .until(() -> writer.isHeld(back) && !back.status(G1).recovering());
        cluster.stop(wiped);
        assertThat(cluster.start(wiped).status(G1).recovering()).isFalse();
        cluster.awaitEqualReplicas(G1);
    }

    @Test
    @Tag("full")
    void aNodeThatLostItsVoteDoesNotVoteAndKeepsItsFilesUntilItIsRebuilt() throws IOException {
        cluster = TestCluster.shared();
        TestWriter writer = acknowledgedOnlyByN1AndN2();
        cluster.stop("n2");
        cluster.stop("n1");
        Files.writeString(cluster.log("n2", G1).resolve("current/raft-meta"), "");
        DataDirectory aside = new DataDirectory(cluster.directory("n2")).aside();

        RaftNode damaged = cluster.start("n2");
        cluster.start("n3");
        await().during(A_WHILE)
                .atMost(A_WHILE.multipliedBy(2))
                .until(() -> cluster.node("n3").leader(G1).isEmpty());
        assertThat(aside.holds(G1.uuid("test"))).isTrue();

        cluster.start("n1");
        await().atMost(PATIENCE)
                .until(() -> writer.isHeld(damaged) && !damaged.status(G1).recovering());
        cluster.awaitEqualReplicas(G1);
        assertThat(aside.holds(G1.uuid("test"))).isFalse();
    }

    @Test
    @Tag("full")
    void aSingleNodeLeavesItsDamagedFilesInPlace() throws IOException {
        cluster = own = TestCluster.of(directory, 1).startAll();
        cluster.stop("n1");
        Path vote = cluster.log("n1", G1).resolve("current/raft-meta");
        byte[] intact = Files.readAllBytes(vote);
        Files.writeString(vote, "");

        assertThatThrownBy(() -> cluster.start("n1"))
                .isInstanceOf(RaftStartException.class)
                .hasMessageContainingAll(vote.toString(), "too few other nodes");

        Files.write(vote, intact);
        cluster.start("n1");
        new TestWriter(cluster).write(1);
    }

    @Test
    @Tag("full")
    void foundsOnlyOnce() throws IOException {
        cluster = own = TestCluster.of(directory, 1).startAll();
        Path data = cluster.settings("n1").dataDirectory();
        assertThat(data.resolve(BootstrapMarker.FILE)).doesNotExist();
        cluster.wipe("n1");

        RaftNode empty = cluster.start("n1");
        assertThat(empty.status(G1).recovering()).isTrue();
        assertThat(empty.members(G1)).isEmpty();
        await().during(A_WHILE)
                .atMost(A_WHILE.multipliedBy(2))
                .until(() -> empty.leader(G1).isEmpty());
    }

    @Test
    @Tag("full")
    void resumesAnInterruptedFounding() throws IOException {
        cluster = own = TestCluster.of(directory, 1).startAll();
        cluster.stop("n1");
        Path data = cluster.settings("n1").dataDirectory();
        BootstrapMarker.create(data);
        Disk.REAL.delete(data.resolve("log").resolve(G1.uuid("test").toString()));
        Disk.REAL.delete(data.resolve("journal").resolve("g1"));

        cluster.start("n1");
        TestWriter writer = new TestWriter(cluster);
        writer.write(3);
        assertThat(data.resolve(BootstrapMarker.FILE)).doesNotExist();
        assertThat(data.resolve("recovering")).doesNotExist();
    }

    /** n3 is down while n1 and n2 acknowledge the last writes. */
    private TestWriter acknowledgedOnlyByN1AndN2() {
        TestWriter writer = new TestWriter(cluster);
        writer.write(5);
        cluster.awaitEqualReplicas(G1);
        cluster.stop("n3");
        writer.write(5);
        return writer;
    }
}

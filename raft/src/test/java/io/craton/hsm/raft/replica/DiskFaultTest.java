package io.craton.hsm.raft.replica;

import static io.craton.hsm.raft.replica.TestCluster.G1;
import static io.craton.hsm.raft.replica.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.health.Backlog;
import io.craton.hsm.raft.PersistenceIds;
import io.craton.hsm.raft.storage.Disk;
import io.craton.hsm.raft.storage.JournalMachineTest;
import io.craton.hsm.raft.storage.JournalResult;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Disk failures on a running node, and restarts afterwards. */
class DiskFaultTest {
    private final TestCluster cluster = TestCluster.shared();
    private final TestWriter writer = new TestWriter(cluster);

    @BeforeEach
    void writeTenEvents() {
        writer.write(10);
    }

    /** A file replaces the log directory, so the next segment cannot be created. */
    @Test
    @Tag("full")
    void aLeaderThatCannotWriteItsLogStepsAsideAndComesBack() throws IOException {
        RaftNode leader = cluster.leader(G1);
        String name = leader.name();
        Path log = log(name);
        Path aside = log.resolveSibling("aside");
        Files.move(log, aside);
        Files.writeString(log, "no directory");

        String large = PersistenceIds.roaming(G1, UUID.randomUUID().toString());
        long next = 1;
        while (leader.status(G1).alive() && cluster.leader(G1) == leader) {
            next = tryToWrite(leader, large, next);
        }
        await().atMost(PATIENCE).until(() -> !leader.status(G1).alive());
        await().atMost(PATIENCE).until(() -> cluster.leader(G1) != leader);
        assertThat(cluster.leader(G1).replica(G1).store().head(large).last()).isGreaterThanOrEqualTo(next - 1);
        writer.write(5);

        cluster.stop(name);
        Files.delete(log);
        Files.move(aside, log);
        assertComesBack(name);
    }

    /** Simulates what Ratis reports for a full or read-only disk, or a failed fsync. */
    @Test
    @Tag("full")
    void aLeaderWhoseDiskIsFullStepsAsideAndComesBack() {
        RaftNode leader = cluster.leader(G1);
        leader.replica(G1).machine().notifyLogFailed(new IOException("No space left on device"), null);

        await().atMost(PATIENCE).until(() -> !leader.status(G1).alive());
        assertThat(leader.backlogs()).contains(new Backlog(Backlog.Work.REPLICA, G1, 0));
        writer.write(5);
        cluster.stop(leader.name());
        assertComesBack(leader.name());
    }

    @Test
    @Tag("full")
    void aTornEndOfTheLogIsCutOffAndFilledAgain() throws IOException {
        String victim = cluster.follower(G1).name();
        cluster.stop(victim);
        writer.write(2);
        Path open = openSegment(victim);
        // The first bytes of a 60-byte entry, followed by preallocated space.
        Files.write(open, new byte[] {60, 8, 1, 16, 99, 1, 2, 3}, StandardOpenOption.APPEND);
        try (FileChannel file = FileChannel.open(open, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate(1000), file.size());
        }
        assertComesBack(victim);
    }

    @Test
    void aNodeWithADamagedLogIsRebuiltAtItsStart() throws IOException {
        cluster.awaitEqualReplicas(G1);
        String victim = cluster.follower(G1).name();
        cluster.stop(victim);
        Path open = openSegment(victim);
        flip(open, 20);

        assertRebuilt(cluster.start(victim), open.toString());
    }

    @Test
    @Tag("full")
    void theScrubFindsADamagedLeaderWhichIsRebuiltOnlyWhenTheOthersAreAMajority() throws IOException {
        cluster.takeSnapshots(G1);
        RaftNode leader = cluster.leader(G1);
        leader.scrubber().pass();
        assertThat(leader.storage().faults()).isEmpty();
        String absent = cluster.follower(G1).name();
        cluster.stop(absent);
        for (Path snapshot : Disk.entries(cluster.log(leader.name(), G1).resolve("sm"))) {
            flip(snapshot.resolve("CURRENT"), 3);
        }

        leader.scrubber().pass();

        assertThat(leader.storage().faults()).singleElement().asString().contains("healthy majority");
        await().atMost(PATIENCE).until(() -> cluster.leader(G1) != leader);
        writer.write(3);
        assertThat(leader.storage().needsRestart()).isFalse();
        cluster.start(absent);
        assertRebuilt(cluster.restartWhenAsked(leader.name()), "CURRENT is damaged");
    }

    @Test
    @Tag("full")
    void theScrubFindsASnapshotThatIsMissingAltogether() throws IOException {
        cluster.takeSnapshots(G1);
        RaftNode victim = cluster.follower(G1);
        for (Path snapshot : Disk.entries(cluster.log(victim.name(), G1).resolve("sm"))) {
            Disk.REAL.delete(snapshot);
        }

        victim.scrubber().pass();

        assertThat(victim.storage().faults()).singleElement().asString().contains("is missing");
        assertRebuilt(cluster.restartWhenAsked(victim.name()), "is missing");
    }

    @Test
    @Tag("full")
    void aDistrustedReplicaStopsAtOnceAndIsRebuilt() {
        RaftNode leader = cluster.leader(G1);

        leader.distrust(G1, "it was rolled back");

        assertThat(leader.status(G1).alive()).isFalse();
        assertRebuilt(cluster.restartWhenAsked(leader.name()), "it was rolled back");
    }

    /** Writes to /dev/full fail like those to a full disk. */
    @Test
    @Tag("full")
    void anElectionWhileAllDisksAreFullLosesNoVoteAndNoData() throws IOException {
        List<String> names = cluster.nodes().stream().map(RaftNode::name).toList();
        RaftNode leader = cluster.leader(G1);
        String next = cluster.follower(G1).name();
        for (String name : names) {
            Files.createSymbolicLink(log(name).resolve("raft-meta.new"), Path.of("/dev/full"));
        }

        var _ = leader.transferLeadership(G1, next, PATIENCE);
        await().atMost(PATIENCE).until(() -> cluster.node(next).storage().needsRestart());
        assertThat(cluster.node(next).storage().faults())
                .singleElement()
                .asString()
                .contains("No space left");

        for (String name : names) {
            cluster.stop(name);
            Files.deleteIfExists(log(name).resolve("raft-meta.new"));
            Files.writeString(log(name).resolve("raft-meta.conf"), ""); // as Ratis leaves it
        }
        cluster.startAll();
        writer.write(1);
        assertThat(cluster.nodes()).allMatch(node -> node.storage().rebuilds().isEmpty());
    }

    private void assertRebuilt(RaftNode node, String reason) {
        await().atMost(PATIENCE).until(() -> !node.status(G1).recovering() && writer.isHeld(node));
        cluster.awaitEqualReplicas(G1);
        assertThat(node.storage().rebuilds()).singleElement().satisfies(rebuild -> {
            assertThat(rebuild.reason()).contains(reason);
            assertThat(rebuild.finished()).isPresent();
        });
    }

    private static void flip(Path path, long position) throws IOException {
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer one = ByteBuffer.allocate(1);
            file.read(one, position);
            one.put(0, (byte) (one.get(0) ^ 0x10)).rewind();
            file.write(one, position);
        }
    }

    private void assertComesBack(String name) {
        RaftNode back = cluster.start(name);
        await().atMost(PATIENCE).until(() -> writer.isHeld(back));
        cluster.awaitEqualReplicas(G1);
    }

    /** The next number to write; the same again when the write failed. */
    private static long tryToWrite(RaftNode leader, String id, long sequenceNr) {
        EntryWriter.Done done = leader.replica(G1)
                .write(JournalMachineTest.write(id, new UUID(0, 1), sequenceNr, "e".repeat(1 << 20)))
                .orTimeout(20, TimeUnit.SECONDS)
                .exceptionally(e -> new EntryWriter.Done(JournalResult.MALFORMED, -1))
                .join();
        return done.outcome().verdict() == JournalResult.Verdict.MALFORMED ? sequenceNr : sequenceNr + 1;
    }

    private Path log(String node) {
        return cluster.log(node, G1).resolve("current");
    }

    private Path openSegment(String node) throws IOException {
        return Disk.files(log(node)).stream()
                .filter(file -> file.getFileName().toString().startsWith("log_inprogress_"))
                .findFirst()
                .orElseThrow();
    }
}

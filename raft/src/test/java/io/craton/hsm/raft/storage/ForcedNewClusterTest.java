package io.craton.hsm.raft.storage;

import static io.craton.hsm.raft.replica.TestCluster.G1;
import static io.craton.hsm.raft.replica.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.RaftMember;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.RaftSettings;
import io.craton.hsm.raft.RaftStartException;
import io.craton.hsm.raft.membership.MembershipChange;
import io.craton.hsm.raft.replica.RaftNode;
import io.craton.hsm.raft.replica.TestCluster;
import io.craton.hsm.raft.replica.TestWriter;
import io.craton.hsm.raft.storage.ForcedNewCluster.Position;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Creating a new cluster from a surviving node or a backup. */
@Tag("full")
class ForcedNewClusterTest {
    private static final Duration SNAPSHOT = Duration.ofSeconds(20);

    @TempDir
    private Path directory;

    private final TestCluster cluster = TestCluster.shared();
    private final TestWriter writer = new TestWriter(cluster);

    /** New ports, because the old nodes keep running. */
    private final List<RaftPeer> peers = cluster.settings("n1").peers().stream()
            .map(peer -> new RaftPeer(
                    peer.name(), peer.host(), TestCluster.freePorts(1).getFirst(), TestCluster.ACTOR_PORT))
            .toList();

    private Optional<RaftNode> alone = Optional.empty();

    @AfterEach
    void stop() {
        alone.ifPresent(RaftNode::close);
    }

    @Test
    void theLastNodeContinuesWithAllItHadInItsLog() throws IOException {
        writer.write(30);
        cluster.takeSnapshots(G1);
        writer.write(20);
        String survivor = cluster.follower(G1).name();
        await().atMost(PATIENCE).until(() -> writer.isHeld(cluster.node(survivor)));
        long index = cluster.node(survivor).status(G1).appliedIndex();
        cluster.stop(survivor);
        Path journal = cluster.directory(survivor).resolve("journal").resolve("g1");
        String before = applied(journal);

        RaftSettings next = renamed(survivor, "test-2", directory.resolve("next"));
        List<Position> positions = ForcedNewCluster.fromReplica(cluster.directory(survivor), next);
        assertThat(positions).extracting(Position::group).containsExactly(GroupId.META, G1);
        assertThat(positions.getLast().index()).isGreaterThanOrEqualTo(index);
        assertThat(applied(journal)).isEqualTo(before);

        RaftNode node = leadsAlone(next);
        assertThat(node.members(G1)).extracting(RaftMember::name).containsExactly(survivor);
        writer.assertHeld(node);
        writer.goOnAt(node);
        writer.write(5);
        node.close();
        // The source is still a working node of the old cluster.
        RaftNode old = cluster.start(survivor);
        assertThat(writer.heldBy(old)).isEqualTo(50);
        assertThat(old.epoch(G1)).isZero();
    }

    @Test
    void othersJoinTheNewClusterEmpty() {
        writer.write(30);
        await().atMost(PATIENCE).until(() -> writer.isHeld(cluster.node("n1")));
        cluster.stop("n1");
        RaftSettings next = renamed("n1", "test-2", directory.resolve("next"));
        ForcedNewCluster.fromReplica(cluster.directory("n1"), next);
        RaftNode node = leadsAlone(next);

        try (RaftNode second = RaftNode.start(renamed("n2", "test-2", directory.resolve("next-n2")))) {
            RaftPeer peer = next.peers().stream()
                    .filter(each -> each.name().equals("n2"))
                    .findFirst()
                    .orElseThrow();
            node.change(G1, new MembershipChange.AddLearner(peer), PATIENCE)
                    .toCompletableFuture()
                    .join();
            await().atMost(PATIENCE).until(() -> writer.isHeld(second));
            assertThat(second.epoch(G1)).isOne();
        }
    }

    @Test
    void aBackupBecomesACluster() throws IOException {
        writer.write(30);
        Path backup = newBackup();
        List<Position> copied = cluster.leader(G1).copySnapshots(backup, SNAPSHOT);
        writer.write(10);

        RaftSettings next = renamed("n3", "restored", directory.resolve("next"));
        assertThat(ForcedNewCluster.fromSnapshots(backup, next)).isEqualTo(copied);
        RaftNode node = leadsAlone(next);
        assertThat(writer.heldBy(node)).isEqualTo(30);
        assertThat(node.epoch(G1)).isOne();
        TestWriter other = new TestWriter(cluster);
        other.goOnAt(node);
        other.write(5);
    }

    @Test
    void aChangedBackupIsRefused() throws IOException {
        writer.write(30);
        Path backup = newBackup();
        cluster.leader(G1).copySnapshots(backup, SNAPSHOT);
        Path table = Disk.files(Disk.entries(backup.resolve("g1")).getFirst()).stream()
                .filter(file -> file.toString().endsWith(".sst"))
                .findFirst()
                .orElseThrow();
        byte[] bytes = Files.readAllBytes(table);
        bytes[bytes.length / 2] ^= 1;
        Files.delete(table); // it is a hard link to the node's file
        Files.write(table, bytes);

        assertThatThrownBy(() ->
                        ForcedNewCluster.fromSnapshots(backup, renamed("n1", "restored", directory.resolve("next"))))
                .isInstanceOf(RaftStartException.class)
                .hasMessageContaining(table.getFileName() + " is damaged");
    }

    @Test
    void theOldNameIsRefused() {
        cluster.stop("n1");
        assertThatThrownBy(() -> ForcedNewCluster.fromReplica(
                        cluster.directory("n1"), renamed("n1", "test", directory.resolve("next"))))
                .isInstanceOf(RaftStartException.class)
                .hasMessageContaining("needs a name other than \"test\"");
        assertThat(directory.resolve("next")).doesNotExist();
    }

    /** On the file system of the nodes, as {@link RaftNode#copySnapshots} requires. */
    private Path newBackup() {
        return cluster.directory("n1").resolveSibling("backup-" + UUID.randomUUID());
    }

    private RaftNode leadsAlone(RaftSettings settings) {
        RaftNode node = RaftNode.start(settings);
        alone = Optional.of(node);
        await().atMost(PATIENCE)
                .until(() -> node.groups().stream().allMatch(group -> TestCluster.isReady(node, group)));
        return node;
    }

    /** The applied mark of a closed replica of g1. */
    private static String applied(Path journal) throws IOException {
        try (JournalStore store = JournalStore.open(journal, AppliedPosition.owner("test", G1), Disk.REAL)) {
            AppliedPosition mark = store.applied();
            return mark.term() + " " + mark.index() + " " + HexFormat.of().formatHex(mark.digest());
        }
    }

    private RaftSettings renamed(String node, String name, Path data) {
        RaftSettings old = cluster.settings(node);
        return new RaftSettings(
                name,
                node,
                peers,
                old.tokenGroups(),
                data,
                old.tls(),
                old.electionTimeoutMin(),
                old.electionTimeoutMax(),
                old.snapshotThreshold());
    }
}

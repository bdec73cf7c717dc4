package io.craton.hsm.raft.replica;

import static io.craton.hsm.raft.replica.TestCluster.G1;
import static io.craton.hsm.raft.replica.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.raft.GroupStatus;
import io.craton.hsm.raft.storage.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A replica that receives an incomplete snapshot reports only the entries it has, and catches up once it gets a
 * complete one.
 */
@Tag("full")
class FailedInstallTest {
    /** Each heartbeat of the leader tries to send a snapshot, and each second there is a new entry. */
    private static final Duration A_WHILE = Duration.ofSeconds(2);

    private static final Duration MOMENT = Duration.ofMillis(500);

    private final TestCluster cluster = TestCluster.shared();
    private final TestWriter writer = new TestWriter(cluster);
    private List<Path> checkpoints = List.of();

    @Test
    void aReturningReplicaDoesNotReportASnapshotItFailedToInstall() throws IOException {
        writer.write(30);
        String victim = cluster.follower(G1).name();
        cluster.stop(victim);
        long had = cluster.leader(G1).status(G1).committedIndex();
        writer.write(45);
        cluster.cutLogs(G1);

        Map<Path, Path> aside = takeApart();
        RaftNode back = cluster.start(victim);
        await().atMost(PATIENCE).until(() -> back.status(G1).leader().isPresent());
        await().during(A_WHILE).atMost(PATIENCE).untilAsserted(() -> {
            assertThat(back.status(G1).appliedIndex()).isLessThanOrEqualTo(had);
            assertThat(back.status(G1).role()).isNotEqualTo(GroupStatus.Role.LEADER);
        });
        assertThat(back.status(G1).alive()).as("it is tried again").isTrue();

        putTogether(aside);
        await().atMost(PATIENCE).until(() -> writer.isHeld(back));
        cluster.awaitEqualReplicas(G1);
    }

    @Test
    void aReplicaThatLostItsDiskRecoversUntilItCouldInstall() throws IOException {
        writer.write(30);
        String victim = cluster.follower(G1).name();
        cluster.wipe(victim);
        writer.write(45);
        cluster.cutLogs(G1);

        Map<Path, Path> aside = takeApart();
        RaftNode back = cluster.start(victim);
        await().during(TestCluster.SETTLING.plus(A_WHILE)).atMost(PATIENCE).untilAsserted(() -> {
            assertThat(back.status(G1).recovering()).isTrue();
            assertThat(back.status(G1).appliedIndex()).isEqualTo(-1);
        });

        putTogether(aside);
        await().atMost(PATIENCE).until(() -> !back.status(G1).recovering());
        assertThat(writer.isHeld(back)).isTrue();
        cluster.awaitEqualReplicas(G1);
    }

    /** Moves one file out of each snapshot. Returns a map from the new path to the original path. */
    private Map<Path, Path> takeApart() throws IOException {
        // Wait for snapshots in progress, which would otherwise stay complete.
        await().during(MOMENT).atMost(PATIENCE).until(() -> {
            List<Path> before = checkpoints;
            checkpoints = checkpoints();
            return checkpoints.equals(before);
        });
        Map<Path, Path> aside = new HashMap<>();
        for (Path checkpoint : checkpoints) {
            Path file = Disk.files(checkpoint).getFirst();
            Path kept = cluster.directory("n1").resolveSibling("aside" + aside.size());
            Files.move(file, kept);
            aside.put(kept, file);
        }
        assertThat(aside).hasSizeGreaterThan(1);
        return aside;
    }

    private List<Path> checkpoints() throws IOException {
        List<Path> found = new ArrayList<>();
        for (RaftNode node : cluster.nodes()) {
            found.addAll(Disk.entries(cluster.log(node.name(), G1).resolve("sm")));
        }
        return found;
    }

    /** A newer snapshot may have replaced one meanwhile. */
    private static void putTogether(Map<Path, Path> aside) throws IOException {
        for (Map.Entry<Path, Path> file : aside.entrySet()) {
            if (Files.isDirectory(Objects.requireNonNull(file.getValue().getParent()))) {
                Files.move(file.getKey(), file.getValue());
            }
        }
    }
}

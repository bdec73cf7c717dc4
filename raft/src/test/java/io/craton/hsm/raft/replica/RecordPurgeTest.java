package io.craton.hsm.raft.replica;

import static io.craton.hsm.raft.replica.TestCluster.G1;
import static io.craton.hsm.raft.replica.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.raft.PersistenceIds;
import io.craton.hsm.raft.storage.JournalMachineTest;
import io.craton.hsm.raft.storage.JournalOp;
import io.craton.hsm.raft.storage.JournalOp.DeleteEvents;
import io.craton.hsm.raft.storage.JournalOp.DeleteSnapshots;
import io.craton.hsm.raft.storage.JournalOp.SnapshotChunk;
import io.craton.hsm.raft.storage.JournalResult;
import io.craton.hsm.raft.storage.OutdatedRecords;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Outdated records are removed from the journal, the snapshots and the log of every node. */
@Tag("full")
class RecordPurgeTest {
    private static final UUID WRITER = new UUID(1, 1);
    private static final String OUTDATED = "written before";

    private final String id = PersistenceIds.roaming(G1, UUID.randomUUID().toString());

    private static boolean isOutdated(byte[] record) {
        return text(record).startsWith(OUTDATED);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private SnapshotChunk piece(UUID upload, long sequenceNr, int number, int of, String content) {
        return new SnapshotChunk(
                id, 0, upload, sequenceNr, sequenceNr, number, of, content.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Test
    void leavesNothingOutdatedInAnyFileOfAnyNode() throws IOException {
        TestCluster cluster = TestCluster.shared();
        RaftNode leader = cluster.leader(G1);
        for (int i = 1; i <= 50; i++) {
            write(leader, JournalMachineTest.write(id, WRITER, i, OUTDATED));
        }
        write(leader, piece(new UUID(0, 1), 50, 0, 1, OUTDATED));
        cluster.awaitEqualReplicas(G1);
        Map<RaftNode, RecordPurge> purges = new LinkedHashMap<>();
        cluster.nodes().forEach(node -> purges.put(node, node.purge(G1, RecordPurgeTest::isOutdated)));
        for (RecordPurge purge : purges.values()) {
            RecordPurge.Remaining left = purge.step();
            assertThat(left.records()).isEqualTo(51);
            assertThat(left.logEntries()).isGreaterThanOrEqualTo(51);
        }

        write(leader, new DeleteEvents(id, 0, 50));
        write(leader, new DeleteSnapshots(id, 0, 0, 50, Long.MIN_VALUE, Long.MAX_VALUE));
        cluster.awaitEqualReplicas(G1);
        await().atMost(PATIENCE)
                .ignoreExceptionsInstanceOf(IOException.class) // the leader may change
                .until(() -> fillLog(purges, cluster.leader(G1)));
        for (RecordPurge purge : purges.values()) {
            await().atMost(PATIENCE).until(() -> isDone(purge.step()) || moveOn(cluster));
        }
        cluster.nodes().forEach(node -> assertThat(filesWith(OUTDATED, node)).isEmpty());
    }

    /** Writes another entry. Without one, the next snapshot would have the same index and replace no old one. */
    private static boolean moveOn(TestCluster cluster) {
        cluster.leader(G1).replica(G1).barrier().exceptionally(_ -> null).join();
        return false;
    }

    private static boolean fillLog(Map<RaftNode, RecordPurge> purges, RaftNode leader) throws IOException {
        Objects.requireNonNull(purges.get(leader)).fillLog();
        return true;
    }

    private static void write(RaftNode leader, JournalOp op) {
        JournalResult outcome = leader.replica(G1)
                .write(op)
                .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .join()
                .outcome();
        assertThat(outcome.verdict()).isEqualTo(JournalResult.Verdict.DONE);
    }

    private static boolean isDone(RecordPurge.Remaining left) {
        SortedMap<String, OutdatedRecords> journal = left.journal();
        return journal.isEmpty() && left.snapshots() == 0 && left.logEntries() == 0;
    }

    private static List<Path> filesWith(String text, RaftNode node) {
        try (Stream<Path> files = Files.walk(node.settings().dataDirectory())) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> contains(file, text))
                    .toList();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static boolean contains(Path file, String text) {
        try {
            return text(Files.readAllBytes(file)).contains(text);
        } catch (NoSuchFileException e) {
            return false; // deleted meanwhile
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}

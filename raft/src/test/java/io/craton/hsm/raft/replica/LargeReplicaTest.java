package io.craton.hsm.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.table.RecordChanges;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.PersistenceIds;
import io.craton.hsm.raft.membership.MembershipChange;
import io.craton.hsm.raft.storage.JournalOp;
import io.craton.hsm.raft.storage.RecordBatch;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Replicas that take much longer to copy than the leader takes to write another snapshot. */
@Tag("long")
@Timeout(900)
class LargeReplicaTest {
    private static final GroupId G1 = TestCluster.G1;
    private static final String ID = PersistenceIds.roaming(G1, "large");
    private static final int RECORD_BYTES = 1024;
    private static final int RECORDS_PER_SNAPSHOT = 480;
    private static final int SNAPSHOTS = 2_000;

    private long generation;

    @Test
    void fillsAWipedNodeAndANewOneWhileWritesAndSnapshotsGoOn(@TempDir Path directory) {
        try (TestCluster cluster = TestCluster.of(directory, 3).startAll()) {
            String victim = cluster.follower(G1).name();
            cluster.wipe(victim);
            while (generation < SNAPSHOTS) {
                write(cluster);
            }

            long heapBytes = usedHeapBytes();
            RaftNode back = cluster.start(victim);
            writeUntil(cluster, () -> !back.status(G1).recovering());
            assertThat(usedHeapBytes() - heapBytes)
                    .as("the heap that the transfer has left in use")
                    .isLessThan((long) SNAPSHOTS * RECORDS_PER_SNAPSHOT * RECORD_BYTES / 4);

            MembershipChange add = new MembershipChange.AddLearner(cluster.startNew("n4"));
            var added =
                    cluster.leader(G1).change(G1, add, Duration.ofMinutes(3)).toCompletableFuture();
            writeUntil(cluster, added::isDone);
            added.join();
            cluster.awaitEqualReplicas(G1);
        }
    }

    private static long usedHeapBytes() {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        return memory.getHeapMemoryUsage().getUsed();
    }

    private void writeUntil(TestCluster cluster, BooleanSupplier isDone) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(20))
                .until(() -> {
                    write(cluster);
                    if (generation % 10 == 0) {
                        cluster.leader(G1).replica(G1).takeSnapshot(TestCluster.PATIENCE);
                    }
                    return isDone.getAsBoolean();
                });
    }

    /** An attempt that fails in an election is repeated by the next call. */
    private void write(TestCluster cluster) {
        long next = generation + 1;
        RecordChanges changes = RecordChanges.of(List.of());
        for (int i = 0; i < RECORDS_PER_SNAPSHOT; i++) {
            changes.records()
                    .put(
                            Octets.wrap(ByteBuffer.allocate(12)
                                    .putLong(next)
                                    .putInt(i)
                                    .array()),
                            Optional.of(Octets.wrap(new byte[RECORD_BYTES])));
        }
        JournalOp piece = new JournalOp.SnapshotChunk(
                ID,
                0,
                new UUID(0, next),
                next,
                0,
                0,
                1,
                new byte[1],
                next,
                RecordBatch.encode(changes).getFirst());
        RaftNode leader = cluster.nodes().stream()
                .filter(node -> TestCluster.isReady(node, G1))
                .findAny()
                .orElseGet(() -> cluster.leader(G1));
        if (leader.replica(G1)
                .write(piece)
                .handle((_, failure) -> failure == null)
                .join()) {
            generation = next;
        }
    }
}

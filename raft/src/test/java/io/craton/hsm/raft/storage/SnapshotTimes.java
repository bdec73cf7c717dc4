package io.craton.hsm.raft.storage;

import io.craton.hsm.raft.PersistenceIds;
import io.craton.hsm.raft.replica.Percentiles;
import io.craton.hsm.raft.replica.TestCluster;
import io.craton.hsm.raft.replica.WriteLoad;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** Measures replica snapshots without Ratis. They run on the thread that applies entries, so they block all entries. */
public final class SnapshotTimes {
    private static final int ROUNDS = 5;

    /** Events per entry. */
    private static final int TOGETHER = 100;

    private static final String[] EVENTS = new String[TOGETHER];

    static {
        Arrays.fill(EVENTS, "x".repeat(WriteLoad.EVENT_BYTES));
    }

    private final UUID writer = UUID.randomUUID();
    private long entries;

    /**
     * Snapshot durations in milliseconds.
     *
     * @param first the first snapshot, which contains all events
     * @param later the following snapshots, each after 10% more events
     */
    public record Seen(long first, Percentiles later) {}

    public Seen run(Path directory, int events) throws IOException {
        int count = Math.max(10, events / TOGETHER);
        try (JournalStateMachine machine = new SnapshotCrashTest.Place(directory).open(Disk.REAL, ReplicaHost.NONE)) {
            long first = after(machine, count);
            long[] later = new long[ROUNDS];
            for (int round = 0; round < ROUNDS; round++) {
                later[round] = after(machine, count / 10);
            }
            return new Seen(first, new Percentiles(later));
        }
    }

    /** Applies {@code more} entries and returns the duration of the next snapshot in milliseconds. */
    private long after(JournalStateMachine machine, int more) throws IOException {
        String id = PersistenceIds.roaming(TestCluster.G1, "snapshots");
        for (int i = 0; i < more; i++) {
            long from = entries * TOGETHER + 1;
            entries++;
            SnapshotCrashTest.apply(machine, entries, JournalMachineTest.write(id, writer, from, EVENTS));
        }
        long began = System.nanoTime();
        machine.takeSnapshot();
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
    }
}

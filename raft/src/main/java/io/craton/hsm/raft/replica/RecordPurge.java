package io.craton.hsm.raft.replica;

import io.craton.hsm.raft.storage.JournalCodec;
import io.craton.hsm.raft.storage.JournalOp;
import io.craton.hsm.raft.storage.JournalStateMachine;
import io.craton.hsm.raft.storage.OutdatedLogScanner;
import io.craton.hsm.raft.storage.OutdatedRecords;
import io.craton.hsm.raft.storage.StoredRecords;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Removes outdated records, as defined by a predicate, from the disk of one replica. First the actors must replace the
 * outdated records in the journal. The deleted data then remains in the database files, the snapshots and the log. Each
 * {@link #step} does the next part of the cleanup, and the work can resume at any point after a crash. Not thread-safe.
 */
public final class RecordPurge {
    private static final long NEVER = Long.MAX_VALUE;

    private static final Duration SNAPSHOT_DEADLINE = Duration.ofMinutes(5);
    private static final Duration SLOW_SCAN = Duration.ofSeconds(1);

    /** Number of filler entries written at once: half a megabyte, which takes a few syncs. */
    private static final int FILLER_BATCH = 50;

    private final GroupReplica replica;
    private final Predicate<byte[]> outdated;
    private final OutdatedLogScanner log;

    /** The log index since which the database files contain no outdated records. */
    private long cleanSince = NEVER;

    /** The replacement count of the database that {@link #cleanSince} refers to. */
    private int replacements;

    private SortedMap<String, OutdatedRecords> scanned = new TreeMap<>();
    private long nextScanNanos = System.nanoTime();

    /** Readers that may still see outdated records, and count as a snapshot. Null while the journal has any. */
    private @Nullable Set<StoredRecords.Pinned> earlierPins;

    RecordPurge(GroupReplica replica, Predicate<byte[]> outdated) {
        this.replica = replica;
        this.outdated = outdated;
        this.log = new OutdatedLogScanner(replica.machine().logDirectory(), outdated);
    }

    /**
     * The outdated data that remains on a replica's disk.
     *
     * @param journal outdated records by persistence id
     * @param snapshots number of replica snapshots that may contain deleted records
     * @param logEntries number of entries from the start of the log to the last one with an outdated record
     */
    public record Remaining(SortedMap<String, OutdatedRecords> journal, int snapshots, long logEntries) {
        public Remaining {
            journal = Collections.unmodifiableSortedMap(journal);
        }

        public long records() {
            return journal.values().stream().mapToLong(OutdatedRecords::count).sum();
        }
    }

    /** Scans the replica, does the next part of the cleanup, and returns what the scan found. Blocks for seconds. */
    public Remaining step() throws IOException {
        JournalStateMachine machine = replica.machine();
        int replacementsBefore = machine.store().replacements();
        SortedMap<String, OutdatedRecords> journal = scan(replacementsBefore != replacements);
        if (!journal.isEmpty() || replacementsBefore != replacements) {
            cleanSince = NEVER;
            earlierPins = null;
            replacements = replacementsBefore;
        }
        long entries = log.entries();
        if (!journal.isEmpty()) {
            return new Remaining(journal, machine.snapshots(), entries);
        }
        if (cleanSince == NEVER) {
            if (earlierPins == null) {
                earlierPins = machine.store().pins();
            }
            if (!Collections.disjoint(earlierPins, machine.store().pins())) {
                return new Remaining(journal, machine.snapshots() + 1, entries);
            }
            if (!machine.hasRoomForCopy()) {
                throw new IOException(
                        "the disk has no room to rewrite a database of " + (machine.snapshotBytes() >> 20) + " MiB");
            }
            machine.store().compact();
            // A snapshot begun before now links the old files. This waits for it, so that it is counted.
            replica.takeSnapshot(SNAPSHOT_DEADLINE);
            cleanSince = machine.mark().index();
        }
        int snapshots = machine.snapshotsUpTo(cleanSince);
        if ((snapshots > 0 || entries > 0) && !replica.snapshots().retention().isSending()) {
            // A new snapshot deletes the oldest one and purges the log.
            replica.takeSnapshot(SNAPSHOT_DEADLINE);
        }
        return new Remaining(journal, snapshots, entries);
    }

    /** Reads the whole database. A large one is read at most a tenth of the time. */
    private SortedMap<String, OutdatedRecords> scan(boolean isReplaced) {
        long begin = System.nanoTime();
        if (isReplaced || begin - nextScanNanos >= 0) {
            scanned = replica.store().outdated(outdated);
            long took = System.nanoTime() - begin;
            nextScanNanos = took > SLOW_SCAN.toNanos() ? begin + 10 * took : begin;
        }
        return scanned;
    }

    /**
     * Fills the log with no-op entries, so that the next snapshot of each replica purges all current entries. This is
     * necessary because Ratis purges only whole segments and keeps the latest entries. This node must be the leader.
     * The entries are written in small batches, so that other writes are not delayed.
     */
    public void fillLog() throws IOException {
        byte[] nothing = JournalCodec.encode(new JournalOp.Barrier(JournalOp.ANY_TERM));
        // Half of them are enough to fill the current segment.
        long entries = 2 * RatisConfiguration.PRESERVED_ENTRIES;
        long bytes = 2 * RatisConfiguration.SEGMENT_BYTES / entries;
        byte[] entry = JournalCodec.entry(Collections.nCopies((int) (bytes / nothing.length) + 1, nothing));
        for (long written = 0; written < entries; written += FILLER_BATCH) {
            await(CompletableFuture.allOf(Stream.generate(() -> replica.submit(entry))
                    .limit(FILLER_BATCH)
                    .toArray(CompletableFuture[]::new)));
        }
    }

    private static void await(CompletableFuture<?> entry) throws IOException {
        try {
            entry.get(EntryWriter.ENTRY_DEADLINE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("cannot write filler entries to the Raft log", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}

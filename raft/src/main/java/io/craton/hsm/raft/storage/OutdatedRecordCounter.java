package io.craton.hsm.raft.storage;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;

/** Counts the outdated records of a database. It visits them in key order: snapshot pieces, events, snapshots. */
final class OutdatedRecordCounter implements JournalStore.RecordVisitor {
    private final Predicate<byte[]> outdated;

    /** Uploads with an outdated first piece whose snapshot has not been visited yet, mapped to their persistence id. */
    private final Map<UUID, String> uploads = new HashMap<>();

    private final SortedMap<String, Count> counts = new TreeMap<>();

    /** Ids whose latest snapshot is up to date, mapped to its sequence number. */
    private final Map<String, Long> hiding = new HashMap<>();

    /** @param last the highest sequence number among the records */
    private record Count(long records, long last) {
        Count and(Count other) {
            return new Count(records + other.records, Math.max(last, other.last));
        }
    }

    OutdatedRecordCounter(Predicate<byte[]> outdated) {
        this.outdated = outdated;
    }

    @Override
    public void firstPiece(String id, UUID upload, byte[] piece) {
        if (outdated.test(piece)) {
            uploads.put(upload, id);
        }
    }

    @Override
    public void event(String id, long sequenceNr, byte[] event) {
        if (outdated.test(event)) {
            count(id, sequenceNr);
        }
    }

    @Override
    public void snapshot(String id, SnapshotRecord snapshot) {
        if (uploads.remove(snapshot.upload()) == null) {
            hiding.put(id, snapshot.sequenceNr());
        } else {
            hiding.remove(id);
            count(id, snapshot.sequenceNr());
        }
    }

    @Override
    public void pending(String id, byte[] batch) {
        if (RecordBatch.writes(batch, outdated)) {
            count(id, Long.MAX_VALUE);
        }
    }

    /** No snapshot supersedes a record. Its actor must write it again. */
    @Override
    public void record(String id, byte[] value) {
        if (outdated.test(value)) {
            count(id, Long.MAX_VALUE);
        }
    }

    private void count(String id, long sequenceNr) {
        counts.merge(id, new Count(1, sequenceNr), Count::and);
    }

    SortedMap<String, OutdatedRecords> result() {
        // An unfinished upload is deleted by the next upload for its id.
        Set<String> unfinished = new HashSet<>(uploads.values());
        unfinished.forEach(id -> count(id, Long.MAX_VALUE));
        SortedMap<String, OutdatedRecords> result = new TreeMap<>();
        counts.forEach((id, found) -> {
            long hidden = hiding.getOrDefault(id, 0L);
            result.put(id, new OutdatedRecords(found.records(), found.last() <= hidden ? hidden : 0));
        });
        return result;
    }
}

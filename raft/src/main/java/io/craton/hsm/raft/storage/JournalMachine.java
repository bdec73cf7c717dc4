package io.craton.hsm.raft.storage;

import io.craton.hsm.raft.PersistenceIds;
import io.craton.hsm.raft.storage.JournalOp.Barrier;
import io.craton.hsm.raft.storage.JournalOp.DeleteEvents;
import io.craton.hsm.raft.storage.JournalOp.DeleteSnapshots;
import io.craton.hsm.raft.storage.JournalOp.Forget;
import io.craton.hsm.raft.storage.JournalOp.SnapshotChunk;
import io.craton.hsm.raft.storage.JournalOp.Write;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.SortedMap;
import java.util.UUID;
import java.util.function.Consumer;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * The deterministic state machine of the journal: the same operations in the same order produce the same bytes on every
 * replica. It uses no clock, randomness, threads or I/O, and collects its changes in {@link Mutations}.
 *
 * <p>The fence works as follows. A write is atomic, and is accepted only if its first sequence number is the next one
 * of its persistence id, so only one of two live copies of an actor can write. A retry of a stored write by the same
 * writer is acknowledged again. An operation that is bound to a term is rejected in an entry of any other term.
 * Operations on resident ids must be bound to a term, so a former leader cannot write through a later entry.
 */
final class JournalMachine {
    /** Maximum number of events that one operation deletes individually. More are deleted as a range. */
    static final long MAX_SINGLE_DELETES = 1024;

    /**
     * Number of log entries for which a forgotten id is remembered. At the highest measured rate, about 500 entries per
     * second, this is ten times the retry period of a write.
     */
    static final long REMEMBERED_ENTRIES = 50_000;

    /** A sweep reads as much as a write, so only one entry in this many has one. */
    static final long SWEEP_ENTRIES = 64;

    private JournalMachine() {}

    /** Applies one operation of the log entry {@code at}. */
    static JournalResult apply(TermIndex at, JournalOp op, Mutations state) {
        if (op.term() != JournalOp.ANY_TERM && op.term() != at.getTerm()) {
            return JournalResult.STALE_TERM;
        }
        if (op.term() == JournalOp.ANY_TERM
                && op.persistenceId().filter(PersistenceIds::isResident).isPresent()) {
            return JournalResult.STALE_TERM;
        }
        return switch (op) {
            case Write w -> write(w, state);
            case DeleteEvents d -> deleteEvents(d, state);
            case SnapshotChunk c -> snapshotChunk(c, state);
            case DeleteSnapshots d -> deleteSnapshots(d, state);
            case Barrier _ -> JournalResult.done(0);
            case Forget f -> forget(f, at.getIndex(), state);
        };
    }

    private static JournalResult write(Write write, Mutations state) {
        byte[] headKey = Keys.head(write.id());
        JournalHead head = JournalHead.decode(state.get(headKey));
        if (head.accepted(write)) {
            return new JournalResult(JournalResult.Verdict.REPEATED, head.last());
        }
        if (head.forgotten() || write.from() != head.last() + 1) {
            return new JournalResult(JournalResult.Verdict.STALE_SEQUENCE, head.last());
        }
        for (int i = 0; i < write.events().size(); i++) {
            long sequenceNr = write.from() + i;
            write.events().get(i).ifPresent(event -> state.put(Keys.event(write.id(), sequenceNr), event));
        }
        state.put(headKey, head.after(write).encode());
        return JournalResult.done(write.to());
    }

    private static JournalResult deleteEvents(DeleteEvents delete, Mutations state) {
        byte[] headKey = Keys.head(delete.id());
        JournalHead head = JournalHead.decode(state.get(headKey));
        long upTo = Math.min(delete.upTo(), head.last());
        if (upTo > head.deletedTo()) {
            deleteEvents(delete.id(), head.deletedTo() + 1, upTo, state);
            state.put(headKey, head.deletedTo(upTo).encode());
        }
        return JournalResult.done(head.last());
    }

    /**
     * Small numbers of events are deleted individually, because a range deletion slows down all searches until it is
     * compacted.
     */
    private static void deleteEvents(String id, long from, long to, Mutations state) {
        if (to - from >= MAX_SINGLE_DELETES) {
            state.deleteRange(Keys.event(id, from), Keys.event(id, to + 1));
            return;
        }
        for (long sequenceNr = from; sequenceNr <= to; sequenceNr++) {
            state.delete(Keys.event(id, sequenceNr));
        }
    }

    private static JournalResult forget(Forget forget, long index, Mutations state) {
        String id = forget.id();
        byte[] headKey = Keys.head(id);
        JournalHead head = JournalHead.decode(state.get(headKey));
        if (head.forgotten()) {
            return new JournalResult(JournalResult.Verdict.REPEATED, head.last());
        }
        deleteEvents(id, head.deletedTo() + 1, head.last(), state);
        deleteMatching(DeleteSnapshots.all(id), state);
        deleteUpload(id, state);
        if (state.generation(id) > 0) {
            state.delete(Keys.generation(id));
            state.deleteRange(Keys.records(id), Keys.endOf(Keys.records(id)));
        }
        if (!head.equals(JournalHead.EMPTY)) {
            state.put(headKey, head.deletedTo(JournalHead.FORGOTTEN).encode());
            state.put(Keys.forgotten(index, id), new byte[0]);
        }
        return JournalResult.done(head.last());
    }

    /** Deletes the heads of ids that were forgotten long enough before {@code index} that no retry can still arrive. */
    static void sweep(long index, Mutations state) {
        if (index % SWEEP_ENTRIES != 0) {
            return;
        }
        byte[] stored = state.get(Keys.SWEPT);
        long from = stored == null ? 0 : ByteBuffer.wrap(stored).getLong();
        long to = index - REMEMBERED_ENTRIES;
        if (to <= from) {
            return;
        }
        SortedMap<byte[], byte[]> due = state.range(Keys.forgottenFrom(from), Keys.forgottenFrom(to));
        if (due.isEmpty()) {
            return;
        }
        for (byte[] key : due.keySet()) {
            state.delete(Keys.head(Keys.forgottenId(key)));
            state.delete(key);
        }
        // The next sweep starts here, so that it does not scan deleted keys.
        state.put(Keys.SWEPT, ByteBuffer.allocate(8).putLong(to).array());
    }

    private static JournalResult snapshotChunk(SnapshotChunk chunk, Mutations state) {
        if (isVisible(chunk, state)) {
            return new JournalResult(JournalResult.Verdict.REPEATED, chunk.sequenceNr());
        }
        if (JournalHead.decode(state.get(Keys.head(chunk.id()))).forgotten()) {
            return new JournalResult(JournalResult.Verdict.STALE_SEQUENCE, 0);
        }
        if (chunk.generation() > 0 && chunk.generation() != state.generation(chunk.id()) + 1) {
            return new JournalResult(JournalResult.Verdict.STALE_SEQUENCE, 0);
        }
        byte[] uploadKey = Keys.upload(chunk.id());
        byte[] stored = state.get(uploadKey);
        SnapshotRecord upload = stored == null ? null : SnapshotRecord.decode(stored);
        if (upload == null || !upload.isOf(chunk)) {
            if (chunk.index() != 0) {
                return JournalResult.MALFORMED;
            }
            deleteUpload(chunk.id(), state);
            upload = SnapshotRecord.begin(chunk);
        }
        if (chunk.index() < upload.present()) {
            return new JournalResult(JournalResult.Verdict.REPEATED, chunk.sequenceNr());
        }
        if (chunk.index() > upload.present()) {
            return JournalResult.MALFORMED;
        }
        state.put(Keys.chunk(chunk.id(), chunk.upload(), chunk.index()), chunk.bytes());
        upload = upload.withNext();
        if (upload.complete()) {
            if (chunk.generation() > 0) {
                publishRecords(chunk, state);
            }
            publish(chunk.id(), upload, state);
        } else {
            state.put(uploadKey, upload.encode());
            if (chunk.records().length > 0) {
                state.put(Keys.pending(chunk.id(), chunk.index()), chunk.records());
            }
        }
        return JournalResult.done(chunk.sequenceNr());
    }

    private static boolean isVisible(SnapshotChunk chunk, Mutations state) {
        byte[] stored = state.get(Keys.snapshot(chunk.id(), chunk.sequenceNr(), chunk.timestamp()));
        return stored != null && SnapshotRecord.decode(stored).isOf(chunk);
    }

    /** Earlier snapshots do not fit the new records, so they are deleted, and the events that only they needed. */
    private static void publishRecords(SnapshotChunk last, Mutations state) {
        String id = last.id();
        takePending(id, last.index(), state, batch -> RecordBatch.apply(id, batch, state));
        RecordBatch.apply(id, last.records(), state);
        state.put(
                Keys.generation(id),
                ByteBuffer.allocate(8).putLong(last.generation()).array());
        deleteMatching(DeleteSnapshots.all(id), state);
        var _ = deleteEvents(new DeleteEvents(id, last.term(), last.sequenceNr()), state);
    }

    private static void takePending(String id, int pieces, Mutations state, Consumer<byte[]> taker) {
        for (int index = 0; index < pieces; index++) {
            byte[] batch = state.get(Keys.pending(id, index));
            if (batch != null) {
                state.delete(Keys.pending(id, index));
                taker.accept(batch);
            }
        }
    }

    /** Makes an upload visible in place of any earlier snapshot at the same sequence number. */
    private static void publish(String id, SnapshotRecord upload, Mutations state) {
        deleteMatching(
                new DeleteSnapshots(
                        id,
                        JournalOp.ANY_TERM,
                        upload.sequenceNr(),
                        upload.sequenceNr(),
                        Long.MIN_VALUE,
                        Long.MAX_VALUE),
                state);
        state.delete(Keys.upload(id));
        state.put(Keys.snapshot(id, upload.sequenceNr(), upload.timestamp()), upload.encode());
    }

    /**
     * The snapshot of an id with records is its only one, and stays. Pekko asks to delete every snapshot that it saw
     * fail, including one that timed out and was then applied.
     */
    private static JournalResult deleteSnapshots(DeleteSnapshots delete, Mutations state) {
        if (state.generation(delete.id()) == 0) {
            deleteMatching(delete, state);
        }
        return JournalResult.done(0);
    }

    private static void deleteMatching(DeleteSnapshots delete, Mutations state) {
        for (Map.Entry<byte[], byte[]> entry :
                state.scan(Keys.snapshots(delete.id())).entrySet()) {
            SnapshotRecord found = SnapshotRecord.decode(entry.getValue());
            if (delete.covers(found.sequenceNr(), found.timestamp())) {
                state.delete(entry.getKey());
                deleteChunks(delete.id(), found.upload(), found.count(), state);
            }
        }
    }

    private static void deleteUpload(String id, Mutations state) {
        byte[] stored = state.get(Keys.upload(id));
        if (stored != null) {
            SnapshotRecord upload = SnapshotRecord.decode(stored);
            deleteChunks(id, upload.upload(), upload.present(), state);
            takePending(id, upload.present(), state, _ -> {});
            state.delete(Keys.upload(id));
        }
    }

    private static void deleteChunks(String id, UUID upload, int count, Mutations state) {
        for (int index = 0; index < count; index++) {
            state.delete(Keys.chunk(id, upload, index));
        }
    }
}

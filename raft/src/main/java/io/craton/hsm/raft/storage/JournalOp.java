package io.craton.hsm.raft.storage;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * One change of the replicated journal. A Raft log entry contains several. An operation owns the byte arrays passed to
 * it.
 */
public sealed interface JournalOp {
    /** The term of an operation that is not bound to one. Raft terms start at 1. */
    long ANY_TERM = 0;

    /**
     * The term in which the issuer was a ready leader. The operation is rejected in an entry of any other term. {@link
     * #ANY_TERM} disables this check and is not allowed for resident ids.
     */
    long term();

    /** The same operation, bound to {@code term}. */
    JournalOp inTerm(long term);

    /** The persistence id that the operation changes; empty for a barrier. */
    Optional<String> persistenceId();

    /**
     * Atomically appends events {@code from}, {@code from + 1}, …. An empty element is a hole left by a rejected event:
     * it uses a sequence number and stores nothing.
     */
    record Write(String id, long term, UUID writer, long from, List<Optional<byte[]>> events) implements JournalOp {
        public Write {
            Objects.requireNonNull(writer, "writer");
            if (from < 1 || events.isEmpty()) {
                throw new IllegalArgumentException("a write needs events and a sequence number of 1 or more");
            }
            events = List.copyOf(events);
        }

        long to() {
            return from + events.size() - 1;
        }

        @Override
        public JournalOp inTerm(long newTerm) {
            return new Write(id, newTerm, writer, from, events);
        }

        @Override
        public Optional<String> persistenceId() {
            return Optional.of(id);
        }
    }

    /** Deletes events up to and including {@code upTo}. The highest sequence number does not change. */
    record DeleteEvents(String id, long term, long upTo) implements JournalOp {
        @Override
        public JournalOp inTerm(long newTerm) {
            return new DeleteEvents(id, newTerm, upTo);
        }

        @Override
        public Optional<String> persistenceId() {
            return Optional.of(id);
        }
    }

    /**
     * One piece of a snapshot. The pieces of an upload arrive in order, and the last one makes the snapshot visible. A
     * new upload for the same id discards an unfinished one.
     *
     * @param generation of a {@code RecordSnapshot}; 0 for any other snapshot
     * @param records a {@link RecordBatch}, which takes effect with the last piece
     */
    record SnapshotChunk(
            String id,
            long term,
            UUID upload,
            long sequenceNr,
            long timestamp,
            int index,
            int count,
            byte[] bytes,
            long generation,
            byte[] records)
            implements JournalOp {
        /** Maximum number of pieces in one snapshot. */
        public static final int MAX_COUNT = 4096;

        public SnapshotChunk {
            if (count < 1 || count > MAX_COUNT || index < 0 || index >= count || sequenceNr < 0) {
                throw new IllegalArgumentException("snapshot piece " + index + " of " + count + " at " + sequenceNr);
            }
            if (generation < 0 || (generation == 0 && records.length > 0)) {
                throw new IllegalArgumentException("records of generation " + generation);
            }
        }

        /** A piece of a snapshot without records. */
        public SnapshotChunk(
                String id,
                long term,
                UUID upload,
                long sequenceNr,
                long timestamp,
                int index,
                int count,
                byte[] bytes) {
            this(id, term, upload, sequenceNr, timestamp, index, count, bytes, 0, new byte[0]);
        }

        @Override
        public JournalOp inTerm(long newTerm) {
            return new SnapshotChunk(
                    id, newTerm, upload, sequenceNr, timestamp, index, count, bytes, generation, records);
        }

        @Override
        public Optional<String> persistenceId() {
            return Optional.of(id);
        }
    }

    /** Deletes the snapshots whose sequence number and time lie in both closed ranges. */
    record DeleteSnapshots(
            String id, long term, long minSequenceNr, long maxSequenceNr, long minTimestamp, long maxTimestamp)
            implements JournalOp {
        static DeleteSnapshots all(String id) {
            return new DeleteSnapshots(id, ANY_TERM, 0, Long.MAX_VALUE, Long.MIN_VALUE, Long.MAX_VALUE);
        }

        boolean covers(long sequenceNr, long timestamp) {
            return sequenceNr >= minSequenceNr
                    && sequenceNr <= maxSequenceNr
                    && timestamp >= minTimestamp
                    && timestamp <= maxTimestamp;
        }

        @Override
        public JournalOp inTerm(long newTerm) {
            return new DeleteSnapshots(id, newTerm, minSequenceNr, maxSequenceNr, minTimestamp, maxTimestamp);
        }

        @Override
        public Optional<String> persistenceId() {
            return Optional.of(id);
        }
    }

    /**
     * Deletes the events and snapshots of an id whose actor has ended permanently. The id rejects all writes until no
     * write can still be in flight; then its head is deleted too.
     */
    record Forget(String id, long term) implements JournalOp {
        @Override
        public JournalOp inTerm(long newTerm) {
            return new Forget(id, newTerm);
        }

        @Override
        public Optional<String> persistenceId() {
            return Optional.of(id);
        }
    }

    /** Changes nothing. Committing it proves leadership, orders a read, and advances the log of an idle group. */
    record Barrier(long term) implements JournalOp {
        @Override
        public JournalOp inTerm(long newTerm) {
            return new Barrier(newTerm);
        }

        @Override
        public Optional<String> persistenceId() {
            return Optional.empty();
        }
    }
}

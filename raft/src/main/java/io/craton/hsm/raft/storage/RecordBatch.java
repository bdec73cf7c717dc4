package io.craton.hsm.raft.storage;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.table.RecordChanges;
import io.craton.hsm.core.table.Table;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The changes to records in one piece of a snapshot. In the log, it is a sequence of kind(1), key and value, each of
 * the last two a block.
 */
public final class RecordBatch {
    static final int MAX_KEY_BYTES = 512;

    /** A batch ends with the change that brings it to this size. */
    static final int FULL_BYTES = 512 << 10;

    /** The ordinal is the stored value. */
    enum Kind {
        PUT,
        DELETE,
        /** Deletes a table. The key is its id. */
        CLEAR
    }

    record Change(Kind kind, byte[] key, byte[] value) {
        Change {
            if (key.length == 0 || key.length > MAX_KEY_BYTES) {
                throw new IllegalArgumentException("a record key of " + key.length + " bytes");
            }
        }

        byte[] encode() {
            ByteBuffer out = ByteBuffer.allocate(9 + key.length + value.length).put((byte) kind.ordinal());
            return Bytes.putBlock(Bytes.putBlock(out, key), value).array();
        }
    }

    private RecordBatch() {}

    /** The batches that make these changes when they are applied in order. */
    public static List<byte[]> encode(RecordChanges changes) {
        List<Change> all = new ArrayList<>();
        changes.cleared()
                .forEach(table ->
                        all.add(new Change(Kind.CLEAR, Table.start(table).toByteArray(), new byte[0])));
        changes.records()
                .forEach((key, value) -> all.add(new Change(
                        value.isPresent() ? Kind.PUT : Kind.DELETE,
                        key.toByteArray(),
                        value.orElse(Octets.EMPTY).toByteArray())));
        List<byte[]> batches = new ArrayList<>();
        ByteArrayOutputStream batch = new ByteArrayOutputStream();
        for (Change change : all) {
            if (batch.size() >= FULL_BYTES) {
                batches.add(batch.toByteArray());
                batch.reset();
            }
            batch.writeBytes(change.encode());
        }
        batches.add(batch.toByteArray());
        return batches;
    }

    static void requireWellFormed(byte[] batch) {
        decode(batch);
    }

    /** Fails as {@link Bytes} does if the batch is malformed. */
    static List<Change> decode(byte[] batch) {
        List<Change> changes = new ArrayList<>();
        Kind[] kinds = Kind.values();
        for (ByteBuffer in = ByteBuffer.wrap(batch); in.hasRemaining(); ) {
            int kind = Byte.toUnsignedInt(in.get());
            if (kind >= kinds.length) {
                throw new IllegalArgumentException("record change " + kind);
            }
            changes.add(new Change(kinds[kind], Bytes.getBlock(in), Bytes.getBlock(in)));
        }
        return changes;
    }

    static void apply(String id, byte[] batch, Mutations state) {
        for (Change change : decode(batch)) {
            byte[] key = Keys.record(id, change.key());
            switch (change.kind()) {
                case PUT -> state.put(key, change.value());
                case DELETE -> state.delete(key);
                case CLEAR -> state.deleteRange(key, Keys.endOf(key));
            }
        }
    }

    /** Whether the batch writes a value that matches. */
    static boolean writes(byte[] batch, Predicate<byte[]> matches) {
        return decode(batch).stream().anyMatch(change -> change.kind() == Kind.PUT && matches.test(change.value()));
    }
}

package io.craton.hsm.raft.storage;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * The keys of a replica's database. The first byte is the kind, followed by the length-prefixed persistence id. All
 * records of one id and kind therefore form a contiguous range, ordered by sequence number.
 */
final class Keys {
    private static final byte EVENT = 'e';
    private static final byte HEAD = 'h';
    private static final byte SNAPSHOT = 's';
    private static final byte CHUNK = 'c';
    private static final byte UPLOAD = 'u';
    private static final byte FORGOTTEN = 'x';
    private static final byte GENERATION = 'g';
    private static final byte PENDING = 'p';

    /** After all other kinds, so that the files with the bulk of the data overlap as few others as possible. */
    private static final byte RECORD = 'z';

    /** Term, index and digest of the last entry in the database. */
    static final byte[] APPLIED = {'a'};

    /** The group and cluster the database belongs to. */
    static final byte[] OWNER = {'o'};

    /** The lowest log index whose forgotten ids are still remembered. */
    static final byte[] SWEPT = {'w'};

    /** How often the group was restored or recovered; absent if never. */
    static final byte[] EPOCH = {'r'};

    private Keys() {}

    static byte[] head(String id) {
        return prefix(HEAD, id, 0).array();
    }

    /** The prefix of the heads of all ids. */
    static byte[] heads() {
        return new byte[] {HEAD};
    }

    /** The id in a key created by {@link #head}. */
    static String headId(byte[] key) {
        return new String(key, 3, key.length - 3, StandardCharsets.UTF_8);
    }

    static byte[] events(String id) {
        return prefix(EVENT, id, 0).array();
    }

    static byte[] event(String id, long sequenceNr) {
        return prefix(EVENT, id, 8).putLong(sequenceNr).array();
    }

    static byte[] snapshots(String id) {
        return prefix(SNAPSHOT, id, 0).array();
    }

    static byte[] snapshot(String id, long sequenceNr, long timestamp) {
        return prefix(SNAPSHOT, id, 16).putLong(sequenceNr).putLong(timestamp).array();
    }

    static byte[] chunk(String id, UUID upload, int index) {
        return Bytes.putUuid(prefix(CHUNK, id, 20), upload).putInt(index).array();
    }

    /** The changes to records in a piece of an unfinished upload. */
    static byte[] pending(String id, int index) {
        return prefix(PENDING, id, 4).putInt(index).array();
    }

    static byte[] generation(String id) {
        return prefix(GENERATION, id, 0).array();
    }

    static byte[] records(String id) {
        return prefix(RECORD, id, 0).array();
    }

    static byte[] record(String id, byte[] key) {
        return prefix(RECORD, id, key.length).put(key).array();
    }

    /** The lowest key after all that begin with {@code prefix}. */
    static byte[] endOf(byte[] prefix) {
        int length = prefix.length;
        while (prefix[length - 1] == (byte) 0xff) {
            length--;
        }
        byte[] end = Arrays.copyOf(prefix, length);
        end[length - 1]++;
        return end;
    }

    static byte[] upload(String id) {
        return prefix(UPLOAD, id, 0).array();
    }

    /** The lower bound of the keys of ids forgotten at or after {@code index}. */
    static byte[] forgottenFrom(long index) {
        return ByteBuffer.allocate(9).put(FORGOTTEN).putLong(index).array();
    }

    /** An id that was forgotten by the log entry at {@code index}. */
    static byte[] forgotten(long index, String id) {
        byte[] bytes = id.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(9 + bytes.length)
                .put(FORGOTTEN)
                .putLong(index)
                .put(bytes)
                .array();
    }

    /** The id in a key created by {@link #forgotten}. */
    static String forgottenId(byte[] key) {
        return new String(key, 9, key.length - 9, StandardCharsets.UTF_8);
    }

    /** Sequence number in an event key, or in a snapshot key. */
    static long sequenceNr(byte[] key, int prefixLength) {
        return ByteBuffer.wrap(key).getLong(prefixLength);
    }

    /** Passes what the visitor has a method for. Skips all other keys. */
    static void visit(byte[] key, Supplier<byte[]> value, JournalStore.RecordVisitor visitor) {
        if (key[0] != CHUNK && key[0] != EVENT && key[0] != SNAPSHOT && key[0] != RECORD && key[0] != PENDING) {
            return;
        }
        ByteBuffer in = ByteBuffer.wrap(key, 1, key.length - 1);
        byte[] bytes = new byte[in.getShort()];
        in.get(bytes);
        String id = new String(bytes, StandardCharsets.UTF_8);
        if (key[0] == EVENT) {
            visitor.event(id, in.getLong(), value.get());
        } else if (key[0] == RECORD) {
            visitor.record(id, value.get());
        } else if (key[0] == PENDING) {
            visitor.pending(id, value.get());
        } else if (key[0] == SNAPSHOT) {
            visitor.snapshot(id, SnapshotRecord.decode(value.get()));
        } else {
            UUID upload = Bytes.getUuid(in);
            if (in.getInt() == 0) {
                visitor.firstPiece(id, upload, value.get());
            }
        }
    }

    private static ByteBuffer prefix(byte kind, String id, int more) {
        byte[] bytes = id.getBytes(StandardCharsets.UTF_8);
        ByteBuffer key = ByteBuffer.allocate(3 + bytes.length + more);
        return key.put(kind).putShort((short) bytes.length).put(bytes);
    }
}

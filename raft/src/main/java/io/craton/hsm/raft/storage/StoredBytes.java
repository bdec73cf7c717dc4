package io.craton.hsm.raft.storage;

import java.nio.ByteBuffer;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** The deterministic state machine's read-only view of the database: an ordered key-value map. */
interface StoredBytes {
    byte @Nullable [] get(byte[] key);

    /** All entries with a prefix, in unsigned key order. Only for ranges that are known to be small. */
    SortedMap<byte[], byte[]> scan(byte[] prefix);

    /** Like {@link #scan}, for the keys from {@code from} (inclusive) to {@code to} (exclusive). */
    SortedMap<byte[], byte[]> range(byte[] from, byte[] to);

    /** The generation of the records of an id; 0 if it has none. */
    default long generation(String id) {
        byte[] stored = get(Keys.generation(id));
        return stored == null ? 0 : ByteBuffer.wrap(stored).getLong();
    }
}

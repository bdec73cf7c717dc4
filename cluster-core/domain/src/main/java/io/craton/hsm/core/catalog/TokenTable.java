package io.craton.hsm.core.catalog;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.table.Table;
import java.nio.ByteBuffer;
import java.util.function.Function;

/** The tables of a token. The ordinal is stored as the id of the table, so new ones go at the end. */
public enum TokenTable {
    OBJECTS,
    TERMS,
    TOTALS,
    HISTORIES,
    HISTORIES_BY_DAY,
    PARTS,
    PARTS_BY_MAIN,
    VERSIONS,
    VERSIONS_BY_SERIES,
    OTHER_VERSIONS,
    ROTATIONS_BY_TIME,
    DELETIONS,
    DELETIONS_BY_TIME,
    STATES,
    STATES_BY_TIME,
    DESTROYED,
    LIMITS,
    LIMIT_WARNINGS,
    COPIED,
    DEVICE_KEYS,
    ENCRYPTIONS,
    ENCRYPTIONS_BY_COUNT,
    OUTLINES,
    REQUESTS,
    REQUESTS_BY_TIME,
    REQUEST_COUNTS,
    ORIGINALS,
    COPIES,
    DELETED_OBJECTS,
    DELETED_KEYS,
    DELETED_BY_TIME,
    DELETED_PARTS,
    DELETED_QUEUES,
    DELETED_QUEUE_SIZES,
    SUBFOLDERS,
    EXPIRIES;

    /** This table, empty. */
    public <K, V> Table<K, V> keyedBy(Function<K, byte[]> write, Function<byte[], K> read) {
        return Table.empty(Table.Layout.ofKeys(ordinal(), write, read));
    }

    public <V> Table<ObjectHandle, V> byHandle() {
        return keyedBy(
                handle ->
                        ByteBuffer.allocate(Long.BYTES).putLong(handle.value()).array(),
                bytes -> new ObjectHandle(ByteBuffer.wrap(bytes).getLong()));
    }

    public HandleIndex index() {
        return new HandleIndex(keyedBy(HandleIndex.Entry::encoded, HandleIndex.Entry::of));
    }
}

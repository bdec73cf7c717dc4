package io.craton.hsm.raft.storage;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;

/**
 * Reads a database that the caller keeps open.
 *
 * @param instant null to read the latest state
 */
record DatabaseView(RocksDB database, @Nullable Snapshot instant) {
    byte @Nullable [] get(byte[] key) throws RocksDBException {
        if (instant == null) {
            return database.get(key);
        }
        try (ReadOptions at = new ReadOptions().setSnapshot(instant)) {
            return database.get(at, key);
        }
    }

    /**
     * Visits the entries from {@code from} (inclusive) to {@code to} (exclusive) until the visitor returns false.
     * RocksDB is told the end, or it would step over all deleted keys behind it.
     */
    void visit(byte[] from, byte[] to, BiPredicate<byte[], byte[]> visitor) throws RocksDBException {
        try (Slice end = new Slice(to);
                ReadOptions at = new ReadOptions()
                        .setSnapshot(instant)
                        .setIterateUpperBound(end)
                        .setTotalOrderSeek(!DatabaseOptions.havePrefixInCommon(from, to));
                RocksIterator entries = database.newIterator(at)) {
            entries.seek(from);
            while (entries.isValid() && visitor.test(entries.key(), entries.value())) {
                entries.next();
            }
            entries.status();
        }
    }

    SortedMap<byte[], byte[]> range(byte[] from, byte[] to) throws RocksDBException {
        SortedMap<byte[], byte[]> found = new TreeMap<>(Arrays::compareUnsigned);
        visit(from, to, (key, value) -> {
            found.put(key, value);
            return true;
        });
        return found;
    }

    /** Visits the whole database, without displacing what is cached. */
    void visitAll(JournalStore.RecordVisitor visitor) throws RocksDBException {
        try (ReadOptions once = new ReadOptions()
                        .setSnapshot(instant)
                        .setFillCache(false)
                        .setTotalOrderSeek(true);
                RocksIterator entries = database.newIterator(once)) {
            for (entries.seekToFirst(); entries.isValid(); entries.next()) {
                Keys.visit(entries.key(), entries::value, visitor);
            }
            entries.status();
        }
    }

    void events(String id, long from, long to, long max, JournalStore.EventVisitor visitor) throws RocksDBException {
        if (max <= 0 || to < from) {
            return;
        }
        int prefix = Keys.events(id).length;
        AtomicLong left = new AtomicLong(max);
        visit(Keys.event(id, from), Keys.endOf(Keys.event(id, to)), (key, event) -> {
            visitor.visit(Keys.sequenceNr(key, prefix), event);
            return left.decrementAndGet() > 0;
        });
    }

    <T> JournalStore.History<T> history(String id, Function<StoredSnapshot, T> reader) throws RocksDBException {
        Optional<StoredSnapshot> snapshot = StoredSnapshot.latest(this, JournalOp.DeleteSnapshots.all(id));
        long from = snapshot.map(StoredSnapshot::sequenceNr).orElse(0L) + 1;
        List<byte[]> events = new ArrayList<>();
        events(id, from, Long.MAX_VALUE, Long.MAX_VALUE, (_, event) -> events.add(event));
        return new JournalStore.History<>(snapshot.map(reader), events);
    }
}

package io.craton.hsm.raft.storage;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.table.RecordSource;
import io.craton.hsm.core.table.StaleRecordsException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;

/** The records of one persistence id in a replica's database. Thread-safe. */
public abstract sealed class StoredRecords implements RecordSource {
    final JournalStore store;
    final String id;

    private StoredRecords(JournalStore store, String id) {
        this.store = store;
        this.id = id;
    }

    abstract <T> T read(JournalStore.Reading<T> reading);

    @Override
    public Optional<Octets> get(Octets key) {
        return read(view -> Optional.ofNullable(view.get(stored(key))).map(Octets::wrap));
    }

    @Override
    public List<Map.Entry<Octets, Octets>> scan(Octets from, Octets to, int limit) {
        int prefix = Keys.records(id).length;
        return read(view -> {
            List<Map.Entry<Octets, Octets>> found = new ArrayList<>();
            AtomicLong bytes = new AtomicLong();
            view.visit(stored(from), stored(to), (key, value) -> {
                found.add(Map.entry(Octets.copyOf(key, prefix, key.length - prefix), Octets.wrap(value)));
                boolean hasRoom = bytes.addAndGet(value.length) < MAX_SCAN_BYTES || found.size() < MIN_SCAN_RECORDS;
                return hasRoom && found.size() < limit;
            });
            return found;
        });
    }

    private byte[] stored(Octets key) {
        return Keys.record(id, key.toByteArray());
    }

    /** A generation that the replica has reached, for as long as it is the latest or is {@linkplain #hold held}. */
    static final class Latest extends StoredRecords {
        private final long generation;
        private volatile @Nullable Pinned held;

        Latest(JournalStore store, String id, long generation) {
            super(store, id);
            this.generation = generation;
        }

        @Override
        <T> T read(JournalStore.Reading<T> reading) {
            Pinned pinned = held;
            if (pinned != null) {
                return pinned.read(reading);
            }
            T found = store.read(reading);
            requireLatest();
            return found;
        }

        @Override
        public Runnable hold() {
            Pinned pinned = store.pin(id);
            try {
                requireLatest();
            } catch (RuntimeException e) {
                pinned.close();
                throw e;
            }
            held = pinned;
            return pinned::close;
        }

        /** Generations only grow, so a check after a read covers all of it. */
        private void requireLatest() {
            if (store.generation(id) != generation) {
                throw new StaleRecordsException(id);
            }
        }
    }

    /** The state at one instant, until it is closed or the database is replaced. */
    public static final class Pinned extends StoredRecords implements AutoCloseable {
        /** Null when released. Its lock is taken after that of the store. */
        private @Nullable DatabaseView view;

        Pinned(JournalStore store, String id, RocksDB database) {
            super(store, id);
            this.view = new DatabaseView(database, database.getSnapshot());
        }

        /** As {@link JournalStore#history}. */
        public <T> JournalStore.History<T> history(Function<StoredSnapshot, T> reader) {
            return read(pinned -> pinned.history(id, reader));
        }

        @Override
        <T> T read(JournalStore.Reading<T> reading) {
            return store.read(_ -> {
                synchronized (this) {
                    if (view == null) {
                        throw new StaleRecordsException(id);
                    }
                    return reading.read(view);
                }
            });
        }

        /** The store calls this before it closes the database. */
        @Override
        public synchronized void close() {
            if (view != null) {
                view.database().releaseSnapshot(view.instant());
                view = null;
                store.released(this);
            }
        }
    }
}

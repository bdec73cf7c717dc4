package io.craton.hsm.raft.storage;

import io.craton.hsm.core.table.RecordSource;
import io.craton.hsm.core.table.StaleRecordsException;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.JournalException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Checkpoint;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * The database of one replica. Writes are not synced: durability comes from the Raft log, which is replayed from the
 * database's {@link AppliedPosition} after a crash. Installing a snapshot replaces the whole database under the write lock;
 * all other access holds the read lock.
 *
 * <p>Any thread may read and create checkpoints. Only the thread that applies entries may write or replace the database.
 */
public final class JournalStore implements StoredBytes, AutoCloseable {
    private static final String INCOMING = ".new";
    private static final String OUTGOING = ".old";

    private final Path directory;
    private final byte[] owner;
    private final Disk disk;
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private final Options options = DatabaseOptions.create();
    private final Set<StoredRecords.Pinned> pins = ConcurrentHashMap.newKeySet();
    private final WriteOptions notSynced = new WriteOptions().setSync(false);
    private @Nullable RocksDB db;

    private volatile Consumer<String> damaged = _ -> {};

    /** Set while the database is about to be closed or replaced. */
    private volatile boolean isEnding;

    /** How often the database has been replaced. Guarded by the lock. */
    private int replacements;

    private JournalStore(Path directory, byte[] owner, Disk disk) {
        this.directory = directory;
        this.owner = owner;
        this.disk = disk;
    }

    /**
     * Opens the database or creates an empty one, and removes the leftovers of an interrupted replacement. The caller
     * fills an empty database from the latest snapshot.
     *
     * @throws IOException if it cannot be opened, or belongs to another group or cluster
     */
    static JournalStore open(Path directory, byte[] owner, Disk disk) throws IOException {
        RocksDB.loadLibrary();
        JournalStore store = new JournalStore(directory, owner.clone(), disk);
        try {
            disk.delete(store.beside(INCOMING));
            disk.delete(store.beside(OUTGOING));
            store.openDatabase();
        } catch (IOException e) {
            store.close();
            throw e;
        }
        return store;
    }

    /**
     * Assigns a closed database to the same group of another cluster.
     *
     * @throws IOException if it cannot be opened, or belongs to another group
     */
    static void changeOwner(Path directory, GroupId group, byte[] newOwner) throws IOException {
        RocksDB.loadLibrary();
        try (Options existing = new Options();
                WriteOptions synced = new WriteOptions().setSync(true);
                RocksDB database = RocksDB.open(existing, directory.toString())) {
            byte[] found = database.get(Keys.OWNER);
            if (found == null || !AppliedPosition.isOwner(found, group)) {
                throw new IOException(directory + " does not contain a journal of " + group);
            }
            database.put(synced, Keys.OWNER, newOwner);
        } catch (RocksDBException e) {
            throw new IOException("cannot write to " + directory + ": " + e.getMessage(), e);
        }
    }

    /** {@code listener} gets one line whenever an operation finds damage, before the operation fails. */
    void onDamage(Consumer<String> listener) {
        damaged = listener;
    }

    /** Removes a closed database, so that a crash leaves all of it or nothing. */
    static void discard(Path directory, Disk disk) throws IOException {
        Path outgoing = directory.resolveSibling(directory.getFileName() + OUTGOING);
        disk.delete(outgoing);
        disk.move(directory, outgoing);
    }

    /** How often the group was restored or recovered. Each time, it may have lost acknowledged changes. */
    public long epoch() {
        byte[] stored = get(Keys.EPOCH);
        return stored == null ? 0 : ByteBuffer.wrap(stored).getLong();
    }

    AppliedPosition applied() {
        byte[] stored = get(Keys.APPLIED);
        return stored == null ? AppliedPosition.NONE : AppliedPosition.decode(stored);
    }

    /** Atomically stores the changes of one entry and the resulting mark. */
    void write(Mutations mutations, AppliedPosition mark) throws IOException {
        lock.readLock().lock();
        try (WriteBatch batch = new WriteBatch()) {
            for (Mutations.Range range : mutations.ranges()) {
                batch.deleteRange(range.from(), range.to());
            }
            for (Map.Entry<byte[], Optional<byte[]>> change :
                    mutations.changes().entrySet()) {
                if (change.getValue().isPresent()) {
                    batch.put(change.getKey(), change.getValue().get());
                } else {
                    batch.delete(change.getKey());
                }
            }
            batch.put(Keys.APPLIED, mark.encode());
            database().write(notSynced, batch);
        } catch (RocksDBException e) {
            throw failed("write to", e);
        } finally {
            lock.readLock().unlock();
        }
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        lock.readLock().lock();
        try {
            return database().get(key);
        } catch (RocksDBException e) {
            throw unreadable(e);
        } finally {
            lock.readLock().unlock();
        }
    }

    @Override
    public SortedMap<byte[], byte[]> scan(byte[] prefix) {
        return range(prefix, Keys.endOf(prefix));
    }

    @Override
    public SortedMap<byte[], byte[]> range(byte[] from, byte[] to) {
        return read(view -> view.range(from, to));
    }

    /** Receives one event at a time. */
    public interface EventVisitor {
        void visit(long sequenceNr, byte[] event);
    }

    /**
     * Visits at most {@code max} events with sequence numbers {@code from} to {@code to}, in order, from a consistent
     * view.
     *
     * @throws StaleRecordsException if a snapshot with records has replaced some of them
     */
    public void events(String id, long from, long to, long max, EventVisitor visitor) {
        boolean areReplaced = read(view -> {
            view.events(id, from, to, max, visitor);
            return generation(id) > 0 && head(id).deletedTo() >= from;
        });
        if (areReplaced) {
            throw new StaleRecordsException(id);
        }
    }

    /** The latest snapshot of an id, decoded, and the later events in order. */
    public record History<T>(Optional<T> snapshot, List<byte[]> events) {}

    /**
     * Reads everything that an actor would recover from, in a consistent view. {@code reader} decodes the snapshot and
     * must not keep it.
     */
    public <T> History<T> history(String id, Function<StoredSnapshot, T> reader) {
        try (StoredRecords.Pinned pinned = pin(id)) {
            return pinned.history(reader);
        }
    }

    /** The records of an id, for as long as {@code generation}, which this replica has reached, is the latest. */
    public RecordSource records(String id, long generation) {
        return new StoredRecords.Latest(this, id, generation);
    }

    /** What is stored for an id now. The caller closes it. */
    public StoredRecords.Pinned pin(String id) {
        return read(view -> {
            StoredRecords.Pinned pinned = new StoredRecords.Pinned(this, id, view.database());
            pins.add(pinned);
            return pinned;
        });
    }

    void released(StoredRecords.Pinned pinned) {
        pins.remove(pinned);
    }

    /** The open pins. A compaction cannot remove what they see. */
    public Set<StoredRecords.Pinned> pins() {
        return Set.copyOf(pins);
    }

    /** A read during which the database stays open. */
    interface Reading<T> {
        T read(DatabaseView view) throws RocksDBException;
    }

    <T> T read(Reading<T> reading) {
        lock.readLock().lock();
        try {
            return reading.read(new DatabaseView(database(), null));
        } catch (RocksDBException e) {
            throw unreadable(e);
        } catch (IllegalStateException e) {
            throw e.getCause() instanceof RocksDBException piece ? unreadable(piece) : e;
        } finally {
            lock.readLock().unlock();
        }
    }

    /** Visits the records of a database, in the order of these methods. */
    interface RecordVisitor {
        default void firstPiece(String id, UUID upload, byte[] piece) {}

        default void event(String id, long sequenceNr, byte[] event) {}

        default void pending(String id, byte[] batch) {}

        void snapshot(String id, SnapshotRecord snapshot);

        default void record(String id, byte[] value) {}
    }

    /** Counts the outdated records of each persistence id, in a consistent view. */
    public SortedMap<String, OutdatedRecords> outdated(Predicate<byte[]> outdated) {
        return read(view -> {
            OutdatedRecordCounter counter = new OutdatedRecordCounter(record -> {
                if (isEnding) {
                    throw new JournalException.Unavailable(directory + " is being closed or replaced");
                }
                return outdated.test(record);
            });
            view.visitAll(counter);
            return counter.result();
        });
    }

    /** Rewrites the files. Deleted records stay in them until then. */
    public void compact() throws IOException {
        lock.readLock().lock();
        try (CompactRangeOptions everything = new CompactRangeOptions()
                .setExclusiveManualCompaction(false)
                .setBottommostLevelCompaction(BottommostLevelCompaction.kForce)) {
            database().compactRange(database().getDefaultColumnFamily(), null, null, everything);
        } catch (RocksDBException e) {
            throw failed("compact", e);
        } finally {
            lock.readLock().unlock();
        }
    }

    /** Increases each time the database is replaced. */
    public int replacements() {
        lock.readLock().lock();
        try {
            return replacements;
        } finally {
            lock.readLock().unlock();
        }
    }

    public JournalHead head(String id) {
        return JournalHead.decode(get(Keys.head(id)));
    }

    /** The ids that have been written and are not forgotten. */
    public List<String> ids() {
        return scan(Keys.heads()).entrySet().stream()
                .filter(head -> !JournalHead.decode(head.getValue()).forgotten())
                .map(head -> Keys.headId(head.getKey()))
                .toList();
    }

    /** Whether the id was never written or is already forgotten. */
    public boolean hasNothingToForget(String id) {
        JournalHead head = head(id);
        return head.forgotten()
                || head.equals(JournalHead.EMPTY)
                        && get(Keys.upload(id)) == null
                        && scan(Keys.snapshots(id)).isEmpty();
    }

    /**
     * Reads the matching snapshot with the highest sequence number, in a consistent view. {@code reader} decodes it and
     * must not keep it.
     */
    public <T> Optional<T> latestSnapshot(JournalOp.DeleteSnapshots criteria, Function<StoredSnapshot, T> reader) {
        try (StoredRecords.Pinned pinned = pin(criteria.id())) {
            return pinned.read(view -> StoredSnapshot.latest(view, criteria).map(reader));
        }
    }

    /**
     * Creates a checkpoint of this database in {@code target}, which must not exist. Writes go on meanwhile, so
     * only its own {@link AppliedPosition} tells how far it reaches.
     */
    void checkpoint(Path target) throws IOException {
        lock.readLock().lock();
        try (Checkpoint checkpoint = Checkpoint.create(database())) {
            checkpoint.createCheckpoint(target.toString());
        } catch (RocksDBException e) {
            throw failed("make a checkpoint of", e);
        } finally {
            lock.readLock().unlock();
        }
    }

    /**
     * Replaces the database with a copy of {@code source}, after waiting for short reads. The old database is renamed
     * before it is deleted, so that a crash never leaves part of it in place.
     */
    void replaceWith(Path source) throws IOException {
        Path incoming = beside(INCOMING);
        Path outgoing = beside(OUTGOING);
        disk.delete(incoming);
        disk.copyDatabase(source, incoming);
        endLongWork();
        lock.writeLock().lock();
        try {
            closeDatabase();
            disk.delete(outgoing);
            disk.move(directory, outgoing);
            disk.move(incoming, directory);
            openDatabase();
            replacements++;
            isEnding = false;
        } finally {
            lock.writeLock().unlock();
        }
        disk.delete(outgoing);
    }

    private Path beside(String suffix) {
        return directory.resolveSibling(directory.getFileName() + suffix);
    }

    /**
     * A compaction or a scan of all records holds the read lock for minutes, and all other reads would queue behind the
     * waiting writer. This makes both fail. The database accepts no writes afterwards, so it must be closed.
     */
    private void endLongWork() {
        isEnding = true;
        lock.readLock().lock();
        try {
            if (db != null) {
                db.cancelAllBackgroundWork(false);
            }
        } finally {
            lock.readLock().unlock();
        }
    }

    @Override
    public void close() {
        endLongWork();
        lock.writeLock().lock();
        try {
            closeDatabase();
            options.close();
            notSynced.close();
        } finally {
            lock.writeLock().unlock();
        }
    }

    private void openDatabase() throws IOException {
        Files.createDirectories(directory);
        try {
            RocksDB opened = RocksDB.open(options, directory.toString());
            db = opened;
            byte[] found = opened.get(Keys.OWNER);
            if (found == null) {
                opened.put(Keys.OWNER, owner);
            } else if (!Arrays.equals(found, owner)) {
                throw new IOException(directory + " contains the journal of another group or cluster");
            }
        } catch (RocksDBException e) {
            throw failed("open", e);
        }
    }

    private void closeDatabase() {
        if (db != null) {
            pins.forEach(StoredRecords.Pinned::close);
            db.close();
            db = null;
        }
    }

    private RocksDB database() {
        if (db == null) {
            throw new JournalException.Unavailable(directory + " is closed");
        }
        return db;
    }

    private IOException failed(String what, RocksDBException cause) {
        IOException failure = DatabaseFiles.failure(what, directory, cause);
        if (failure instanceof DamagedException) {
            damaged.accept(String.valueOf(failure.getMessage()));
        }
        return failure;
    }

    private IllegalStateException unreadable(RocksDBException cause) {
        return new IllegalStateException(failed(DatabaseFiles.READ, cause).getMessage(), cause);
    }
}

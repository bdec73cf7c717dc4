package io.craton.hsm.raft.storage;

import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.PersistenceIds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongConsumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects {@link JournalMachine} and {@link JournalStore} to one Ratis group. Ratis applies entries on one thread.
 * After a restart Ratis replays from the last snapshot, so the database may be ahead of it; entries that the database
 * already contains are skipped.
 */
public final class JournalStateMachine extends BaseStateMachine {
    private static final Logger LOG = LoggerFactory.getLogger(JournalStateMachine.class);

    private final GroupId group;
    private final Path databaseDirectory;
    private final byte[] owner;
    private final ReplicaHost host;
    private final Disk disk;
    private final CheckpointStorage checkpoints;
    private final IndexWaiters waiters =
            new IndexWaiters(() -> getLastAppliedTermIndex().getIndex());

    /**
     * Set when an entry could not be applied; all later ones are then refused. Throwing at Ratis instead would leave its
     * thread spinning forever if the replica is already being closed.
     */
    private volatile boolean halted;

    private volatile @Nullable JournalStore store;
    private volatile @Nullable Path logDirectory;
    private volatile AppliedPosition mark = AppliedPosition.NONE;
    private final List<Runnable> changeListeners = new CopyOnWriteArrayList<>();
    private volatile long recoveredIndex;
    private volatile long lastChange = AppliedPosition.NONE.index();

    /** Where the database was when it was opened or replaced. */
    private volatile long loadedIndex = AppliedPosition.NONE.index();

    /** Has only resident ids, whose number is small. */
    private final Map<String, Long> lastChanges = new ConcurrentHashMap<>();

    public JournalStateMachine(GroupId group, String clusterName, Path databaseDirectory, Disk disk, ReplicaHost host) {
        this.group = group;
        this.databaseDirectory = databaseDirectory;
        this.owner = AppliedPosition.owner(clusterName, group);
        this.disk = disk;
        this.checkpoints = new CheckpointStorage(disk);
        this.host = host;
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId raftGroupId, RaftStorage storage) throws IOException {
        getLifeCycle()
                .startAndTransition(
                        () -> {
                            super.initialize(server, raftGroupId, storage);
                            try {
                                checkpoints.init(storage);
                                recover();
                                checkLog(storage);
                                host.openLog(storage);
                            } catch (IOException | RuntimeException e) {
                                release(storage, e);
                                throw e;
                            }
                        },
                        IOException.class);
    }

    /** Ratis does not close the storage of a state machine that failed to start, so it would stay locked. */
    private void release(RaftStorage storage, Exception cause) {
        try (storage) {
            JournalStore opened = store;
            if (opened != null) {
                opened.close();
            }
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }

    /** Opens the database; one that is behind the latest snapshot, or may be incomplete, is replaced by it. */
    private void recover() throws IOException {
        Optional<CheckpointStorage.Checkpoint> latest = checkpoints.latest();
        if (DatabaseFiles.mayHaveGap(databaseDirectory)) {
            if (latest.isPresent()) {
                CheckpointStorage.verify(latest.get());
            }
            LOG.warn("{} has an unfinished table, and is rebuilt from the snapshot and the log", databaseDirectory);
            JournalStore.discard(databaseDirectory, disk);
        }
        JournalStore opened = JournalStore.open(databaseDirectory, owner, disk);
        store = opened;
        opened.onDamage(host::damaged);
        mark = opened.applied();
        recoveredIndex = mark.index();
        lastChange = mark.index();
        loadedIndex = mark.index();
        if (latest.isPresent()) {
            TermIndex at = latest.get().info().getTermIndex();
            if (mark.index() < at.getIndex()) {
                CheckpointStorage.verify(latest.get());
                load(latest.get());
            }
            setLastAppliedTermIndex(at);
        }
    }

    /** Runs before Ratis reads the log, so that damage is reported in one line. */
    private void checkLog(RaftStorage storage) throws IOException {
        Path directory = storage.getStorageDir().getCurrentDir().toPath().toAbsolutePath();
        logDirectory = directory;
        checkLog(directory);
    }

    /** The directory of the log files. */
    public Path logDirectory() {
        return Objects.requireNonNull(logDirectory, "the group has not started");
    }

    /** Checks the log of a replica that was {@linkplain #recover(Path, Path) opened} without Ratis. */
    void checkLog(Path directory) throws IOException {
        new LogCheck(directory, disk).run(getLastAppliedTermIndex().getIndex(), mark.index());
    }

    /**
     * Reads all files that the running replica may need. A file that it replaces meanwhile can cause a false finding.
     *
     * @param pace is told the size of each file that was read, and may block
     * @throws DamagedException names the first damaged file
     */
    public void verifyFiles(LongConsumer pace) throws IOException {
        VoteFiles.check(logDirectory());
        DatabaseFiles.verify(databaseDirectory, pace);
        var _ = new LogCheck(logDirectory(), disk).verify(checkpoints.latestIndex(), mark.index(), pace);
        // Last, because a large snapshot of a busy group is deleted before it has been read.
        Optional<CheckpointStorage.Checkpoint> latest = checkpoints.latest();
        // While it is paused, Ratis replaces the snapshot with one from the leader.
        if (latest.isPresent() && getLifeCycle().getCurrentState() != LifeCycle.State.PAUSED) {
            CheckpointStorage.verify(latest.get(), pace);
        }
    }

    /** Opens the replica in these directories without Ratis. */
    void recover(Path home, Path temporary) throws IOException {
        checkpoints.init(home, temporary);
        recover();
    }

    /** The database of the replica. It is set when the group starts. */
    public JournalStore store() {
        return Objects.requireNonNull(store, "the group has not started");
    }

    /** The last entry that is in the database. */
    public AppliedPosition mark() {
        return mark;
    }

    /** Index of the last entry that changed persisted data, or a later index. Empty entries do not advance it. */
    public long lastChange() {
        return lastChange;
    }

    /** The same for the data of one resident persistence id. */
    public long lastChange(String residentId) {
        return Math.max(loadedIndex, lastChanges.getOrDefault(residentId, loadedIndex));
    }

    /** Calls {@code listener} whenever {@link #lastChange} has advanced, until the returned action is run. */
    public Runnable addChangeListener(Runnable listener) {
        changeListeners.add(listener);
        return () -> changeListeners.remove(listener);
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return checkpoints;
    }

    /** Rejects malformed entries before they reach the log. */
    @Override
    public TransactionContext startTransaction(org.apache.ratis.protocol.RaftClientRequest request) throws IOException {
        TransactionContext transaction = super.startTransaction(request);
        try {
            JournalCodec.decodeEntry(request.getMessage().getContent().asReadOnlyByteBuffer());
        } catch (JournalCodec.MalformedException e) {
            transaction.setException(e);
        }
        return transaction;
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = Objects.requireNonNull(transaction.getLogEntry());
        List<JournalResult> outcomes = List.of();
        try {
            if (!halted && entry.getIndex() > mark.index()) {
                outcomes = apply(entry);
            }
        } catch (RuntimeException e) {
            halt(e);
        }
        if (halted) {
            return CompletableFuture.failedFuture(new IOException("the replica of " + group + " has stopped"));
        }
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        waiters.wake(entry.getIndex());
        host.applied(entry.getStateMachineLogEntry().getLogData().size());
        ByteString reply = UnsafeByteOperations.unsafeWrap(JournalCodec.encodeReply(outcomes));
        return CompletableFuture.completedFuture(Message.valueOf(reply));
    }

    private void halt(Exception cause) {
        halted = true;
        if (!(cause.getCause() instanceof IOException || cause.getCause() instanceof RocksDBException)) {
            LOG.error("{} cannot apply an entry", group, cause);
        }
        host.failed(String.valueOf(cause.getMessage()));
    }

    @Override
    public synchronized void notifyConfigurationChanged(long term, long index, RaftConfigurationProto members) {
        try {
            if (!halted) {
                VoteFiles.writeMembers(
                        logDirectory(),
                        LogEntryProto.newBuilder()
                                .setTerm(term)
                                .setIndex(index)
                                .setConfigurationEntry(members)
                                .build());
            }
        } catch (IOException e) {
            halt(new IOException("cannot store the members: " + e.getMessage(), e));
        }
    }

    /** Applies a log entry without Ratis. Skips entries that were already applied. */
    void replay(LogEntryProto entry) {
        if (entry.getIndex() <= getLastAppliedTermIndex().getIndex()) {
            return;
        }
        if (entry.hasStateMachineLogEntry() && entry.getIndex() > mark.index()) {
            var _ = apply(entry);
        }
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
    }

    private List<JournalResult> apply(LogEntryProto entry) {
        JournalStore target = store();
        Mutations mutations = new Mutations(target);
        List<JournalResult> outcomes = new ArrayList<>();
        TermIndex at = TermIndex.valueOf(entry);
        JournalMachine.sweep(at.getIndex(), mutations);
        List<JournalOp> ops = ops(entry);
        for (JournalOp op : ops) {
            outcomes.add(JournalMachine.apply(at, op, mutations));
        }
        AppliedPosition next = mark.after(entry.getTerm(), entry.getIndex(), mutations);
        try {
            target.write(mutations, next);
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
        mark = next;
        if (!mutations.isEmpty()) {
            lastChange = next.index();
            for (JournalOp op : ops) {
                op.persistenceId()
                        .filter(PersistenceIds::isResident)
                        .ifPresent(id -> lastChanges.put(id, next.index()));
            }
            changeListeners.forEach(Runnable::run);
        }
        return outcomes;
    }

    static List<JournalOp> ops(LogEntryProto entry) {
        ByteBuffer data = entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer();
        try {
            return JournalCodec.decodeEntry(data);
        } catch (JournalCodec.MalformedException e) {
            // ReadableEntries checks entries before they reach the log, so a later version of this node must have
            // accepted this one. Stop rather than diverge.
            throw new IllegalStateException("log entry " + entry.getIndex() + " cannot be read: " + e.getMessage(), e);
        }
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        if (!halted) {
            super.notifyTermIndexUpdated(term, index);
            waiters.wake(index);
        }
    }

    /** Completes once the replica has applied {@code index}. */
    public CompletableFuture<Void> applied(long index) {
        return waiters.reached(index);
    }

    /** Any thread may call this, and Ratis never does. Returns the index of the latest snapshot, or -1. */
    @Override
    public long takeSnapshot() throws IOException {
        if (halted || getLastAppliedTermIndex().getIndex() < recoveredIndex) {
            return RaftLog.INVALID_LOG_INDEX; // still skipping entries that the database contains
        }
        try {
            checkpoints.publish(store());
        } catch (DamagedException e) {
            host.damaged(String.valueOf(e.getMessage()));
            throw e;
        }
        return checkpoints.latestIndex();
    }

    public void keepSnapshots(int count) throws IOException {
        checkpoints.keepLatest(count);
    }

    /** The size of the latest snapshot. */
    public long snapshotBytes() {
        return checkpoints.latest().map(CheckpointStorage.Checkpoint::bytes).orElse(0L);
    }

    /** Snapshots keep the files that the database rewrites, so the disk may have to hold it twice. */
    public boolean hasRoomForCopy() {
        return copyFitsIn(logDirectory().toFile().getUsableSpace());
    }

    boolean copyFitsIn(long freeBytes) {
        return freeBytes > snapshotBytes() * 5 / 4;
    }

    /** The number of snapshots on disk. */
    public int snapshots() throws IOException {
        return snapshotsUpTo(Long.MAX_VALUE);
    }

    /** The number of snapshots taken at or before {@code index}. */
    public int snapshotsUpTo(long index) throws IOException {
        return checkpoints.countUpTo(index);
    }

    /** Copies the latest snapshot, its name and checksums included, into {@code target}. */
    public ForcedNewCluster.Position copyLatestSnapshot(Path target) throws IOException {
        CheckpointStorage.Checkpoint latest =
                checkpoints.latest().orElseThrow(() -> new IOException("there is no snapshot of " + group));
        disk.copySnapshot(latest.directory(), target.resolve(latest.directory().getFileName()));
        TermIndex at = latest.info().getTermIndex();
        return new ForcedNewCluster.Position(group, at.getTerm(), at.getIndex());
    }

    /** Called when a snapshot has been received, right before it is put in place. */
    @Override
    public void pause() {
        try {
            checkpoints.beginInstall();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    /** Loads the snapshot that the leader has sent. */
    @Override
    public void reinitialize() throws IOException {
        checkpoints.reload();
        CheckpointStorage.Checkpoint installed =
                checkpoints.latest().orElseThrow(() -> new IOException("no snapshot was installed for " + group));
        load(installed);
        setLastAppliedTermIndex(installed.info().getTermIndex());
        checkpoints.endInstall();
        getLifeCycle().transition(LifeCycle.State.STARTING);
        getLifeCycle().transition(LifeCycle.State.RUNNING);
        waiters.wake(installed.info().getIndex());
        changeListeners.forEach(Runnable::run);
    }

    private void load(CheckpointStorage.Checkpoint checkpoint) throws IOException {
        store().replaceWith(checkpoint.directory());
        mark = store().applied();
        lastChange = mark.index();
        loadedIndex = mark.index();
        TermIndex at = checkpoint.info().getTermIndex();
        if (mark.index() != at.getIndex() || mark.term() != at.getTerm()) {
            throw new IOException("the snapshot " + checkpoint.directory() + " contains " + mark);
        }
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
        host.leadershipMayHaveChanged();
    }

    @Override
    public void notifyLeaderReady() {
        host.leadershipMayHaveChanged();
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
        host.leadershipMayHaveChanged();
    }

    /**
     * Stops this replica. It may have entries in memory that are not on disk, and a leader that cannot write would
     * prevent the election of one that can.
     */
    @Override
    public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
        Throwable reason = cause.getCause() == null ? cause : cause.getCause();
        host.failed("cannot write the log: " + reason.getMessage());
    }

    @Override
    public void close() throws IOException {
        super.close();
        checkpoints.close();
        JournalStore opened = store;
        if (opened != null) {
            opened.close();
        }
    }
}

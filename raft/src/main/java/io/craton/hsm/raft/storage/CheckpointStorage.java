package io.craton.hsm.raft.storage;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;

/**
 * A replica's snapshots: directories {@code checkpoint.<term>_<index>} of database files, each with an MD5 file next to
 * it. A directory is renamed to its final name only after it is synced, so every directory with such a name is
 * complete.
 *
 * <p>Thread-safe. Snapshots are built one at a time, while entries are applied.
 */
public final class CheckpointStorage implements StateMachineStorage {
    static final String MD5_SUFFIX = MD5FileUtil.MD5_SUFFIX;
    /** The suffix that Ratis appends to the name of the directory it replaces. */
    private static final String ASIDE = ".tmp";

    /** Name prefix of the directories in which Ratis receives snapshots. */
    public static final String RECEIVED = "snapshot-";

    private static final Pattern NAME = Pattern.compile("checkpoint\\.(\\d{1,18})_(\\d{1,18})");

    private final Disk disk;
    private @Nullable Path directory;
    private @Nullable Path scratch;
    private volatile @Nullable Checkpoint latest;

    private final Object building = new Object();

    /** Replaced for each install, so that a snapshot begun before it is dropped. Null during one. Guarded by this. */
    private @Nullable Object period = new Object();

    private volatile boolean closed;

    /** A snapshot and its directory. */
    record Checkpoint(Path directory, SnapshotInfo info) {
        long bytes() {
            return info.getFiles().stream().mapToLong(FileInfo::getFileSize).sum();
        }
    }

    CheckpointStorage(Disk disk) {
        this.disk = disk;
    }

    @Override
    public void init(RaftStorage storage) throws IOException {
        init(
                storage.getStorageDir().getStateMachineDir().toPath().toAbsolutePath(),
                storage.getStorageDir().getTmpDir().toPath().toAbsolutePath());
    }

    /**
     * Finds the snapshots that the previous process left in {@code home}, and cleans up its unfinished work.
     *
     * @param home the directory of the snapshots; Ratis installs a snapshot there by renaming directories
     * @param temporary the directory in which snapshots are built and received
     */
    void init(Path home, Path temporary) throws IOException {
        directory = home;
        scratch = temporary;
        finishInstall(home);
        disk.delete(temporary);
        reload();
    }

    /**
     * Ratis installs a snapshot by renaming {@code sm} to {@code sm.tmp<time>} and the received directory to {@code sm}.
     * A crash between the two leaves the old snapshots under the other name.
     */
    private void finishInstall(Path home) throws IOException {
        String prefix = home.getFileName() + ASIDE;
        for (Path entry : Disk.entries(Disk.parent(home))) {
            if (!entry.getFileName().toString().startsWith(prefix)) {
                continue;
            }
            if (checkpoints().isEmpty() && !checkpoints(entry).isEmpty()) {
                disk.delete(home);
                disk.move(entry, home);
            } else {
                disk.delete(entry);
            }
        }
    }

    /** Leaves the directory to Ratis until {@link #endInstall}. */
    void beginInstall() throws IOException {
        syncReceived();
        synchronized (this) {
            period = null;
        }
    }

    synchronized void endInstall() {
        period = new Object();
    }

    private synchronized @Nullable Object period() {
        return period;
    }

    /** Ends the snapshot that is being built, and waits until it has let go of the files. */
    void close() {
        closed = true;
        synchronized (building) {
            synchronized (this) {
                period = null;
            }
        }
    }

    private void syncReceived() throws IOException {
        for (Path entry : Disk.entries(Objects.requireNonNull(scratch))) {
            if (entry.getFileName().toString().startsWith(RECEIVED)) {
                disk.syncAll(entry);
            }
        }
    }

    /** Rescans the directory, for example after Ratis has installed a snapshot. */
    void reload() throws IOException {
        latest = latestIn(Objects.requireNonNull(directory)).orElse(null);
    }

    static Optional<Checkpoint> latestIn(Path home) throws IOException {
        List<Path> all = checkpoints(home);
        return all.isEmpty() ? Optional.empty() : Optional.of(read(all.getFirst()));
    }

    Optional<Checkpoint> latest() {
        return Optional.ofNullable(latest);
    }

    @Override
    public @Nullable SnapshotInfo getLatestSnapshot() {
        Checkpoint known = latest;
        return known == null ? null : known.info();
    }

    /** Makes a checkpoint of the store the latest snapshot, unless there is one of its last entry. */
    void publish(JournalStore store) throws IOException {
        synchronized (building) {
            Object begun = period();
            if (begun == null || store.applied().index() <= latestIndex()) {
                return;
            }
            Path draft = Objects.requireNonNull(scratch).resolve("checkpoint");
            try {
                putInPlace(draft, build(store, draft), begun);
            } catch (IOException e) {
                discard(draft, e);
                throw e;
            }
        }
    }

    private synchronized void putInPlace(Path draft, AppliedPosition at, Object begun) throws IOException {
        if (!begun.equals(period)) {
            disk.delete(draft);
            return;
        }
        Path home = Objects.requireNonNull(directory);
        Path published = home.resolve("checkpoint." + at.term() + "_" + at.index());
        disk.createDirectories(home);
        disk.move(draft, published);
        latest = read(published);
    }

    long latestIndex() {
        return latest().map(it -> it.info().getIndex()).orElse(RaftLog.INVALID_LOG_INDEX);
    }

    /** The files are checked first: a digest of a damaged file would vouch for the damage, on other nodes too. */
    private AppliedPosition build(JournalStore store, Path draft) throws IOException {
        disk.delete(draft);
        disk.createDirectories(Disk.parent(draft));
        long before = store.applied().index();
        store.checkpoint(draft);
        AppliedPosition at = DatabaseFiles.contents(draft).applied();
        if (at.index() < before) {
            throw new DamagedException("the manifest of the database is incomplete");
        }
        for (Path file : Disk.files(draft)) {
            if (closed) {
                throw new IOException("the replica is closed");
            }
            if (!linkedDigest(file)) {
                disk.sync(file);
                MD5Hash md5 = digest(file);
                if (file.toString().endsWith(DatabaseFiles.TABLE_SUFFIX)) {
                    DatabaseFiles.verifyTable(file);
                }
                MD5FileUtil.saveMD5File(file.toFile(), md5);
            }
        }
        disk.sync(draft);
        return at;
    }

    /** A table that the latest snapshot links too is not read again, so a snapshot costs only what has changed. */
    private boolean linkedDigest(Path file) throws IOException {
        Path known =
                latest().map(it -> it.directory().resolve(file.getFileName())).orElse(null);
        if (known == null || !Files.exists(known) || !Files.isSameFile(known, file) || storedDigest(known) == null) {
            return false;
        }
        String name = file.getFileName() + MD5_SUFFIX;
        Files.createLink(file.resolveSibling(name), known.resolveSibling(name));
        return true;
    }

    /** Deletes an unfinished snapshot, so that it does not keep a full disk full. */
    private void discard(Path draft, IOException cause) {
        try {
            disk.delete(draft);
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }

    /**
     * Checks every file against its MD5.
     *
     * @throws DamagedException if a digest is missing or does not match
     */
    static void verify(Checkpoint checkpoint) throws IOException {
        verify(checkpoint, _ -> {});
    }

    /** @param pace is told the size of each file that was read, and may block */
    static void verify(Checkpoint checkpoint, LongConsumer pace) throws IOException {
        for (FileInfo file : checkpoint.info().getFiles()) {
            if (Files.notExists(file.getPath())) {
                throw new DamagedException("the snapshot file " + file.getPath() + " is missing");
            }
        }
        for (Path entry : Disk.files(checkpoint.directory())) {
            String name = entry.getFileName().toString();
            if (!name.endsWith(MD5_SUFFIX)) {
                if (!digest(entry).equals(storedDigest(entry))) {
                    throw new DamagedException("the snapshot file " + entry + " is damaged");
                }
                pace.accept(Files.size(entry));
            } else if (!Files.exists(entry.resolveSibling(name.replace(MD5_SUFFIX, "")))) {
                throw new DamagedException("the snapshot file of " + entry + " is missing");
            }
        }
    }

    /** Ratis would map the file into memory, where a bad sector cannot be handled and deleted files keep their space. */
    private static MD5Hash digest(Path file) throws IOException {
        MessageDigest md5 = MD5FileUtil.newMD5();
        try (InputStream in = new DigestInputStream(Files.newInputStream(file), md5)) {
            in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            throw Disk.unreadable(file, e);
        }
        return MD5Hash.newInstance(md5.digest());
    }

    /** Null if it is missing or damaged, which only {@link #verify} reports: a replica may never need its snapshot. */
    private static @Nullable MD5Hash storedDigest(Path file) throws IOException {
        try {
            return MD5FileUtil.readStoredMd5ForFile(file.toFile());
        } catch (IOException e) {
            // Ratis reports wrong content without a cause.
            if (e.getCause() instanceof IOException cause) {
                throw Disk.unreadable(file, cause);
            }
            return null;
        }
    }

    @Override
    public void format() {
        // Ratis formats the directory itself.
    }

    @Override
    public void cleanupOldSnapshots(@Nullable SnapshotRetentionPolicy policy) throws IOException {
        if (policy != null && policy.getNumSnapshotsRetained() > 0) {
            keepLatest(policy.getNumSnapshotsRetained());
        }
    }

    synchronized void keepLatest(int count) throws IOException {
        if (period != null) {
            for (Path old : checkpoints().stream().skip(count).toList()) {
                disk.delete(old);
            }
        }
    }

    private static Checkpoint read(Path checkpoint) throws IOException {
        List<FileInfo> files = new ArrayList<>();
        for (Path file : Disk.files(checkpoint)) {
            if (!file.getFileName().toString().endsWith(MD5_SUFFIX)) {
                files.add(new FileInfo(file, storedDigest(file)));
            }
        }
        return new Checkpoint(checkpoint, new FileListSnapshotInfo(files, termIndex(checkpoint)));
    }

    private static TermIndex termIndex(Path checkpoint) {
        Matcher name = NAME.matcher(checkpoint.getFileName().toString());
        if (!name.matches()) {
            throw new IllegalArgumentException(checkpoint + " is not a checkpoint");
        }
        return TermIndex.valueOf(Long.parseLong(name.group(1)), Long.parseLong(name.group(2)));
    }

    /** Counts the snapshots at or before {@code index}. */
    int countUpTo(long index) throws IOException {
        return (int) checkpoints().stream()
                .filter(checkpoint -> termIndex(checkpoint).getIndex() <= index)
                .count();
    }

    private List<Path> checkpoints() throws IOException {
        return checkpoints(Objects.requireNonNull(directory));
    }

    /** Newest first. */
    private static List<Path> checkpoints(Path home) throws IOException {
        return Disk.entries(home).stream()
                .filter(p -> NAME.matcher(p.getFileName().toString()).matches())
                .sorted(Comparator.comparingLong((Path p) -> termIndex(p).getIndex())
                        .reversed())
                .toList();
    }
}

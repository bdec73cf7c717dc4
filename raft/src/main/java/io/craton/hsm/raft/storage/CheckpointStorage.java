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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.server.protocol.TermIndex;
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
 * <p>Ratis reads the latest snapshot from several threads. Only one thread at a time publishes, reloads and cleans up.
 */
final class CheckpointStorage implements StateMachineStorage {
    static final String MD5_SUFFIX = MD5FileUtil.MD5_SUFFIX;
    /** The suffix that Ratis appends to the name of the directory it replaces. */
    private static final String ASIDE = ".tmp";

    /** Name prefix of the directories in which Ratis receives snapshots. */
    private static final String RECEIVED = "snapshot-";

    private static final Pattern NAME = Pattern.compile("checkpoint\\.(\\d{1,18})_(\\d{1,18})");

    private final Disk disk;
    private @Nullable Path directory;
    private @Nullable Path scratch;
    private volatile @Nullable Checkpoint latest;

    /** Table files are immutable, so their digest is computed only once. */
    private final Map<String, Known> knownTables = new HashMap<>();

    private record Known(long size, MD5Hash md5) {}

    /** A snapshot and its directory. */
    record Checkpoint(Path directory, SnapshotInfo info) {}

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

    /** Syncs received snapshots before Ratis moves them into place. */
    void syncReceived() throws IOException {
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

    /** Takes a checkpoint of the store and makes it the latest snapshot; does nothing if there is one of this index. */
    void publish(JournalStore store, TermIndex at) throws IOException {
        Path home = Objects.requireNonNull(directory);
        Path published = home.resolve("checkpoint." + at.getTerm() + "_" + at.getIndex());
        if (!Files.exists(published)) {
            Path building = Objects.requireNonNull(scratch).resolve("checkpoint-" + at.getIndex());
            try {
                build(store, building, at);
                disk.createDirectories(home);
                disk.move(building, published);
            } catch (IOException e) {
                discard(building, e);
                throw e;
            }
        }
        latest = read(published);
    }

    /** The files are checked first: a digest of a damaged file would vouch for the damage, on other nodes too. */
    private void build(JournalStore store, Path building, TermIndex at) throws IOException {
        disk.delete(building);
        disk.createDirectories(Disk.parent(building));
        store.checkpoint(building);
        if (DatabaseFiles.contents(building).applied().index() != at.getIndex()) {
            throw new DamagedException("the manifest of the database is incomplete");
        }
        for (Path file : Disk.files(building)) {
            disk.sync(file);
            MD5FileUtil.saveMD5File(file.toFile(), md5(file));
        }
        disk.sync(building);
    }

    /** Deletes an unfinished snapshot, so that it does not keep a full disk full. */
    private void discard(Path building, IOException cause) {
        try {
            disk.delete(building);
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
        int keep = policy == null ? 0 : policy.getNumSnapshotsRetained();
        if (keep > 0) {
            for (Path old : checkpoints().stream().skip(keep).toList()) {
                disk.delete(old);
            }
        }
    }

    private MD5Hash md5(Path file) throws IOException {
        String name = file.getFileName().toString();
        long size = Files.size(file);
        Known known = knownTables.get(name);
        if (known != null && known.size() == size) {
            return known.md5();
        }
        MD5Hash md5 = digest(file);
        if (name.endsWith(DatabaseFiles.TABLE_SUFFIX)) {
            DatabaseFiles.verifyTable(file);
            knownTables.put(name, new Known(size, md5));
        }
        return md5;
    }

    /** Clears the cached digests: after an install, table numbers may be reused for different content. */
    void clearDigests() {
        knownTables.clear();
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

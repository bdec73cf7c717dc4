package io.craton.hsm.ops.backup;

import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.ops.files.Directories;
import io.craton.hsm.raft.JournalException;
import io.craton.hsm.raft.replica.RaftNode;
import io.craton.hsm.raft.storage.Refounding.Position;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/** Creates backups of a running node in a local directory, one at a time. Thread-safe. */
public final class Backups {
    private static final Duration SNAPSHOT_TIMEOUT = Duration.ofSeconds(30);
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);

    /**
     * A completed backup.
     *
     * @param file the path on the node's machine
     * @param groups the log position of each group
     */
    public record Backup(Path file, long bytes, Instant created, List<Position> groups) {
        public Backup {
            groups = List.copyOf(groups);
        }
    }

    private final RaftNode raft;
    private final ClusterKey key;
    private final String cluster;
    private final String version;
    private final Path directory;
    private final Clock clock;
    private final ReentrantLock lock = new ReentrantLock();

    /**
     * @param version the program version
     * @param directory created with mode 0700 by the first backup; must be on the same file system as the node's data
     */
    public Backups(RaftNode raft, ClusterKey key, String cluster, String version, Path directory, Clock clock) {
        this.raft = raft;
        this.key = key;
        this.cluster = cluster;
        this.version = version;
        this.directory = directory;
        this.clock = clock;
    }

    /** Backs up everything that this node's replicas have applied. Blocks until the backup is written. */
    public Backup make() throws BackupException {
        if (!lock.tryLock()) {
            throw new BackupException("another backup is in progress on this node");
        }
        try {
            deleteUnfinished();
            return make(directory.resolve("snapshots.new"));
        } catch (JournalException | IOException e) {
            throw new BackupException("backup failed: " + e.getMessage(), e);
        } finally {
            lock.unlock();
        }
    }

    private Backup make(Path scratch) throws IOException {
        Files.createDirectories(
                directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        try {
            Instant created = clock.instant();
            List<Position> groups = raft.copySnapshots(scratch, SNAPSHOT_TIMEOUT);
            Manifest manifest = new Manifest(
                    Manifest.FORMAT,
                    cluster,
                    raft.name(),
                    version,
                    created.toString(),
                    groups.size() - 1,
                    groups.stream()
                            .map(it -> new Manifest.Group(it.group().toString(), it.term(), it.index()))
                            .toList(),
                    BackupFile.digests(scratch));
            Path file = directory.resolve(cluster + "-" + TIME.format(created) + ".zip");
            BackupFile.write(file, manifest, scratch, key);
            return new Backup(file, Files.size(file), created, groups);
        } finally {
            Directories.delete(scratch);
        }
    }

    /** Deletes the leftovers of a backup that was interrupted by a process exit. */
    private void deleteUnfinished() throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try (DirectoryStream<Path> unfinished = Files.newDirectoryStream(directory, "*.new")) {
            for (Path each : unfinished) {
                Directories.delete(each);
            }
        }
    }
}

package io.craton.hsm.ops.backup;

import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.KeyId;
import io.craton.hsm.formats.file.Directories;
import io.craton.hsm.ops.config.BackupSettings;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.raft.JournalException;
import io.craton.hsm.raft.replica.RaftNode;
import io.craton.hsm.raft.storage.DamagedException;
import io.craton.hsm.raft.storage.ForcedNewCluster.Position;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates backups of a running node, one at a time, and stores them. Thread-safe. */
public final class Backups {
    private static final Logger LOG = LoggerFactory.getLogger(Backups.class);
    private static final Duration SNAPSHOT_TIMEOUT = Duration.ofMinutes(2);

    /** A request waits this long for a backup that is in progress, such as a scheduled one. */
    private static final Duration TURN_TIMEOUT = Duration.ofSeconds(10);

    /**
     * A completed backup.
     *
     * @param location the path on the node's machine, or the address in a bucket
     * @param groups the log position of each group
     */
    public record Backup(BackupName name, String location, long bytes, List<Position> groups) {
        public Backup {
            groups = List.copyOf(groups);
        }
    }

    private final RaftNode raft;
    private final ClusterKey key;
    private final String cluster;
    private final String version;
    private final boolean approvedMode;
    private final ClusterTime clock;
    private final Consumer<Instant> made;
    private final Supplier<List<KeyId>> unusedKeys;
    private final Path directory;
    private final BackupStore store;
    private final StoredBackups stored;
    private final ReentrantLock lock = new ReentrantLock();
    private final BackupProgress progress = new BackupProgress(LOG::info);

    /**
     * @param version the program version
     * @param made told the time of each backup that has reached the configured destination
     * @param unusedKeys the former cluster keys that no data depends on any more; may block
     */
    public Backups(
            NodeConfiguration configuration,
            RaftNode raft,
            ClusterKey key,
            String version,
            ClusterTime clock,
            Consumer<Instant> made,
            Supplier<List<KeyId>> unusedKeys) {
        this.raft = raft;
        this.key = key;
        this.cluster = configuration.cluster().name();
        this.version = version;
        this.approvedMode = configuration.crypto().mechanisms().approvedOnly();
        this.clock = clock;
        this.made = made;
        this.unusedKeys = unusedKeys;
        this.directory = BackupSettings.localDirectory(configuration.node().dataDirectory());
        this.store = BackupStore.of(configuration.backup());
        this.stored = new StoredBackups(store, cluster, key, directory.resolve("verifying"));
    }

    /** The backups in the configured destination. */
    public StoredBackups stored() {
        return stored;
    }

    /** A line each for the backup and the verification that this node is working on. */
    public List<String> progress() {
        return Stream.concat(progress.now().stream(), stored.progress().stream())
                .toList();
    }

    /** See {@link StoredBackups#expire}. */
    public StoredBackups.Expiry expire(Retention retention, boolean isDryRun) throws BackupException {
        return stored.expire(retention, clock, isDryRun);
    }

    /** Whether a replica of this node is damaged or has stopped, so that {@link #make} would fail. */
    boolean isDamaged() {
        return !raft.storage().faults().isEmpty();
    }

    /** The ID of the cluster key; empty while it is being replaced. */
    Optional<String> settledKeys() {
        List<KeyId> ids = key.ids();
        return ids.size() == 1 ? Optional.of(ids.getFirst().toString()) : Optional.empty();
    }

    /**
     * Backs up everything that this node's replicas have applied. Blocks until the backup is stored.
     *
     * @param isLocal whether to keep the backup on this node, whatever the configured destination
     */
    public Backup make(boolean isLocal) throws BackupException {
        BackupStore target = isLocal ? new DirectoryStore(directory) : store;
        Backup backup = make(target, unusedKeys.get());
        if (target.equals(store)) {
            made.accept(backup.name().created());
        }
        return backup;
    }

    /**
     * Makes the backup that lets the former cluster keys go, and reads it back from the destination. It is not
     * recorded as the last backup, so that a repeated attempt does not take it for one that needs those keys.
     *
     * @param former keys that no data depends on any more
     */
    public Backup makeWithout(List<KeyId> former) throws BackupException {
        Backup backup = make(store, former);
        stored.verify(backup.name());
        return backup;
    }

    /** Whether the destination or this node has a backup that may need another cluster key than the active one. */
    public boolean mayNeedFormerKey() throws BackupException {
        return stored.mayNeedFormerKey()
                || new StoredBackups(new DirectoryStore(directory), cluster, key, directory.resolve("verifying"))
                        .mayNeedFormerKey();
    }

    private Backup make(BackupStore target, List<KeyId> unused) throws BackupException {
        try {
            if (!lock.tryLock(TURN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new BackupException("another backup is in progress on this node");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BackupException("the node is stopping", e);
        }
        // The header lists the keys of this copy. The node's own ring can lose a key that the snapshots still need.
        try (ClusterKey keys = key.copyWithout(unused)) {
            return write(target, new BackupName(cluster, clock.instant()), keys);
        } catch (JournalException e) {
            throw new BackupException("backup failed: " + e.getMessage(), e);
        } catch (DamagedException e) {
            throw new BackupException(
                    "no backup was made, because the data of this node is damaged; ask another node: " + e.getMessage(),
                    e);
        } catch (IOException e) {
            throw BackupException.of("backup failed", e);
        } finally {
            progress.end();
            lock.unlock();
        }
    }

    /** The work directory is on the file system of the node's data, because snapshots are copied as links. */
    private Backup write(BackupStore target, BackupName name, ClusterKey keys) throws IOException, BackupException {
        Path work = directory.resolve("snapshots.new");
        Directories.delete(work);
        DirectoryStore.createPrivate(work);
        try {
            Path snapshots = work.resolve("groups");
            progress.begin("Taking and checking the snapshots for", 0);
            List<Position> groups = raft.copySnapshots(snapshots, SNAPSHOT_TIMEOUT);
            if (!key.active().equals(keys.active())) {
                throw new BackupException("a new cluster key was activated during the backup; try again");
            }
            Manifest manifest = new Manifest(
                    Manifest.FORMAT,
                    cluster,
                    raft.name(),
                    version,
                    name.created().toString(),
                    approvedMode,
                    groups.size() - 1,
                    groups.stream()
                            .map(it -> new Manifest.Group(it.group().toString(), it.term(), it.index()))
                            .toList(),
                    BackupFile.digests(snapshots));
            Path file = work.resolve(name.toString());
            BackupFile.write(file, manifest, snapshots, keys, progress);
            progress.begin("Storing", Files.size(file));
            target.put(name, file);
            return new Backup(name, target.locate(name.toString()), Files.size(file), groups);
        } finally {
            Directories.delete(work);
        }
    }
}

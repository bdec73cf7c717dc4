package io.craton.hsm.ops.conversion;

import static io.craton.hsm.ops.conversion.Conversion.OLD_FORMAT;
import static io.craton.hsm.ops.conversion.Conversion.OLD_VERSION;

import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.formats.file.Directories;
import io.craton.hsm.ops.backup.BackupFile;
import io.craton.hsm.ops.backup.BackupProgress;
import io.craton.hsm.ops.backup.Manifest;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.RaftSettings;
import io.craton.hsm.raft.RaftStartException;
import io.craton.hsm.raft.storage.DamagedException;
import io.craton.hsm.raft.storage.DataDirectory;
import io.craton.hsm.raft.storage.Disk;
import io.craton.hsm.raft.storage.ForcedNewCluster;
import io.craton.hsm.raft.storage.ForcedNewCluster.Position;
import io.craton.hsm.raft.storage.SnapshotCheck;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The backup with which an operator can go back to version 1.0.0. It has the node's whole log, because a node does not
 * know for certain which of its last entries were acknowledged. No retention applies to it.
 */
final class SavedBackup {
    private static final Logger LOG = LoggerFactory.getLogger(SavedBackup.class);

    private final NodeConfiguration configuration;
    private final RaftSettings settings;
    private final DataDirectory raft;
    private final Path directory;
    private final Path work;
    private final Path file;

    SavedBackup(NodeConfiguration configuration, RaftSettings settings) {
        this.configuration = configuration;
        this.settings = settings;
        this.raft = new DataDirectory(settings.dataDirectory());
        this.directory = configuration.node().dataDirectory().resolve("upgrade");
        this.work = directory.resolve("work");
        this.file = directory.resolve(OLD_VERSION + ".backup");
    }

    /**
     * Saves it durably, unless a replica is still empty. Such a replica gets its data only from a converted node that
     * has it, and so has saved a backup.
     */
    void save(ClusterKey key) throws ConversionException {
        try {
            if (groups().allMatch(this::isComplete) && write(key)) {
                LOG.info("saved a backup that version {} can restore: {}", OLD_VERSION, file);
            } else {
                LOG.warn("no backup is saved, because this node does not have all data yet; the other nodes save one");
            }
        } catch (IOException | UncheckedIOException | RaftStartException e) {
            throw failure(e);
        }
    }

    private Stream<GroupId> groups() {
        return IntStream.rangeClosed(0, settings.tokenGroups()).mapToObj(GroupId::new);
    }

    private boolean isComplete(GroupId group) {
        return raft.holds(group.uuid(settings.clusterName())) && !raft.recovering(group);
    }

    /** Returns false if a log has no entry. */
    private boolean write(ClusterKey key) throws IOException {
        Instant lastChange = lastChange();
        // Version 1.0.0 may have run again since an earlier attempt, so nothing of that is kept.
        Directories.delete(directory);
        Files.createDirectories(
                work, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        try {
            Disk.REAL.sync(configuration.node().dataDirectory());
            RaftSettings copy = copyIn(work.resolve("raft"));
            List<Position> positions = ForcedNewCluster.fromReplica(raft.root(), copy);
            if (positions.stream().anyMatch(position -> position.index() < 0)) {
                return false;
            }
            Path snapshots = takeSnapshotsOf(copy);
            SnapshotCheck.checkAll(snapshots, settings.tokenGroups());
            Manifest manifest = manifest(lastChange, positions, snapshots);
            BackupFile.write(OLD_FORMAT, file, manifest, snapshots, key, new BackupProgress(LOG::info));
            return true;
        } finally {
            Directories.delete(work);
        }
    }

    /**
     * A restore repeats the revocations since the time of the backup. That must be the time of the data, which is much
     * earlier on a node that comes back late.
     */
    private Instant lastChange() throws IOException {
        Instant latest = Instant.EPOCH;
        for (GroupId group : groups().toList()) {
            for (Path entry : Disk.files(raft.current(group.uuid(settings.clusterName())))) {
                Instant written = Files.getLastModifiedTime(entry).toInstant();
                if (entry.getFileName().toString().startsWith("log_") && written.isAfter(latest)) {
                    latest = written;
                }
            }
        }
        return Collections.min(List.of(latest, TimeOfDay.CLOCK.instant())).truncatedTo(ChronoUnit.MILLIS);
    }

    /** A cluster that never starts. Creating it applies the log to copies of the databases, and takes snapshots. */
    private RaftSettings copyIn(Path target) {
        return new RaftSettings(
                settings.clusterName().equals("copy") ? "other-copy" : "copy",
                settings.self(),
                List.of(settings.selfPeer()),
                settings.tokenGroups(),
                target,
                null,
                RaftSettings.DEFAULT_ELECTION_TIMEOUT_MIN,
                RaftSettings.DEFAULT_ELECTION_TIMEOUT_MAX,
                RaftSettings.DEFAULT_SNAPSHOT_THRESHOLD);
    }

    private Path takeSnapshotsOf(RaftSettings copy) throws IOException {
        Path snapshots = Files.createDirectory(work.resolve("groups"));
        DataDirectory source = new DataDirectory(copy.dataDirectory());
        for (GroupId group : groups().toList()) {
            Files.move(
                    source.current(group.uuid(copy.clusterName())).resolveSibling("sm"),
                    snapshots.resolve(group.toString()));
        }
        return snapshots;
    }

    private Manifest manifest(Instant created, List<Position> positions, Path snapshots) throws IOException {
        return new Manifest(
                Manifest.FORMAT,
                settings.clusterName(),
                settings.self(),
                OLD_VERSION,
                created.toString(),
                configuration.crypto().mechanisms().approvedOnly(),
                settings.tokenGroups(),
                positions.stream()
                        .map(it -> new Manifest.Group(it.group().toString(), it.term(), it.index()))
                        .toList(),
                BackupFile.digests(snapshots));
    }

    private ConversionException failure(Exception cause) {
        String line = "the data of version " + OLD_VERSION + " is not converted, because no backup can be saved in "
                + directory + ": " + cause.getMessage();
        for (Throwable each = cause; each != null; each = each.getCause()) {
            if (each instanceof DamagedException) {
                return ConversionException.permanent(line + "; see docs/operate/upgrading.md", cause);
            }
        }
        return ConversionException.temporary(line, cause);
    }
}

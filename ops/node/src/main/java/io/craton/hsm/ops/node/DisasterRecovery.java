package io.craton.hsm.ops.node;

import io.craton.hsm.core.file.AtomicFiles;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.ClusterKeyException;
import io.craton.hsm.formats.file.Directories;
import io.craton.hsm.ops.backup.BackupException;
import io.craton.hsm.ops.backup.BackupFile;
import io.craton.hsm.ops.backup.BackupProgress;
import io.craton.hsm.ops.backup.Manifest;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.config.NodeConfiguration.Member;
import io.craton.hsm.ops.keyring.KeyFileAccess;
import io.craton.hsm.ops.keyring.unseal.MemberFile;
import io.craton.hsm.ops.node.restore.LaterChanges;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.RaftSettings;
import io.craton.hsm.raft.RaftStartException;
import io.craton.hsm.raft.storage.BootstrapMarker;
import io.craton.hsm.raft.storage.ForcedNewCluster;
import io.craton.hsm.raft.storage.ForcedNewCluster.Position;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/**
 * Creates a single-node cluster on a stopped node, either from the node's own data after the loss of a majority, or
 * from a backup. No existing data is deleted, and an interrupted run can be repeated.
 */
public final class DisasterRecovery {
    private final NodeConfiguration configuration;
    private final KeyFileAccess keyFile;
    private final Path raft;
    private final Path draft;
    private final BackupProgress progress;

    /**
     * @param configuration the node's configuration, with the name of the new cluster
     * @param lines gets the progress with a large backup
     */
    public DisasterRecovery(NodeConfiguration configuration, KeyFileAccess keyFile, Consumer<String> lines) {
        this.progress = new BackupProgress(lines);
        this.keyFile = keyFile;
        this.configuration = configuration;
        this.raft = raftDirectory(configuration);
        this.draft = raft.resolveSibling("raft.draft");
    }

    static Path raftDirectory(NodeConfiguration configuration) {
        return configuration.node().dataDirectory().resolve("raft");
    }

    /** A backup, and what restoring it undoes. */
    public record Restored(Manifest manifest, LaterChanges changes) {}

    /** The recovered log positions, and the directory of the previous data, which a dry run does not create. */
    public record Result(List<Position> positions, Path previousData) {}

    /**
     * Recovers from this node's own data.
     *
     * @param apply false for a dry run
     * @throws NodeStartException with a one-line message
     */
    public Result recover(boolean apply) throws NodeStartException {
        Path previousData =
                raft.resolveSibling("raft.before-" + configuration.cluster().name());
        try (DataDirectory _ = DataDirectory.open(configuration.node().dataDirectory());
                ClusterKey key = keyFile.load(configuration)) {
            ClusterKeyCheck.check(
                    key, configuration.cluster().keyFile(), configuration.node().dataDirectory());
            Path source = Files.exists(raft) ? raft : previousData;
            if (source.equals(raft) && Files.exists(previousData)) {
                throw new NodeStartException("this node was already recovered and its previous data is in "
                        + previousData + "; to recover from that data again, move " + raft + " away");
            }
            Directories.delete(draft);
            List<Position> positions = ForcedNewCluster.fromReplica(source, into(draft));
            if (apply) {
                new MemberFile(configuration.node().dataDirectory()).delete();
                if (source.equals(raft)) {
                    AtomicFiles.move(raft, previousData);
                }
                AtomicFiles.move(draft, raft);
            } else {
                Directories.delete(draft);
            }
            return new Result(positions, previousData);
        } catch (IOException e) {
            throw unusable(e);
        } catch (RaftStartException | ClusterKeyException e) {
            throw new NodeStartException(String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Checks that a backup can be restored. The node may be running; its data is not changed.
     *
     * @param auditLogs see {@link #restore}
     * @throws NodeStartException with a one-line message
     */
    public Restored verify(Path backup, List<Path> auditLogs) throws NodeStartException {
        try (ClusterKey key = keyFile.load(configuration)) {
            Files.createDirectories(configuration.node().dataDirectory());
            Path trial = raft.resolveSibling("backup.trial");
            try (DataDirectory _ = DataDirectory.open(trial)) {
                return withChanges(trialRestore(backup, key, trial), auditLogs);
            }
        } catch (IOException e) {
            throw unusable(e);
        } catch (BackupException | RaftStartException | ClusterKeyException e) {
            throw new NodeStartException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Restores into {@code trial}, after deleting the leftovers of an interrupted check. */
    private Manifest trialRestore(Path backup, ClusterKey key, Path trial)
            throws IOException, BackupException, NodeStartException {
        Path work = trial.resolve("work");
        Directories.delete(work);
        try {
            return unpack(backup, key, work.resolve("unpacked"), work.resolve("raft"));
        } finally {
            Directories.delete(trial);
        }
    }

    /**
     * Restores a backup on a node that has no data.
     *
     * @param auditLogs logs of the old cluster, whose later revocations the first start repeats
     * @throws NodeStartException with a one-line message
     */
    public Restored restore(Path backup, List<Path> auditLogs) throws NodeStartException {
        Path unpacked = raft.resolveSibling("backup.unpacked");
        try (DataDirectory _ = DataDirectory.open(configuration.node().dataDirectory());
                ClusterKey key = keyFile.load(configuration)) {
            if (!BootstrapMarker.hasNoData(raft)) {
                throw new NodeStartException(
                        raft
                                + " already exists: a backup can only be restored on a node without data. If this node's data is no longer usable, rename that directory and keep it");
            }
            ClusterKeyCheck.check(
                    key, configuration.cluster().keyFile(), configuration.node().dataDirectory());
            Directories.delete(unpacked);
            Directories.delete(draft);
            Restored restored = withChanges(unpack(backup, key, unpacked, draft), auditLogs);
            restored.changes().saveTo(draft);
            new MemberFile(configuration.node().dataDirectory()).delete();
            Directories.delete(raft);
            AtomicFiles.move(draft, raft);
            Directories.delete(unpacked);
            return restored;
        } catch (IOException e) {
            throw unusable(e);
        } catch (BackupException | RaftStartException | ClusterKeyException e) {
            throw new NodeStartException(String.valueOf(e.getMessage()), e);
        }
    }

    private static Restored withChanges(Manifest manifest, List<Path> auditLogs) throws NodeStartException {
        try {
            return new Restored(manifest, LaterChanges.read(auditLogs, Instant.parse(manifest.created())));
        } catch (IOException e) {
            throw new NodeStartException(
                    "cannot read the audit log: " + e + "; name another with --audit-log, or use --no-audit-log", e);
        }
    }

    /** Creates a Raft directory from a backup. */
    private Manifest unpack(Path backup, ClusterKey key, Path unpacked, Path directory)
            throws BackupException, NodeStartException {
        Manifest manifest = BackupFile.unpack(backup, key, unpacked, progress);
        if (manifest.tokenGroups() != configuration.cluster().tokenGroups()) {
            throw new NodeStartException("the backup has " + manifest.tokenGroups()
                    + " token groups, but cluster.token-groups is "
                    + configuration.cluster().tokenGroups());
        }
        if (manifest.approvedMode() && !configuration.crypto().mechanisms().approvedOnly()) {
            throw new NodeStartException("the backup is from a cluster in approved mode; set crypto.profile = fips");
        }
        progress.begin("Loading", backup.toFile().length());
        ForcedNewCluster.fromSnapshots(unpacked, into(directory));
        return manifest;
    }

    private NodeStartException unusable(IOException cause) {
        return new NodeStartException("cannot use " + configuration.node().dataDirectory() + ": " + cause, cause);
    }

    /** The settings of the new single-node cluster. They need no TLS because no listener is started. */
    private RaftSettings into(Path directory) {
        Member self = configuration.cluster().nodes().stream()
                .filter(member -> member.name().equals(configuration.node().name()))
                .findFirst()
                .orElseThrow();
        return new RaftSettings(
                configuration.cluster().name(),
                self.name(),
                List.of(new RaftPeer(self.name(), self.host(), self.raftPort(), self.actorPort())),
                configuration.cluster().tokenGroups(),
                directory,
                null,
                RaftSettings.DEFAULT_ELECTION_TIMEOUT_MIN,
                RaftSettings.DEFAULT_ELECTION_TIMEOUT_MAX,
                RaftSettings.DEFAULT_SNAPSHOT_THRESHOLD);
    }
}

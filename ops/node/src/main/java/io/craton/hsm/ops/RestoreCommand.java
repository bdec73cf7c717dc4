package io.craton.hsm.ops;

import io.craton.hsm.ops.backup.Manifest;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.keyring.KeyFileAccess;
import io.craton.hsm.ops.node.DisasterRecovery;
import io.craton.hsm.ops.node.FetchedBackup;
import io.craton.hsm.ops.node.NodeStartException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Restores a cluster from a backup. */
@Command(
        name = "restore",
        mixinStandardHelpOptions = true,
        description = {
            "Create a single-node cluster from a backup. The node must have no data.",
            "Requires the cluster key file of the cluster that was backed up.",
            "With audit logs of that cluster, list what changed after the backup, and repeat the revocations."
        },
        footer = {"", "See docs/operate/disasters.md for the full procedure."})
final class RestoreCommand extends ConfiguredCommand {
    @Option(
            names = "--check",
            description = "Verify the backup, list its contents and exit. The node can keep running.")
    private boolean check;

    @Option(
            names = "--stored",
            description =
                    "Fetch the backup from the directory or bucket in the configuration. BACKUP is then the name of"
                            + " a backup, or the name of the old cluster for its newest backup.")
    private boolean stored;

    @Option(
            names = "--audit-log",
            paramLabel = "DIRECTORY",
            description =
                    "An audit directory of a node of the old cluster, or an audit export. Repeat it for each node."
                            + " The log in this node's data directory is read too.")
    private List<Path> auditLogs = new ArrayList<>();

    @Option(names = "--no-audit-log", description = "Do not read the log in this node's data directory.")
    private boolean ignoresOwnLog;

    @Parameters(paramLabel = "BACKUP", description = "A file created by craton-admin backup create.")
    private Path backup = Path.of("");

    @Mixin
    private UnsealOptions unseal = new UnsealOptions();

    @Override
    void run(NodeConfiguration configuration) throws NodeStartException {
        if (!stored) {
            run(configuration, backup);
            return;
        }
        try (FetchedBackup fetched = FetchedBackup.of(configuration, backup.toString())) {
            print("Fetched " + fetched.file().getFileName() + "."
                    + (fetched.older().isEmpty() ? "" : " Older backups: " + String.join(", ", fetched.older()) + "."));
            run(configuration, fetched.file());
        }
    }

    private void run(NodeConfiguration configuration, Path file) throws NodeStartException {
        List<Path> logs = new ArrayList<>(auditLogs);
        Path ownLog = configuration.node().dataDirectory().resolve("audit");
        if (!ignoresOwnLog && Files.isDirectory(ownLog)) {
            logs.add(ownLog);
        }
        DisasterRecovery.Restored restored;
        try (KeyFileAccess keyFile = unseal.open(configuration)) {
            DisasterRecovery recovery = new DisasterRecovery(configuration, keyFile, this::print);
            restored = check ? recovery.verify(file, logs) : recovery.restore(file, logs);
        }
        Manifest manifest = restored.manifest();
        print("Backup of " + manifest.cluster() + ", created on " + manifest.node() + " at " + manifest.created()
                + " by version " + manifest.version() + ": all files are intact.");
        manifest.groups().forEach(it -> print(it.name() + ": up to entry " + it.index() + " of term " + it.term()));
        restored.changes().report().forEach(this::print);
        if (!check) {
            print(configuration.node().name() + " is the only member of "
                    + configuration.cluster().name()
                    + ". Start it, then add the other nodes with empty data directories.");
            print("If the alert audit-log-problem starts, run 'craton-admin audit renew "
                    + configuration.node().name() + "'.");
        }
    }
}

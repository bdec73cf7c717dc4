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
            "Restore a backup as a new single-node cluster.",
            "You need a node without data, and the old cluster's key file. If you have the old audit logs,"
                    + " the command lists the changes made after the backup, and repeats any revocations among them."
        },
        footer = {"", "See docs/operate/disasters.md for the full procedure."})
final class RestoreCommand extends ConfiguredCommand {
    @Option(names = "--check", description = "Only verify the backup and list its contents. The node can keep running.")
    private boolean check;

    @Option(
            names = "--stored",
            description = "Fetch the backup from the configured directory or bucket. BACKUP is then a backup's"
                    + " name, or a cluster's name for its newest backup.")
    private boolean stored;

    @Option(
            names = "--audit-log",
            paramLabel = "DIRECTORY",
            description = "An old node's audit directory, or an audit export. Repeat it for each node.")
    private List<Path> auditLogs = new ArrayList<>();

    @Option(
            names = "--no-audit-log",
            description = "Ignore the audit log in this node's data directory, which is otherwise read too.")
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

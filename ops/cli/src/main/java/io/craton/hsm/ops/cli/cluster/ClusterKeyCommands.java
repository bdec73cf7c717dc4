package io.craton.hsm.ops.cli.cluster;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi.KeyRing;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi.RingKey;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi.SealedWithOldKey;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.OperationCommand;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code cluster key} commands, which rotate the cluster key. */
@Command(
        name = "key",
        description = {
            "Rotate and protect the cluster key.",
            "The cluster key is the master key that encrypts the cluster's data. To rotate it, run begin,"
                    + " activate and finish."
        },
        subcommands = {
            ClusterKeyCommands.Status.class,
            ClusterKeyCommands.Begin.class,
            ClusterKeyCommands.Activate.class,
            ClusterKeyCommands.Finish.class,
            KeyProtectionCommands.Show.class,
            KeyProtectionCommands.Protect.class
        })
final class ClusterKeyCommands {
    private ClusterKeyCommands() {}

    @Command(
            name = "status",
            description = "Show which cluster keys each node has, and how much data still uses an old one.")
    static final class Status extends AdminCommand {
        @Override
        public Integer call() throws CliException {
            return show(
                    client().call(ClusterKeyApi.SHOW),
                    keys -> table(keys)
                            + (keys.waitingFor() == null ? "" : "\n" + PlainText.of(keys.waitingFor()) + "\n"));
        }
    }

    private static String table(KeyRing keys) {
        TextTable table = new TextTable("KEY", "STATE", "STORED BY", "USED EXCLUSIVELY BY");
        for (RingKey key : keys.keys()) {
            String id = key.id();
            boolean added = key.storedBy() != null;
            table.row(id, state(keys, id), added ? key.storedBy() : "all", key.usedBy());
        }
        return keys.left().isEmpty() ? table.toString() : table + "\n" + remaining(keys.left());
    }

    private static String remaining(List<SealedWithOldKey> remaining) {
        TextTable table = new TextTable("OLD KEY IN USE ON", "GROUP", "RECORDS", "SNAPSHOTS", "LOG ENTRIES");
        for (SealedWithOldKey replica : remaining) {
            table.row(replica.node(), replica.group(), replica.records(), replica.snapshots(), replica.logEntries());
        }
        return table.toString();
    }

    private static String state(KeyRing keys, String id) {
        if (id.equals(keys.active())) {
            return "active";
        }
        return id.equals(keys.coming()) ? "pending" : "old";
    }

    @Command(name = "begin")
    static final class Begin extends OperationCommand {
        Begin() {
            super(AdminOperation.CLUSTER_KEY_BEGIN);
        }

        @Override
        public Integer call() throws CliException {
            progress("Generating key...");
            return report(
                    client().call(ClusterKeyApi.BEGIN),
                    keys -> "Key " + keys.coming() + " is being distributed to all nodes.");
        }
    }

    @Command(name = "activate")
    static final class Activate extends OperationCommand {
        Activate() {
            super(AdminOperation.CLUSTER_KEY_ACTIVATE);
        }

        @Override
        public Integer call() throws CliException {
            progress("Checking that all nodes have the key...");
            return report(
                    client().call(ClusterKeyApi.ACTIVATE),
                    keys -> "All nodes now seal data with key " + keys.active() + ".");
        }
    }

    @Command(
            name = "finish",
            description = {
                "Delete the old cluster keys once no data needs them.",
                "First makes and checks a backup under the new key. Expect about two minutes in a small cluster, or 15 more if a node has crashed."
            })
    static final class Finish extends AdminCommand {
        private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

        @Option(names = "--timeout", paramLabel = "SECONDS", description = "Maximum time to wait (default: 1800).")
        private int waitSeconds = 1_800;

        @Option(
                names = "--old-key-saved",
                description = "Confirm that you have a copy of the old key for the earlier backups, or need none of"
                        + " them. Required if the cluster has made a backup.")
        private boolean isOldKeySaved;

        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        public Integer call() throws CliException, InterruptedException {
            AdminClient client = client();
            confirmation.require(
                    () ->
                            "This deletes the old cluster keys from all nodes. Older backups can then be restored only with a copy of the old key file.");
            awaitResealing(client);
            progress("Making a backup under the new key...");
            return report(
                    client.patient()
                            .call(ClusterKeyApi.FINISH, new ClusterKeyApi.FinishRequest(isOldKeySaved ? true : null)),
                    keys -> "Key " + keys.active() + " is now the only cluster key."
                            + (keys.backup() == null ? "" : " It opens the new backup " + keys.backup() + "."));
        }

        /** When the time is up, the refusal of the request says what is left. */
        private void awaitResealing(AdminClient client) throws CliException, InterruptedException {
            long deadline = System.nanoTime() + Duration.ofSeconds(waitSeconds).toNanos();
            String reported = "";
            while (System.nanoTime() - deadline < 0) {
                ClusterKeyApi.KeyRing keys = client.call(ClusterKeyApi.SHOW).value();
                String waiting = keys.waitingFor();
                if (waiting == null) {
                    return;
                }
                if (!isOldKeySaved && Boolean.TRUE.equals(keys.backupsNeedOldKey())) {
                    throw new CliException(
                            ExitCode.FAILED,
                            "The backups made so far need the old key. Copy a node's key file, which has both keys now,"
                                    + " to a safe place. Then add --old-key-saved.");
                }
                if (!waiting.equals(reported)) {
                    note(waiting + " Waiting...");
                    reported = waiting;
                }
                Thread.sleep(POLL_INTERVAL);
            }
        }
    }
}

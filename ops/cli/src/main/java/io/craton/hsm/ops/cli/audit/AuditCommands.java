package io.craton.hsm.ops.cli.audit;

import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.audit.AuditApi;
import io.craton.hsm.ops.api.audit.AuditApi.LogStatus;
import io.craton.hsm.ops.api.audit.AuditApi.TreeStatus;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code audit} commands. */
@Command(
        name = "audit",
        description = "Search, export and verify the audit log.",
        subcommands = {
            AuditCommands.Status.class,
            AuditCommands.Keys.class,
            AuditCommands.Renew.class,
            AuditExport.class,
            AuditVerify.class,
            AuditProofs.OfRecord.class,
            AuditProofs.OfGrowth.class,
            AuditProofs.Check.class,
            AuditSearch.class
        })
public final class AuditCommands {
    private AuditCommands() {}

    @Command(
            name = "status",
            description = "Show whether each node's audit log is intact and protected against changes.")
    static final class Status extends AdminCommand {
        @Override
        public Integer call() throws CliException {
            Response<TreeStatus> tree = client().call(AuditApi.STATUS);
            show(tree, Status::table);
            return tree.value().logs().stream().allMatch(log -> log.broken() == null) ? ExitCode.OK : ExitCode.FAILED;
        }

        private static String table(TreeStatus tree) {
            TextTable table = new TextTable("NODE", "LAST ANCHORED", "ANCHORED AT", "PROBLEM");
            tree.logs().forEach(log -> table.row(log.node(), log.anchored(), log.time(), log.broken()));
            return table.toString();
        }
    }

    @Command(
            name = "keys",
            description = {
                "Print the public keys that verify the audit log.",
                "Save them outside the cluster as soon as you create it. 'audit verify' needs them to"
                        + " check signatures."
            })
    static final class Keys extends AdminCommand {
        @Override
        public Integer call() throws CliException {
            List<LogStatus> logs = client().call(AuditApi.STATUS).value().logs();
            print(logs, () -> PlainText.lines(logs.stream().map(LogStatus::key).toList()));
            return ExitCode.OK;
        }
    }

    @Command(
            name = "renew",
            description = {
                "Let a node start a new audit log, after its old one was lost or damaged.",
                "Auditors will still see that this happened."
            })
    static final class Renew extends AdminCommand {
        @Parameters(paramLabel = "NODE", description = "Node name.")
        private String node = "";

        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        public Integer call() throws CliException {
            confirmation.require(() -> "This ends the integrity checks of the current audit log of " + node + ".");
            return report(
                    client().call(AuditApi.RENEW, new Empty(), node),
                    it -> it.changed()
                            ? "Node " + node + " may start a new audit log."
                            : "No audit log is known for node " + node + ".");
        }
    }
}

package io.craton.hsm.ops.cli.audit;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.ClusterText;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code audit} commands. */
@Command(
        name = "audit",
        description = "Inspect, export and verify audit logs.",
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
            description =
                    "Show how far each node's audit log is protected against changes, and any integrity problems.")
    static final class Status extends AdminCommand {
        @Override
        public Integer call() throws CliException {
            JsonNode tree = client().call(AdminOperation.AUDIT_STATUS);
            print(tree, () -> table(tree));
            return ClusterText.stream(tree.path("logs")).noneMatch(log -> log.has("broken"))
                    ? ExitCode.OK
                    : ExitCode.FAILED;
        }

        private static String table(JsonNode tree) {
            TextTable table = new TextTable("NODE", "LAST ANCHORED", "ANCHORED AT", "PROBLEM");
            tree.path("logs")
                    .forEach(log -> table.row(
                            log.path("node").asText(),
                            log.path("anchored").asText(),
                            log.path("time").asText(),
                            log.path("broken").asText()));
            return table.toString();
        }
    }

    @Command(
            name = "keys",
            description = {
                "Print the nodes' public audit keys, one per line.",
                "Save them outside the cluster right after you create it, for use with 'audit verify --audit-keys'."
            })
    static final class Keys extends AdminCommand {
        @Override
        public Integer call() throws CliException {
            JsonNode tree = client().call(AdminOperation.AUDIT_STATUS);
            print(
                    tree.path("logs"),
                    () -> ClusterText.stream(tree.path("logs"))
                            .map(log -> PlainText.of(log.path("key").asText()) + System.lineSeparator())
                            .collect(Collectors.joining()));
            return ExitCode.OK;
        }
    }

    @Command(
            name = "renew",
            description = {
                "Allow a node to start a new audit log after an integrity failure or the loss of its" + " disk.",
                "The earlier failure remains on record in the audit tree."
            })
    static final class Renew extends AdminCommand {
        @Parameters(paramLabel = "NODE", description = "Node name.")
        private String node = "";

        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        public Integer call() throws CliException {
            confirmation.require(() -> "This ends the integrity checks of the current audit log of " + node + ".");
            JsonNode answer = client().call(AdminOperation.AUDIT_RENEW, node);
            return done(
                    answer,
                    answer.path("changed").asBoolean()
                            ? "Node " + node + " may start a new audit log."
                            : "No audit log is known for node " + node + ".");
        }
    }
}

package io.craton.hsm.ops.cli.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Commands for changes that require approval. */
@Command(
        name = "approval",
        description = "List, approve and deny changes that require approval.",
        footer = "The last approval executes the change. If the request contains a secret or logs in to a token, the"
                + " requester must run the command again.",
        subcommands = {
            ApprovalCommands.List.class,
            ApprovalCommands.Show.class,
            ApprovalCommands.Approve.class,
            ApprovalCommands.Deny.class,
            ApprovalRuleCommands.Rules.class,
            ApprovalRuleCommands.Require.class
        })
public final class ApprovalCommands {

    private ApprovalCommands() {}

    private static String change(JsonNode approval) {
        return approval.path("description").asText();
    }

    @Command(
            name = "list",
            description = "List pending and recently closed requests: your own, and those for changes that you are"
                    + " permitted to make.")
    static final class List extends AdminCommand {
        @Override
        public Integer call() throws CliException {
            JsonNode found = client().call(AdminOperation.APPROVAL_LIST);
            print(found, () -> table(found));
            return ExitCode.OK;
        }

        private static String table(JsonNode found) {
            TextTable table = new TextTable("APPROVAL", "REQUESTED BY", "STATE", "APPROVED BY", "EXPIRES", "CHANGE");
            for (JsonNode approval : found.path("approvals")) {
                table.row(
                        approval.path("approval").asText(),
                        approval.path("operator").asText(),
                        approval.path("state").asText(),
                        approvers(approval),
                        approval.path("open").asBoolean()
                                ? approval.path("until").asText()
                                : "-",
                        change(approval));
            }
            return table.toString();
        }

        private static String approvers(JsonNode approval) {
            var names = approval.path("approvedBy").findValuesAsText("operator");
            return names.size() + " of " + approval.path("needed").asInt()
                    + (names.isEmpty() ? "" : ": " + String.join(", ", names));
        }
    }

    /** A command that takes the ID of a request. */
    private abstract static class SingleRequest extends AdminCommand {
        @Parameters(paramLabel = "APPROVAL", description = "Request ID, as shown by 'approval list'.")
        private String approval = "";

        final JsonNode request(AdminOperation operation) throws CliException {
            return client().call(operation, approval);
        }

        /** Prints the details and the state of a request. */
        final int show(JsonNode found) {
            print(found, () -> {
                TextTable facts = new TextTable(
                                "APPROVAL", found.path("approval").asText())
                        .row("change", change(found))
                        .row("operation", found.path("operation").asText())
                        .row("API request", found.path("request").asText())
                        .row("requested by", found.path("operator").asText())
                        .row("requested at", found.path("askedAt").asText())
                        .row("expires", found.path("until").asText())
                        .row("approvals required", found.path("needed").asText());
                found.path("approvedBy")
                        .forEach(vote -> facts.row(
                                "approved by",
                                vote.path("operator").asText() + " at "
                                        + vote.path("at").asText()));
                if (found.has("response")) {
                    facts.row("response", found.path("response").asText());
                }
                return facts.row("state", found.path("words").asText()).toString();
            });
            return ExitCode.OK;
        }
    }

    @Command(name = "show", description = "Show the details of a request. Secrets are omitted.")
    static final class Show extends SingleRequest {
        @Override
        public Integer call() throws CliException {
            return show(request(AdminOperation.APPROVAL_SHOW));
        }
    }

    @Command(
            name = "approve",
            description = "Approve another operator's request. Review it first with 'approval show'."
                    + " Exits with code 1 if this is the last approval and the change fails.")
    static final class Approve extends SingleRequest {
        @Override
        public Integer call() throws CliException {
            JsonNode approved = request(AdminOperation.APPROVAL_APPROVE);
            show(approved);
            return approved.has("failure") ? ExitCode.FAILED : ExitCode.OK;
        }
    }

    @Command(name = "deny", description = "Deny a request. This is final.")
    static final class Deny extends SingleRequest {
        @Override
        public Integer call() throws CliException {
            return show(request(AdminOperation.APPROVAL_DENY));
        }
    }
}

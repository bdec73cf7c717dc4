package io.craton.hsm.ops.cli.operator;

import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.operator.ApprovalApi;
import io.craton.hsm.ops.api.operator.ApprovalEntry;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Commands for changes that require approval. */
@Command(
        name = "approval",
        description = "Review, approve and deny requests that need approval.",
        footer = "The last approval carries out the change. If the change needs a PIN or another secret, the"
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

    @Command(
            name = "list",
            description = {
                "List pending and recent requests.",
                "You see your own, and those for changes that your roles permit."
            })
    static final class List extends AdminCommand {
        @Override
        public Integer call() throws CliException {
            return show(client().call(ApprovalApi.LIST), List::table);
        }

        private static String table(ApprovalApi.Approvals found) {
            TextTable table = new TextTable("APPROVAL", "REQUESTED BY", "STATE", "APPROVED BY", "EXPIRES", "CHANGE");
            for (ApprovalEntry approval : found.approvals()) {
                table.row(
                        approval.approval(),
                        approval.operator(),
                        approval.state(),
                        approvers(approval),
                        approval.open() ? approval.until() : "-",
                        approval.description());
            }
            return table.toString();
        }

        private static String approvers(ApprovalEntry approval) {
            var names = approval.approvedBy().stream()
                    .map(ApprovalEntry.Vote::operator)
                    .toList();
            return names.size() + " of " + approval.needed() + (names.isEmpty() ? "" : ": " + String.join(", ", names));
        }
    }

    /** A command that takes the ID of a request. */
    private abstract static class SingleRequest extends AdminCommand {
        @Parameters(paramLabel = "APPROVAL", description = "Request ID, as shown by 'approval list'.")
        private String approval = "";

        final Response<ApprovalEntry> request(Endpoint<Empty, ApprovalEntry> endpoint) throws CliException {
            return client().call(endpoint, new Empty(), approval);
        }

        /** Prints the details and the state of a request. */
        final int show(Response<ApprovalEntry> response) {
            return show(response, found -> {
                TextTable facts = new TextTable("APPROVAL", found.approval()).row("change", found.description());
                if (found.access() instanceof ApprovalEntry.KeyAccess access) {
                    access.describe().forEach(facts::row);
                } else {
                    facts.row("operation", found.operation()).row("API request", found.request());
                }
                facts.row("requested by", found.operator())
                        .row("requested at", found.askedAt())
                        .row("expires", found.until())
                        .row("approvals required", found.needed());
                found.approvedBy().forEach(vote -> facts.row("approved by", vote.operator() + " at " + vote.at()));
                if (found.response() != null) {
                    facts.row("response", found.response());
                }
                return facts.row("state", found.words()).toString();
            });
        }
    }

    @Command(name = "show", description = "Show the details of a request. Secrets are omitted.")
    static final class Show extends SingleRequest {
        @Override
        public Integer call() throws CliException {
            return show(request(ApprovalApi.SHOW));
        }
    }

    @Command(
            name = "approve",
            description = {
                "Approve another operator's request.",
                "Review it first with 'approval show'. Exits with code 1 if the approved change fails."
            })
    static final class Approve extends SingleRequest {
        @Override
        public Integer call() throws CliException {
            Response<ApprovalEntry> approved = request(ApprovalApi.APPROVE);
            show(approved);
            return approved.value().failure() == null ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    @Command(name = "deny", description = "Deny a request, or end the key access that it gave. This is final.")
    static final class Deny extends SingleRequest {
        @Override
        public Integer call() throws CliException {
            return show(request(ApprovalApi.DENY));
        }
    }
}

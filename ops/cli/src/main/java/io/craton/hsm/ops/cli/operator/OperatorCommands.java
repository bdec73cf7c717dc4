package io.craton.hsm.ops.cli.operator;

import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.PageRequest;
import io.craton.hsm.ops.api.operator.ActionResult;
import io.craton.hsm.ops.api.operator.OperatorApi;
import io.craton.hsm.ops.api.operator.OperatorApi.OperatorName;
import io.craton.hsm.ops.api.operator.OperatorEntry;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.Paging;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code operator} commands: operators, their sign-ins and identity providers. */
@Command(
        name = "operator",
        description = "Manage the people who run the cluster, their roles and how they sign in.",
        subcommands = {
            OperatorCommands.List.class,
            OperatorCommands.Unlock.class,
            OperatorCommands.ResetSecondFactor.class,
            OperatorCommands.EndSessions.class,
            RoleCommands.Roles.class,
            RoleCommands.Grant.class,
            RoleCommands.Ungrant.class,
            RoleCommands.Policy.class,
            ProviderCommands.class,
            OperatorCertificateCommands.class,
            BreakGlassCommands.class
        })
public final class OperatorCommands {
    private OperatorCommands() {}

    @Command(name = "list", description = "List the known operators, with their roles and sessions.")
    static final class List extends AdminCommand {
        @Mixin
        private Paging paging = new Paging();

        @Override
        public Integer call() throws CliException {
            AdminClient client = client();
            paging.print(
                    this,
                    "operators",
                    (cursor, limit) -> client.call(OperatorApi.LIST, new PageRequest(cursor, limit)),
                    List::table);
            return ExitCode.OK;
        }

        /** One row per session, or a single row for an operator without sessions. */
        private static String table(OperatorApi.Operators found) {
            TextTable table = new TextTable(
                    "PROVIDER",
                    "NAME",
                    "SESSION",
                    "SOURCE",
                    "SIGNED IN",
                    "LAST USED",
                    "LOCKED UNTIL",
                    "SECOND FACTOR",
                    "ROLES");
            for (OperatorEntry operator : found.operators()) {
                if (operator.sessions().isEmpty()) {
                    row(table, operator, null);
                }
                operator.sessions().forEach(session -> row(table, operator, session));
            }
            return table.toString();
        }

        private static void row(TextTable table, OperatorEntry operator, OperatorEntry.@Nullable Session session) {
            table.row(
                    operator.provider(),
                    operator.name(),
                    session == null ? "" : session.id(),
                    session == null ? "" : session.source(),
                    session == null ? "" : session.openedAt(),
                    session == null ? "" : session.lastUsed(),
                    operator.lockedUntil(),
                    operator.secondFactor() ? "enrolled" : "",
                    operator.roles());
        }
    }

    /** Base class of the actions on a single operator. */
    private abstract static class Act extends AdminCommand {
        @Parameters(
                index = "0",
                paramLabel = "PROVIDER",
                description = "The sign-in provider, as shown by 'operator list'.")
        private String provider = "";

        @Parameters(index = "1", paramLabel = "NAME", description = "The operator's name.")
        private String name = "";

        final int act(Endpoint<OperatorName, ActionResult> endpoint) throws CliException {
            return report(
                    client().call(endpoint, new OperatorName(provider, name)),
                    it -> provider + ":" + name + ": " + it.words());
        }
    }

    @Command(name = "unlock", description = "Unlock an operator after too many failed sign-ins.")
    static final class Unlock extends Act {
        @Override
        public Integer call() throws CliException {
            return act(OperatorApi.UNLOCK);
        }
    }

    @Command(
            name = "reset-second-factor",
            description = {
                "Reset an operator's one-time codes (MFA) and sign them out.",
                "They set up new codes at their next sign-in."
            })
    static final class ResetSecondFactor extends Act {
        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        public Integer call() throws CliException {
            confirmation.require(() -> "This deletes the operator's second factor and ends their sessions.");
            return act(OperatorApi.RESET_SECOND_FACTOR);
        }
    }

    @Command(
            name = "end-sessions",
            description = "End all sessions of an operator, and deny the open requests that they have approved.")
    static final class EndSessions extends Act {
        @Override
        public Integer call() throws CliException {
            return act(OperatorApi.END_SESSIONS);
        }
    }
}

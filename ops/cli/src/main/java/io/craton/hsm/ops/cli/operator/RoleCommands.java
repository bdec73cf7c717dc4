package io.craton.hsm.ops.cli.operator;

import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.operator.ActionResult;
import io.craton.hsm.ops.api.operator.OperatorApi;
import io.craton.hsm.ops.api.operator.OperatorApi.PolicyChange;
import io.craton.hsm.ops.api.operator.OperatorApi.PolicyView;
import io.craton.hsm.ops.api.operator.RoleApi;
import io.craton.hsm.ops.api.operator.RoleApi.Assignment;
import io.craton.hsm.ops.api.operator.RoleApi.PermissionEntry;
import io.craton.hsm.ops.api.operator.RoleApi.RoleList;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.OperationCommand;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code operator} commands for roles and the sign-in policy. */
final class RoleCommands {
    private RoleCommands() {}

    @Command(name = "roles", description = "Show who has which roles.")
    static final class Roles extends AdminCommand {
        @Option(names = "--permissions", description = "Show what each role permits.")
        private boolean permissions;

        @Override
        public Integer call() throws CliException {
            return show(client().call(RoleApi.LIST), found -> permissions ? permissions(found) : assignments(found));
        }

        private static String assignments(RoleList found) {
            TextTable table = new TextTable("PROVIDER", "TYPE", "NAME", "ROLES", "TOKENS");
            for (Assignment entry : found.assignments()) {
                boolean isGroup = entry.group() != null;
                table.row(
                        entry.provider(),
                        isGroup ? "group" : "operator",
                        isGroup ? entry.group() : entry.name(),
                        entry.roles(),
                        entry.tokens() != null ? entry.tokens() : "(all)");
            }
            return table.toString();
        }

        private static String permissions(RoleList found) {
            TextTable table = new TextTable("ROLES", "MAY");
            for (PermissionEntry entry : found.permissions()) {
                List<String> roles = entry.roles();
                table.row(roles.size() == found.roles().size() ? "all" : roles, entry.meaning());
            }
            return table.toString();
        }
    }

    /** Base class of the commands that change the roles of a group or an operator. */
    private abstract static class Assign extends OperationCommand {
        @Parameters(
                paramLabel = "ROLE",
                arity = "1..*",
                split = ",",
                description = "Roles, as shown by 'operator roles --permissions'.")
        private List<String> roles = new ArrayList<>();

        @Option(
                names = "--provider",
                paramLabel = "PROVIDER",
                description = "The sign-in provider (default: certificate).")
        private String provider = "certificate";

        @Option(
                names = "--group",
                paramLabel = "GROUP",
                description = "An LDAP group's DN, a value of the groups claim, or ou=NAME for certificates.")
        private @Nullable String group;

        @Option(
                names = "--name",
                paramLabel = "NAME",
                description = "One operator, exactly as the provider writes the name.")
        private @Nullable String name;

        @Option(
                names = "--token",
                paramLabel = "LABEL",
                description = "Limit the roles to this token. Repeatable (default: the whole cluster).")
        private @Nullable List<String> tokens;

        private final Endpoint<Assignment, ActionResult> endpoint;

        Assign(Endpoint<Assignment, ActionResult> endpoint) {
            super(endpoint.operation());
            this.endpoint = endpoint;
        }

        @Override
        public final Integer call() throws CliException {
            if ((group == null) == (name == null)) {
                throw new CliException(ExitCode.USAGE, "specify either --group or --name");
            }
            return report(
                    client().call(endpoint, new Assignment(provider, group, name, roles, tokens)), ActionResult::words);
        }
    }

    @Command(
            name = "grant",
            footerHeading = "%nExamples:%n",
            footer = {
                "  craton-admin operator grant approver --name alice",
                "  craton-admin operator grant crypto-officer --group ou=payments \\",
                "      --token payments"
            })
    static final class Grant extends Assign {
        Grant() {
            super(RoleApi.GRANT);
        }
    }

    @Command(
            name = "ungrant",
            footerHeading = "%nExample:%n",
            footer = "  craton-admin operator ungrant approver --name alice")
    static final class Ungrant extends Assign {
        Ungrant() {
            super(RoleApi.REVOKE);
        }
    }

    @Command(
            name = "policy",
            description = "Show or change session timeouts and who needs a one-time code (MFA).",
            footerHeading = "%nExample:%n",
            footer = "  craton-admin operator policy --idle-minutes 10 --absolute-minutes 240")
    static final class Policy extends AdminCommand {
        @Option(
                names = "--idle-minutes",
                paramLabel = "N",
                description = "End sessions after this time without use, 2 to 720.")
        private @Nullable Integer idle;

        @Option(
                names = "--absolute-minutes",
                paramLabel = "N",
                description = "End sessions after this total time, at most 1440.")
        private @Nullable Integer absolute;

        @Option(
                names = "--second-factor",
                paramLabel = "ROLE",
                split = ",",
                description = "The roles that need a one-time code.")
        private @Nullable List<String> roles;

        @Option(
                names = "--certificate-second-factor",
                paramLabel = "RULE",
                description = "exempt or required: whether certificate sign-ins need the code too.")
        private @Nullable String certificates;

        @Override
        public Integer call() throws CliException {
            if (idle == null && absolute == null && roles == null && certificates == null) {
                return show(client().call(OperatorApi.SIGN_IN_POLICY), Policy::table);
            }
            return report(
                    client().call(
                                    OperatorApi.SET_SIGN_IN_POLICY,
                                    new PolicyChange(idle, absolute, roles, certificates)),
                    ActionResult::words);
        }

        private static String table(PolicyView found) {
            TextTable table = new TextTable("SETTING", "VALUE");
            table.row("idle-minutes", found.idleMinutes());
            table.row("absolute-minutes", found.absoluteMinutes());
            table.row("second-factor", found.secondFactorRoles());
            table.row("certificate-second-factor", found.certificateSecondFactor());
            return table.toString();
        }
    }
}

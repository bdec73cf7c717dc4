package io.craton.hsm.ops.cli.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.client.RequestBody;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.ClusterText;
import io.craton.hsm.ops.cli.command.OperationCommand;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code operator} commands for roles and the sign-in policy. */
final class RoleCommands {
    private RoleCommands() {}

    @Command(name = "roles", description = "List the groups and operators that have roles, or what each role permits.")
    static final class Roles extends AdminCommand {
        @Option(names = "--permissions", description = "Show what each role permits.")
        private boolean permissions;

        @Override
        public Integer call() throws CliException {
            JsonNode found = client().call(AdminOperation.ROLE_LIST);
            print(found, () -> permissions ? permissions(found) : assignments(found));
            return ExitCode.OK;
        }

        private static String assignments(JsonNode found) {
            TextTable table = new TextTable("PROVIDER", "TYPE", "NAME", "ROLES", "TOKENS");
            for (JsonNode entry : found.path("assignments")) {
                boolean isGroup = entry.has("group");
                table.row(
                        entry.path("provider").asText(),
                        isGroup ? "group" : "operator",
                        entry.path(isGroup ? "group" : "name").asText(),
                        ClusterText.joined(entry.path("roles")),
                        entry.has("tokens") ? ClusterText.joined(entry.path("tokens")) : "(all)");
            }
            return table.toString();
        }

        private static String permissions(JsonNode found) {
            TextTable table = new TextTable("ROLES", "MAY");
            for (JsonNode entry : found.path("permissions")) {
                JsonNode roles = entry.path("roles");
                table.row(
                        roles.size() == found.path("roles").size() ? "all" : ClusterText.joined(roles),
                        entry.path("meaning").asText());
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
                description =
                        "A group: the DN of an LDAP group, a value of the groups claim, or ou=NAME for certificates.")
        private @Nullable String group;

        @Option(
                names = "--name",
                paramLabel = "NAME",
                description = "One operator, exactly as the provider writes the name.")
        private @Nullable String name;

        @Option(
                names = "--token",
                paramLabel = "LABEL",
                description = "Limit the roles to this token. Repeat it for several (default: the whole cluster).")
        private @Nullable List<String> tokens;

        Assign(AdminOperation operation) {
            super(operation);
        }

        @Override
        public final Integer call() throws CliException {
            if ((group == null) == (name == null)) {
                throw new CliException(ExitCode.USAGE, "specify either --group or --name");
            }
            try (RequestBody body = new RequestBody().put("provider", provider).put("roles", roles)) {
                body.put(group == null ? "name" : "group", Objects.requireNonNullElse(group, name));
                Optional.ofNullable(tokens).ifPresent(labels -> body.put("tokens", labels));
                JsonNode done = send(body);
                return done(done, done.path("words").asText());
            }
        }
    }

    @Command(
            name = "grant",
            footerHeading = "%nExamples:%n",
            footer = {
                "  craton-admin operator grant auditor --provider corp --group cn=audit,dc=example",
                "  craton-admin operator grant approver --name alice",
                "  craton-admin operator grant crypto-officer --group ou=payments --token payments"
            })
    static final class Grant extends Assign {
        Grant() {
            super(AdminOperation.ROLE_GRANT);
        }
    }

    @Command(
            name = "ungrant",
            footerHeading = "%nExample:%n",
            footer = "  craton-admin operator ungrant approver --name alice")
    static final class Ungrant extends Assign {
        Ungrant() {
            super(AdminOperation.ROLE_REVOKE);
        }
    }

    @Command(
            name = "policy",
            description = "Show or change the session limits and who needs a one-time code.",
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
                description = "exempt or required: whether this also applies to client certificates.")
        private @Nullable String certificates;

        @Override
        public Integer call() throws CliException {
            if (idle == null && absolute == null && roles == null && certificates == null) {
                JsonNode found = client().call(AdminOperation.SIGN_IN_POLICY_SHOW);
                print(found, () -> table(found));
                return ExitCode.OK;
            }
            try (RequestBody body = new RequestBody()) {
                Optional.ofNullable(idle).ifPresent(value -> body.put("idleMinutes", value));
                Optional.ofNullable(absolute).ifPresent(value -> body.put("absoluteMinutes", value));
                Optional.ofNullable(roles).ifPresent(value -> body.put("secondFactorRoles", value));
                Optional.ofNullable(certificates).ifPresent(value -> body.put("certificateSecondFactor", value));
                JsonNode done = client().send(AdminOperation.SIGN_IN_POLICY_SET, body);
                return done(done, done.path("words").asText());
            }
        }

        private static String table(JsonNode found) {
            TextTable table = new TextTable("SETTING", "VALUE");
            table.row("idle-minutes", found.path("idleMinutes").asText());
            table.row("absolute-minutes", found.path("absoluteMinutes").asText());
            table.row("second-factor", ClusterText.joined(found.path("secondFactorRoles")));
            table.row(
                    "certificate-second-factor",
                    found.path("certificateSecondFactor").asText());
            return table.toString();
        }
    }
}

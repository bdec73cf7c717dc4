package io.craton.hsm.ops.cli.application;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.ClusterText;
import io.craton.hsm.ops.cli.command.OperationCommand;
import io.craton.hsm.ops.cli.command.Paging;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.cli.command.TokenOption;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code session} commands: sessions and applications of a token. */
@Command(
        name = "session",
        description = "List and close sessions; list and evict applications.",
        subcommands = {
            SessionCommands.List.class,
            SessionCommands.Applications.class,
            SessionCommands.Close.class,
            SessionCommands.Evict.class
        })
public final class SessionCommands {
    private SessionCommands() {}

    @Command(name = "list", description = "List the open sessions of a token.")
    static final class List extends AdminCommand {
        @Mixin
        private TokenOption token = new TokenOption();

        @Option(names = "--process", paramLabel = "ID", description = "List only the sessions of this process.")
        private @Nullable String application;

        @Mixin
        private Paging paging = new Paging();

        @Override
        public Integer call() throws CliException {
            paging.print(
                    this,
                    client(),
                    AdminOperation.SESSION_LIST.pathWith(token.slot(client())),
                    application == null ? "" : "application=" + encoded(application),
                    "sessions",
                    page -> table(page));
            return ExitCode.OK;
        }

        private static String table(JsonNode sessions) {
            TextTable table = new TextTable("SESSION", "APPLICATION", "FROM", "READ-WRITE", "FIPS-APPROVED", "PROCESS");
            for (JsonNode session : sessions.path("sessions")) {
                table.row(
                        session.path("session").asText(),
                        session.path("name").asText(),
                        session.path("source").asText(),
                        session.path("readWrite").asText(),
                        session.path("fipsApproved").asText("-"),
                        session.path("application").asText());
            }
            return table.toString();
        }
    }

    @Command(name = "applications", description = "List the applications that use a token.")
    static final class Applications extends AdminCommand {
        @Mixin
        private TokenOption token = new TokenOption();

        @Mixin
        private Paging paging = new Paging();

        @Override
        public Integer call() throws CliException {
            paging.print(
                    this,
                    client(),
                    AdminOperation.APPLICATION_LIST.pathWith(token.slot(client())),
                    "",
                    "applications",
                    page -> table(page));
            return ExitCode.OK;
        }

        private static String table(JsonNode found) {
            TextTable table =
                    new TextTable("APPLICATION", "FROM", "LOGIN", "NODES", "SESSIONS", "READ-WRITE", "PROCESS");
            for (JsonNode application : found.path("applications")) {
                table.row(
                        application.path("name").asText(),
                        application.path("source").asText(),
                        application.path("login").asText(),
                        ClusterText.joined(application.path("nodes")),
                        application.path("sessions").asText(),
                        application.path("readWriteSessions").asText(),
                        application.path("application").asText());
            }
            return table.toString();
        }
    }

    @Command(name = "close")
    static final class Close extends OperationCommand {
        @Mixin
        private TokenOption token = new TokenOption();

        @Parameters(paramLabel = "SESSION", description = "Session handle, as shown by 'session list'.")
        private String session = "";

        Close() {
            super(AdminOperation.SESSION_CLOSE);
        }

        @Override
        public Integer call() throws CliException {
            String where = token.describe(client());
            JsonNode closed = request(token.slot(client()), session);
            String name = closed.path("name").asText();
            return done(
                    closed, "Session " + session + (name.isEmpty() ? "" : " of " + name) + " closed in " + where + ".");
        }
    }

    @Command(
            name = "evict",
            footer = {"", "Example:", "  craton-admin session evict --token payments billing"})
    static final class Evict extends OperationCommand {
        @Mixin
        private TokenOption token = new TokenOption();

        @Parameters(
                paramLabel = "APPLICATION",
                description =
                        "The name of an application, for all its processes, or the ID of one process. 'session applications' shows both.")
        private String application = "";

        Evict() {
            super(AdminOperation.APPLICATION_EVICT);
        }

        @Override
        public Integer call() throws CliException {
            int slot = token.slot(client());
            String where = token.describe(client());
            JsonNode evicted = request(slot, application);
            String name = evicted.path("name").asText();
            int processes = evicted.path("processes").asInt(1);
            return done(
                    evicted,
                    "Application " + (name.isEmpty() ? application : name) + " evicted from " + where + " (" + processes
                            + (processes == 1 ? " process)." : " processes)."));
        }
    }
}

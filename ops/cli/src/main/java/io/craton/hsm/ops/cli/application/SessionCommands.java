package io.craton.hsm.ops.cli.application;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.PageRequest;
import io.craton.hsm.ops.api.application.SessionApi;
import io.craton.hsm.ops.api.application.SessionApi.SessionPageRequest;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.command.AdminCommand;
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
        description = "List and close the PKCS#11 sessions of applications.",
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

        @Option(names = "--process", paramLabel = "ID", description = "Only the sessions of this process.")
        private @Nullable String application;

        @Mixin
        private Paging paging = new Paging();

        @Override
        public Integer call() throws CliException {
            AdminClient client = client();
            int slot = token.slot(client);
            paging.print(
                    this,
                    "sessions",
                    (cursor, limit) ->
                            client.call(SessionApi.LIST, new SessionPageRequest(application, cursor, limit), slot),
                    List::table);
            return ExitCode.OK;
        }

        private static String table(SessionApi.Sessions sessions) {
            TextTable table = new TextTable("SESSION", "APPLICATION", "FROM", "READ-WRITE", "FIPS-APPROVED", "PROCESS");
            for (SessionApi.Session session : sessions.sessions()) {
                table.row(
                        session.session(),
                        session.name(),
                        session.source(),
                        session.readWrite(),
                        session.fipsApproved(),
                        session.application());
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
            AdminClient client = client();
            int slot = token.slot(client);
            paging.print(
                    this,
                    "applications",
                    (cursor, limit) -> client.call(SessionApi.PROCESSES, new PageRequest(cursor, limit), slot),
                    Applications::table);
            return ExitCode.OK;
        }

        private static String table(SessionApi.Processes found) {
            TextTable table =
                    new TextTable("APPLICATION", "FROM", "LOGIN", "NODES", "SESSIONS", "READ-WRITE", "PROCESS");
            for (SessionApi.ClientProcess application : found.applications()) {
                table.row(
                        application.name(),
                        application.source(),
                        application.login(),
                        application.nodes(),
                        application.sessions(),
                        application.readWriteSessions(),
                        application.application());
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
            return report(
                    client().call(SessionApi.CLOSE, new Empty(), token.slot(client()), session),
                    it -> "Session " + session + (it.name().isEmpty() ? "" : " of " + it.name()) + " closed in " + where
                            + ".");
        }
    }

    @Command(
            name = "evict",
            footer = {"Example:", "  craton-admin session evict --token payments billing"})
    static final class Evict extends OperationCommand {
        @Mixin
        private TokenOption token = new TokenOption();

        @Parameters(
                paramLabel = "APPLICATION",
                description = "An application name or one process ID, as shown by 'session applications'.")
        private String application = "";

        Evict() {
            super(AdminOperation.APPLICATION_EVICT);
        }

        @Override
        public Integer call() throws CliException {
            String where = token.describe(client());
            return report(
                    client().call(SessionApi.EVICT, new Empty(), token.slot(client()), application),
                    it -> "Application " + (it.name().isEmpty() ? application : it.name()) + " evicted from " + where
                            + " (" + it.processes() + (it.processes() == 1 ? " process)." : " processes)."));
        }
    }
}

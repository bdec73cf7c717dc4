package io.craton.hsm.ops.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.client.RequestBody;
import io.craton.hsm.ops.cli.command.OperationCommand;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code log} commands: the log levels of one node. */
@Command(
        name = "log",
        description = "Show and change the log levels of the node that handles the request (--endpoint).",
        subcommands = {LogCommands.Show.class, LogCommands.SetLevel.class})
public final class LogCommands {
    private LogCommands() {}

    @Command(name = "show")
    static final class Show extends OperationCommand {
        Show() {
            super(AdminOperation.LOG_SHOW);
        }

        @Override
        public Integer call() throws CliException {
            JsonNode log = request();
            print(log, () -> table(log));
            return ExitCode.OK;
        }
    }

    @Command(
            name = "level",
            footer = {
                "Examples:",
                "  craton-admin log level debug --component gateway --minutes 5",
                "  craton-admin log level normal --component gateway"
            })
    static final class SetLevel extends OperationCommand {
        @Parameters(paramLabel = "LEVEL", description = "debug, info, warn, or normal to end a change early.")
        private String level = "";

        @Option(
                names = "--component",
                paramLabel = "NAME",
                description = "A component from 'log show' (default: craton, which is everything except ratis).")
        private String component = "craton";

        @Option(
                names = "--minutes",
                paramLabel = "N",
                description = "Return to the normal level after this time (default: 15).")
        private int minutes = 15;

        SetLevel() {
            super(AdminOperation.LOG_SET_LEVEL);
        }

        @Override
        public Integer call() throws CliException {
            try (RequestBody body = new RequestBody().put("level", level).put("minutes", minutes)) {
                JsonNode log = send(body, component);
                print(log, () -> table(log));
                return ExitCode.OK;
            }
        }
    }

    private static String table(JsonNode log) {
        TextTable table = new TextTable("NODE", "COMPONENT", "LEVEL", "UNTIL");
        for (JsonNode component : log.path("components")) {
            table.row(
                    log.path("node").asText(),
                    component.path("component").asText(),
                    component.path("level").asText(),
                    component.path("until").asText("-"));
        }
        return table.toString();
    }
}

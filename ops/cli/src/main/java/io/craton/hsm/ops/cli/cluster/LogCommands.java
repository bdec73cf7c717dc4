package io.craton.hsm.ops.cli.cluster;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.cluster.NodeApi;
import io.craton.hsm.ops.api.cluster.NodeApi.ComponentLevel;
import io.craton.hsm.ops.api.cluster.NodeApi.LogLevelRequest;
import io.craton.hsm.ops.api.cluster.NodeApi.NodeLog;
import io.craton.hsm.ops.cli.command.OperationCommand;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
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
            return show(client().call(NodeApi.LOG_SHOW), LogCommands::table);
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
            return show(
                    client().call(NodeApi.LOG_SET_LEVEL, new LogLevelRequest(level, minutes), component),
                    LogCommands::table);
        }
    }

    private static String table(NodeLog log) {
        TextTable table = new TextTable("NODE", "COMPONENT", "LEVEL", "UNTIL");
        for (ComponentLevel component : log.components()) {
            table.row(log.node(), component.component(), component.level(), component.until());
        }
        return table.toString();
    }
}

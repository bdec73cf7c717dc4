package io.craton.hsm.ops.cli.cluster;

import io.craton.hsm.ops.api.cluster.NodeApi;
import io.craton.hsm.ops.api.cluster.NodeApi.ComponentLevel;
import io.craton.hsm.ops.api.cluster.NodeApi.LogLevelRequest;
import io.craton.hsm.ops.api.cluster.NodeApi.NodeLog;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code log} commands: the log levels of one node. */
@Command(
        name = "log",
        description = "Control logging on the node that you connect to.",
        subcommands = LogCommands.Level.class)
public final class LogCommands {
    private LogCommands() {}

    @Command(
            name = "level",
            description = "Show the log levels, or change one temporarily.",
            footer = {"Example:", "  craton-admin log level debug --component gateway --minutes 5"})
    static final class Level extends AdminCommand {
        @Parameters(
                arity = "0..1",
                paramLabel = "LEVEL",
                description = "debug, info, warn, or normal to undo a change.")
        private @Nullable String level;

        @Option(
                names = "--component",
                paramLabel = "NAME",
                description = "The component to change (default: craton, which is everything except ratis).")
        private String component = "craton";

        @Option(
                names = "--minutes",
                paramLabel = "N",
                description = "Return to the normal level after this time (default: 15).")
        private int minutes = 15;

        @Override
        public Integer call() throws CliException {
            return show(
                    level == null
                            ? client().call(NodeApi.LOG_SHOW)
                            : client().call(NodeApi.LOG_SET_LEVEL, new LogLevelRequest(level, minutes), component),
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

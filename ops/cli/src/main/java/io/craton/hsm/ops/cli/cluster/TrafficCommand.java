package io.craton.hsm.ops.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.command.OperationCommand;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code cluster traffic} command. */
@Command(
        name = "traffic",
        footerHeading = "%n",
        footer = {"Example:", "  craton-admin cluster traffic --hours 6"})
final class TrafficCommand extends OperationCommand {
    @Option(names = "--hours", paramLabel = "N", description = "Length of the range, 1 to 24. Default: 1.")
    private int hours = 1;

    TrafficCommand() {
        super(AdminOperation.TRAFFIC_SHOW);
    }

    @Override
    public Integer call() throws CliException {
        JsonNode traffic = client().get(AdminOperation.TRAFFIC_SHOW.path() + "?hours=" + hours);
        print(traffic, () -> table(traffic));
        return ExitCode.OK;
    }

    /** Leaves out the steps during which the node was not running. */
    private static String table(JsonNode traffic) {
        TextTable table = new TextTable("FROM", "PER SECOND", "SUCCEEDED", "FAILED", "P50 US", "P99 US");
        for (JsonNode step : traffic.path("steps")) {
            if (step.path("observedSeconds").asDouble() > 0) {
                row(table, step.path("start").asText(), step);
            }
        }
        row(table, "total", traffic.path("total"));
        return table.toString();
    }

    private static void row(TextTable table, String name, JsonNode period) {
        double seconds = period.path("observedSeconds").asDouble();
        table.row(
                name,
                String.format(
                        Locale.ROOT,
                        "%.1f",
                        seconds == 0 ? 0 : period.path("succeeded").asLong() / seconds),
                period.path("succeeded").asText(),
                period.path("failed").asText(),
                MechanismCommands.List.micros(period.path("p50Micros")),
                MechanismCommands.List.micros(period.path("p99Micros")));
    }
}

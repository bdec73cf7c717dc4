package io.craton.hsm.ops.cli.cluster;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.cluster.ClusterApi;
import io.craton.hsm.ops.api.cluster.ClusterApi.TrafficPeriod;
import io.craton.hsm.ops.api.cluster.ClusterApi.TrafficQuery;
import io.craton.hsm.ops.api.cluster.ClusterApi.TrafficView;
import io.craton.hsm.ops.cli.command.OperationCommand;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.program.CliException;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code cluster traffic} command. */
@Command(
        name = "traffic",
        footerHeading = "%n",
        footer = {"  craton-admin cluster traffic --hours 6"})
final class TrafficCommand extends OperationCommand {
    @Option(names = "--hours", paramLabel = "N", description = "Hours to show, 1 to 24 (default: 1).")
    private int hours = 1;

    TrafficCommand() {
        super(AdminOperation.TRAFFIC_SHOW);
    }

    @Override
    public Integer call() throws CliException {
        return show(client().call(ClusterApi.TRAFFIC, new TrafficQuery(hours)), TrafficCommand::table);
    }

    /** Leaves out the steps during which the node was not running. */
    private static String table(TrafficView traffic) {
        TextTable table = new TextTable("FROM", "PER SECOND", "SUCCEEDED", "FAILED", "P50 US", "P99 US");
        for (TrafficPeriod step : traffic.steps()) {
            if (step.observedSeconds() > 0) {
                row(table, step.start(), step);
            }
        }
        row(table, "total", traffic.total());
        return table.toString();
    }

    private static void row(TextTable table, Object name, TrafficPeriod period) {
        double seconds = period.observedSeconds();
        table.row(
                name,
                String.format(Locale.ROOT, "%.1f", seconds == 0 ? 0 : period.succeeded() / seconds),
                period.succeeded(),
                period.failed(),
                MechanismCommands.List.micros(period.p50Micros()),
                MechanismCommands.List.micros(period.p99Micros()));
    }
}

package io.craton.hsm.ops.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.AlertText;
import io.craton.hsm.ops.cli.command.ClusterText;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import picocli.CommandLine.Command;

/** The {@code status} command: a one-screen overview of the cluster. */
@Command(
        name = "status",
        description = {"Show the alerts, nodes, leaders, replication lag and self-test results.", AlertText.EXIT_CODES})
public final class OverviewCommand extends AdminCommand {
    @Override
    public Integer call() throws CliException {
        JsonNode cluster = read(client());
        print(cluster, () -> ClusterText.overview(cluster));
        return exitCode(cluster) == ExitCode.OK ? AlertText.exitCode(cluster) : exitCode(cluster);
    }

    /** The status as a node with a quorum sees it, if there is one. */
    static JsonNode read(AdminClient client) throws CliException {
        return client.readPreferring(AdminOperation.CLUSTER_SHOW, cluster -> exitCode(cluster) == ExitCode.OK);
    }

    /** Reflects only the quorum, without the delay of an alert. */
    static int exitCode(JsonNode cluster) {
        return cluster.path("failureTolerance").path("quorum").asBoolean() ? ExitCode.OK : ExitCode.UNAVAILABLE;
    }
}

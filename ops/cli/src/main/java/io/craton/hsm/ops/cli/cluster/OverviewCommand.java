package io.craton.hsm.ops.cli.cluster;

import io.craton.hsm.ops.api.cluster.ClusterApi;
import io.craton.hsm.ops.api.cluster.ClusterView;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.AlertText;
import io.craton.hsm.ops.cli.command.ClusterText;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import picocli.CommandLine.Command;

/** The {@code status} command: a one-screen overview of the cluster. */
@Command(
        name = "status",
        description = {
            "Show the health of the cluster: alerts, nodes, replication and self-tests.",
            AlertText.EXIT_CODES
        })
public final class OverviewCommand extends AdminCommand {
    @Override
    public Integer call() throws CliException {
        Response<ClusterView> response = read(client());
        show(response, ClusterText::overview);
        ClusterView cluster = response.value();
        return exitCode(cluster) == ExitCode.OK ? AlertText.exitCode(cluster.alerts()) : exitCode(cluster);
    }

    /** The status as a node with a quorum sees it, if there is one. */
    static Response<ClusterView> read(AdminClient client) throws CliException {
        return client.readPreferring(ClusterApi.SHOW, cluster -> exitCode(cluster) == ExitCode.OK);
    }

    /** Reflects only the quorum, without the delay of an alert. */
    static int exitCode(ClusterView cluster) {
        return cluster.failureTolerance().quorum() ? ExitCode.OK : ExitCode.UNAVAILABLE;
    }
}

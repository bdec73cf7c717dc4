package io.craton.hsm.ops.cli.cluster;

import io.craton.hsm.core.admin.NodeCondition;
import io.craton.hsm.ops.api.cluster.ClusterApi;
import io.craton.hsm.ops.api.cluster.ClusterView;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.time.Duration;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code node wait}. */
@Command(
        name = "wait",
        description = {
            "Wait until a node is serving, drained or safe to stop.",
            "Exit codes: 0 the state is reached; 1 it is not; 4 no node answered."
        },
        footerHeading = "%nExample:%n",
        footer = {"  craton-admin node wait n1 --state safe-to-stop"})
final class NodeWaitCommand extends AdminCommand {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    @Parameters(paramLabel = "NODE", description = "Node name.")
    private String name = "";

    @Option(
            names = "--state",
            paramLabel = "STATE",
            description = {
                "serving (default): it has caught up and serves applications.",
                "drained: 'node drain' has finished.",
                "safe-to-stop: the cluster keeps its quorum without it."
            })
    private String wanted = "serving";

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "How long to wait (default: 300). With 0, check once.")
    private int timeoutSeconds = 300;

    @Override
    public Integer call() throws CliException {
        NodeCondition condition = condition();
        if (timeoutSeconds < 0) {
            throw new CliException(ExitCode.USAGE, "--timeout must not be negative");
        }
        AdminClient client = client();
        NodeWait wait = new NodeWait(name, condition, Duration.ofSeconds(timeoutSeconds), POLL_INTERVAL);
        ClusterView cluster = wait.await(() -> client.call(ClusterApi.SHOW).value(), this::progress);
        return done(cluster, name + " is " + wait.goal() + ".");
    }

    private NodeCondition condition() throws CliException {
        for (NodeCondition condition : NodeCondition.values()) {
            if (condition.name().toLowerCase(Locale.ROOT).replace('_', '-').equals(wanted)) {
                return condition;
            }
        }
        throw new CliException(ExitCode.USAGE, "--state must be serving, drained or safe-to-stop");
    }
}

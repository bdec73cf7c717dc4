package io.craton.hsm.ops;

import io.craton.hsm.ops.api.status.NodeReport;
import io.craton.hsm.ops.api.status.ReportJson;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.status.ClusterHome;
import io.craton.hsm.ops.status.LocalNodes;
import io.craton.hsm.ops.status.ReportTable;
import io.craton.hsm.ops.status.StatusSockets;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Shows the status of the nodes on this machine. */
@Command(
        name = "status",
        mixinStandardHelpOptions = true,
        description = "Show the status of the nodes on this machine.",
        footer = {"", "Exit codes: 0 at least one node is serving; 1 no node is serving."})
final class StatusCommand implements Callable<Integer> {
    enum Format {
        table,
        json
    }

    @Option(
            names = "--socket",
            paramLabel = "FILE",
            description = "A node's status socket. Repeatable (default: all installed nodes).")
    private List<Path> sockets = new ArrayList<>();

    @Option(names = "--home", paramLabel = "DIRECTORY", description = "The directory of a demo cluster.")
    private @Nullable Path home;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "Output format: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private Format output = Format.table;

    @Option(names = "--wait", paramLabel = "SECONDS", description = "Wait up to SECONDS until every node is serving.")
    private int waitSeconds;

    @Option(names = "--node", paramLabel = "NODE", description = "With --wait: wait only for this node.")
    private @Nullable String node;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if ((home == null) == sockets.isEmpty()) {
            throw new ParameterException(spec.commandLine(), "Specify either --socket or --home");
        }
        LocalNodes cluster = home == null ? new StatusSockets(sockets) : new ClusterHome(home);
        if (waitSeconds > 0) {
            return awaitAll(cluster);
        }
        List<NodeReport> reports = cluster.reports();
        PrintWriter out = spec.commandLine().getOut();
        switch (output) {
            case json -> out.println(ReportJson.array(reports));
            case table -> out.print(ReportTable.of(reports));
        }
        out.flush();
        return reports.stream().anyMatch(NodeReport::serving) ? ExitCode.OK : ExitCode.FAILED;
    }

    /** Waits for the nodes and prints status changes to standard error. */
    private int awaitAll(LocalNodes cluster) throws IOException, InterruptedException {
        PrintWriter err = spec.commandLine().getErr();
        Predicate<String> wanted = name -> node == null || name.equals(node);
        return cluster.awaitServing(wanted, Duration.ofSeconds(waitSeconds), line -> {
                    err.println(line);
                    err.flush();
                })
                ? ExitCode.OK
                : ExitCode.FAILED;
    }
}

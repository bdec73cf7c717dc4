package io.craton.hsm.ops.status;

import io.craton.hsm.ops.api.status.NodeReport;
import io.craton.hsm.ops.api.status.StatusClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The directory of a local cluster. Each node has a subdirectory with {@code node.conf}, {@code status.sock}, {@code
 * gateway.sock} and, while it runs, {@code pid}.
 */
public final class ClusterHome implements LocalNodes {
    /** A healthy node responds in milliseconds. A paused or stuck node counts as down after this time. */
    static final Duration ANSWER_DEADLINE = Duration.ofSeconds(2);

    private final Path home;

    public ClusterHome(Path home) {
        this.home = home.toAbsolutePath().normalize();
    }

    /** The status of every node, sorted by name. A node that does not respond is reported as down. */
    @Override
    public List<NodeReport> reports() throws IOException {
        if (!Files.isDirectory(home)) {
            throw new IOException("there is no cluster in " + home);
        }
        List<Path> nodes;
        try (Stream<Path> entries = Files.list(home)) {
            nodes = entries.filter(entry -> Files.exists(entry.resolve("node.conf")))
                    .sorted()
                    .toList();
        }
        List<NodeReport> reports = new ArrayList<>();
        for (Path node : nodes) {
            reports.add(report(node));
        }
        return reports;
    }

    @Override
    public boolean stopsAtSealedNodes() {
        return true;
    }

    @Override
    public boolean hasExited(NodeReport report) {
        return report.pid() == 0;
    }

    private NodeReport report(Path node) {
        try {
            return StatusClient.ask(node.resolve("status.sock"), ANSWER_DEADLINE);
        } catch (IOException e) {
            long pid = pid(node);
            return NodeReport.down(
                    String.valueOf(node.getFileName()),
                    pid,
                    pid == 0
                            ? ExitReason.of(node)
                            : "its process is not responding: it is paused or stuck, or the machine is overloaded",
                    node.resolve("gateway.sock").toString());
        }
    }

    /**
     * The PID of the node's process, or 0 if it is not running. Checking the command line rules out a reused PID, and
     * also a zombie process, whose command line is empty.
     */
    private static long pid(Path node) {
        try {
            long pid = Long.parseLong(Files.readString(node.resolve("pid")).strip());
            String commandLine = Files.readString(Path.of("/proc", Long.toString(pid), "cmdline"));
            return commandLine.contains(node.resolve("node.conf").toString()) ? pid : 0;
        } catch (IOException | NumberFormatException e) {
            return 0;
        }
    }
}

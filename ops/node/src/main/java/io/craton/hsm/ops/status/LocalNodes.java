package io.craton.hsm.ops.status;

import io.craton.hsm.ops.api.status.NodeReport;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Nodes on this machine whose status can be read. */
public interface LocalNodes {
    Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** The status of every node. A node that does not respond is reported as down. */
    List<NodeReport> reports() throws IOException;

    /** Whether the node is known to have exited, so that it is useless to wait for it. */
    boolean hasExited(NodeReport report);

    /** Whether the user who waits is also the one who must unseal the nodes, so that waiting longer is useless. */
    default boolean stopsAtSealedNodes() {
        return false;
    }

    /**
     * Waits until all wanted nodes are serving, and reports each status change to {@code progress}.
     *
     * @return false if the deadline passed or a node's process exited
     */
    default boolean awaitServing(Predicate<String> wanted, Duration deadline, Consumer<String> progress)
            throws IOException, InterruptedException {
        long end = System.nanoTime() + deadline.toNanos();
        String last = "";
        while (true) {
            List<NodeReport> reports = reports().stream()
                    .filter(report -> wanted.test(report.name()))
                    .toList();
            String line = reports.stream().map(LocalNodes::progress).collect(Collectors.joining(", "));
            if (!line.equals(last)) {
                progress.accept(line);
                last = line;
            }
            if (reports.stream().allMatch(NodeReport::serving)) {
                return true;
            }
            if (stopsAtSealedNodes() && waitForUnsealing(reports)) {
                progress.accept("sealed nodes start when you run 'craton-admin unseal'");
                return true;
            }
            if (reports.stream().anyMatch(this::hasExited)) {
                return false;
            }
            if (System.nanoTime() > end) {
                progress.accept("not all nodes are serving after " + deadline.toSeconds() + " s");
                return false;
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private static boolean waitForUnsealing(List<NodeReport> reports) {
        return reports.stream().anyMatch(report -> report.state().equals("sealed"))
                && reports.stream()
                        .allMatch(report ->
                                Set.of("sealed", "serving", "no-majority").contains(report.state()));
    }

    /** Includes the reason only for a starting or sealed node, since it is normal for started nodes to wait for each other. */
    private static String progress(NodeReport report) {
        boolean hasObstacle = Set.of("starting", "sealed").contains(report.state()) && report.reason() != null;
        // A node that was just launched has no status socket yet.
        String state = report.state().equals("silent") ? "not answering yet" : report.state();
        return report.name() + " " + state + (hasObstacle ? " (" + report.reason() + ")" : "");
    }
}

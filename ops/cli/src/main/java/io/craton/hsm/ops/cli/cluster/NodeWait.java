package io.craton.hsm.ops.cli.cluster;

import io.craton.hsm.core.admin.NodeCondition;
import io.craton.hsm.core.admin.NodeCondition.Result;
import io.craton.hsm.ops.api.cluster.ClusterView;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Polls the cluster's status until a node meets a condition. The condition is checked here and not by a node, so that
 * it works before the first node is upgraded and after the last one is rolled back.
 */
record NodeWait(String node, NodeCondition condition, Duration timeout, Duration pollInterval) {
    /** Reads the cluster's status. */
    @FunctionalInterface
    interface StatusSource {
        ClusterView read() throws CliException;
    }

    /** The condition in words, such as "safe to stop". */
    String goal() {
        return condition.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /**
     * @param progress receives a line whenever the reason for waiting changes
     * @return the status that met the condition
     */
    ClusterView await(StatusSource source, Consumer<String> progress) throws CliException {
        long begun = System.nanoTime();
        String reported = "";
        while (true) {
            String reason;
            int exitCode = ExitCode.FAILED;
            try {
                ClusterView cluster = source.read();
                Optional<String> obstacle = obstacle(cluster);
                if (obstacle.isEmpty()) {
                    return cluster;
                }
                reason = obstacle.get();
            } catch (CliException e) {
                if (e.exitCode() != ExitCode.UNAVAILABLE && !e.hasKind("too-many-requests")) {
                    throw e;
                }
                reason = String.valueOf(e.getMessage());
                exitCode = ExitCode.UNAVAILABLE;
            }
            if (System.nanoTime() - begun >= timeout.toNanos()) {
                String waited = timeout.isZero() ? "" : " after " + timeout.toSeconds() + " s";
                throw new CliException(exitCode, PlainText.of(node + " is not " + goal() + waited + ": " + reason));
            }
            if (!reason.equals(reported)) {
                reported = reason;
                progress.accept("Waiting until " + node + " is " + goal() + ": " + reason);
            }
            pause();
        }
    }

    private Optional<String> obstacle(ClusterView cluster) throws CliException {
        return switch (condition.check(node, cluster.replication())) {
            case Result.Met _ -> Optional.empty();
            case Result.NotYet(String reason) -> Optional.of(reason);
            case Result.Impossible(String reason) ->
                throw new CliException(ExitCode.FAILED, PlainText.of(node + " cannot be " + goal() + ": " + reason));
        };
    }

    private void pause() throws CliException {
        try {
            Thread.sleep(pollInterval);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CliException(ExitCode.FAILED, "interrupted");
        }
    }
}

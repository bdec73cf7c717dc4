package io.craton.hsm.ops.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.NodeCondition;
import io.craton.hsm.core.admin.NodeCondition.Result;
import io.craton.hsm.core.admin.ReplicationStatus;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.StreamSupport;

/**
 * Polls the cluster's status until a node meets a condition. The condition is checked here and not by a node, so that
 * it works before the first node is upgraded and after the last one is rolled back.
 */
record NodeWait(String node, NodeCondition condition, Duration timeout, Duration pollInterval) {
    /** Reads the cluster's status. */
    @FunctionalInterface
    interface StatusSource {
        JsonNode read() throws CliException;
    }

    /** The condition in words, such as "safe to stop". */
    String goal() {
        return condition.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /**
     * @param progress receives a line whenever the reason for waiting changes
     * @return the status that met the condition
     */
    JsonNode await(StatusSource source, Consumer<String> progress) throws CliException {
        long begun = System.nanoTime();
        String reported = "";
        while (true) {
            String reason;
            int exitCode = ExitCode.FAILED;
            try {
                JsonNode cluster = source.read();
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

    private Optional<String> obstacle(JsonNode cluster) throws CliException {
        ReplicationStatus status = new ReplicationStatus(
                each(cluster.path("groups"), NodeWait::readGroup), each(cluster.path("nodes"), NodeWait::readNode));
        return switch (condition.check(node, status)) {
            case Result.Met _ -> Optional.empty();
            case Result.NotYet(String reason) -> Optional.of(reason);
            case Result.Impossible(String reason) ->
                throw new CliException(ExitCode.FAILED, PlainText.of(node + " cannot be " + goal() + ": " + reason));
        };
    }

    private static ReplicationStatus.Group readGroup(JsonNode group) {
        return new ReplicationStatus.Group(
                group.path("name").asText(),
                leader(group),
                each(
                        group.path("members"),
                        member -> new ReplicationStatus.Member(
                                member.path("name").asText(),
                                List.of("leader", "voter")
                                        .contains(member.path("role").asText()),
                                member.path("leaves").asBoolean(),
                                member.path("lastContactMillis").asLong(-1))));
    }

    private static ReplicationStatus.Node readNode(JsonNode node) {
        return new ReplicationStatus.Node(
                node.path("name").asText(),
                node.path("answers").asBoolean(),
                node.path("serving").asBoolean(),
                node.path("draining").asBoolean(),
                node.path("recovering").asBoolean(),
                each(
                        node.path("groups"),
                        replica -> new ReplicationStatus.Replica(
                                replica.path("group").asText(),
                                leader(replica),
                                replica.path("lagEntries").asLong(Long.MAX_VALUE))));
    }

    private static Optional<String> leader(JsonNode owner) {
        return Optional.ofNullable(owner.path("leader").textValue());
    }

    private static <T> List<T> each(JsonNode array, Function<JsonNode, T> read) {
        return StreamSupport.stream(array.spliterator(), false).map(read).toList();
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

package io.craton.hsm.ops.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Polls every second until a node is a voter in every group, or has left all groups. Not thread-safe. */
final class MembersWatch {
    /** The state to wait for. */
    enum Goal {
        VOTER,
        REMOVED
    }

    /** Copying a large journal takes minutes. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final AdminCommand command;
    private final String name;
    private final Goal goal;
    private String lastReport = "";

    MembersWatch(AdminCommand command, String name, Goal goal) {
        this.command = command;
        this.name = name;
        this.goal = goal;
    }

    /** @return the cluster status once the goal is reached */
    JsonNode await() throws CliException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        AdminClient client = command.client();
        while (true) {
            Optional<JsonNode> cluster = poll(client);
            if (cluster.isPresent() && isReached(cluster.get())) {
                return cluster.get();
            }
            cluster.ifPresent(this::report);
            if (System.nanoTime() > end) {
                throw new CliException(
                        ExitCode.FAILED,
                        name + (goal == Goal.VOTER ? " is not yet a voter in" : " is not yet removed from")
                                + " every group after "
                                + TIMEOUT.toMinutes()
                                + " min; the change continues in the background, check it with 'craton-admin node list'");
            }
            pause();
        }
    }

    /** The polled node may be the one that is being removed; the next poll then goes to another node. */
    private static Optional<JsonNode> poll(AdminClient client) throws CliException {
        try {
            return Optional.of(client.call(AdminOperation.CLUSTER_SHOW));
        } catch (CliException e) {
            if (e.exitCode() != ExitCode.UNAVAILABLE) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private boolean isReached(JsonNode cluster) {
        for (JsonNode group : cluster.path("groups")) {
            Optional<JsonNode> member = MembersText.member(group, name);
            boolean votes =
                    member.isPresent() && !member.get().path("role").asText().equals("learner");
            if (group.path("members").isEmpty() || (goal == Goal.VOTER ? !votes : member.isPresent())) {
                return false;
            }
        }
        return !cluster.path("groups").isEmpty();
    }

    private void report(JsonNode cluster) {
        StringBuilder line = new StringBuilder(name).append(':');
        for (JsonNode group : cluster.path("groups")) {
            line.append(' ')
                    .append(group.path("name").asText())
                    .append(' ')
                    .append(MembersText.role(group, name))
                    .append(';');
        }
        String now = line.substring(0, line.length() - 1);
        if (!now.equals(lastReport)) {
            lastReport = now;
            command.progress(now);
        }
    }

    private void pause() throws CliException {
        try {
            TimeUnit.SECONDS.sleep(1);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CliException(ExitCode.FAILED, "interrupted; the change continues in the background");
        }
    }
}

package io.craton.hsm.ops.cli.cluster;

import io.craton.hsm.ops.api.cluster.ClusterApi;
import io.craton.hsm.ops.api.cluster.ClusterView;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.ClusterText;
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
    ClusterView await() throws CliException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        AdminClient client = command.client();
        while (true) {
            Optional<ClusterView> cluster = poll(client);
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
                                + " min; the change continues in the background, check it with 'craton-admin cluster status'");
            }
            pause();
        }
    }

    /** The polled node may be the one that is being removed; the next poll then goes to another node. */
    private static Optional<ClusterView> poll(AdminClient client) throws CliException {
        try {
            return Optional.of(client.call(ClusterApi.SHOW).value());
        } catch (CliException e) {
            if (e.exitCode() != ExitCode.UNAVAILABLE) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private boolean isReached(ClusterView cluster) {
        for (ClusterView.Group group : cluster.groups()) {
            Optional<ClusterView.Member> member = group.member(name);
            boolean votes = member.filter(ClusterView.Member::voter).isPresent();
            if (group.members().isEmpty() || (goal == Goal.VOTER ? !votes : member.isPresent())) {
                return false;
            }
        }
        return !cluster.groups().isEmpty();
    }

    private void report(ClusterView cluster) {
        StringBuilder line = new StringBuilder(name).append(':');
        for (ClusterView.Group group : cluster.groups()) {
            line.append(' ')
                    .append(group.name())
                    .append(' ')
                    .append(ClusterText.membership(group, name))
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

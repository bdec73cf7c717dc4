package io.craton.hsm.ops.setup.guided;

import io.craton.hsm.ops.api.status.NodeReport;
import io.craton.hsm.ops.api.status.StatusClient;
import io.craton.hsm.ops.setup.cluster.Installation;
import io.craton.hsm.ops.setup.cluster.NodeFile;
import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Starts the installed node, and follows its progress on its status socket. Not thread-safe. */
final class LocalNode {
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(10);

    /** A node that was just started by hand needs a moment to open its status socket. */
    private static final Duration START_GRACE = Duration.ofSeconds(10);

    private final Installation installation;
    private final Consumer<String> progress;
    private boolean isService;

    LocalNode(Installation installation, Consumer<String> progress) {
        this.installation = installation;
        this.progress = progress;
    }

    /**
     * Enables and starts the service, unless the node is running.
     *
     * @param resumed whether an earlier run of the command has configured the node
     * @return false if there is no systemd to start it; the user has then been told what to do
     */
    boolean start(boolean resumed) throws InterruptedException {
        if (Systemd.isRunning()) {
            Systemd.run("systemctl", "enable", "--quiet", Systemd.NODE_UNIT);
            if (status().isEmpty()) {
                progress.accept("Starting " + Systemd.NODE_UNIT + "...");
                Systemd.run("systemctl", "restart", "--no-block", Systemd.NODE_UNIT);
            }
            isService = !Systemd.isStopped(Systemd.NODE_UNIT) || status().isEmpty();
            return true;
        }
        long start = System.nanoTime();
        while (status().isEmpty()) {
            if (!resumed || System.nanoTime() - start > START_GRACE.toNanos()) {
                explainStart();
                return false;
            }
            Thread.sleep(Retry.LOCAL);
        }
        return true;
    }

    private void explainStart() {
        SafeFiles.directory(installation.sockets(), new FileAccess(true, installation.user()));
        progress.accept(
                """
                systemd is not running, so start the node yourself. As root, run this command, which switches to the user %s:

                  craton-hsm node --config %s

                Leave it running, and repeat your command to finish.
                """.formatted(Installation.SERVICE_USER, NodeFile.CONFIGURATION.in(installation.configuration())));
    }

    /** What keeps the node from accepting connections of other nodes; empty if nothing does. */
    Optional<String> untilStarted() {
        Optional<NodeReport> status = status();
        if (status.isEmpty() && isService && Systemd.isStopped(Systemd.NODE_UNIT)) {
            progress.accept(Systemd.logTail(Systemd.NODE_UNIT));
            throw new SetupException("the node has exited (see \"journalctl -u " + Systemd.NODE_UNIT
                    + "\"); fix the cause, and run the same command again to continue");
        }
        if (status.isPresent() && status.get().state().equals("sealed")) {
            return Optional.of("the node is sealed: " + status.get().reason() + " with the endpoint "
                    + status.get().adminUrl());
        }
        String starting = "the node is starting";
        return status.isEmpty()
                ? Optional.of(starting)
                : status.filter(it -> it.state().equals("starting"))
                        .map(it -> Objects.requireNonNullElse(it.reason(), starting));
    }

    /** What keeps the node from serving; empty if it serves, for which it needs a vote in every group. */
    Optional<String> untilServing() {
        Optional<NodeReport> status = status();
        if (status.isEmpty()
                || Set.of("starting", "sealed").contains(status.get().state())) {
            return untilStarted().or(() -> Optional.of("the node is starting"));
        }
        if (status.get().serving()) {
            return Optional.empty();
        }
        if (status.get().state().equals("error")) {
            throw new SetupException(String.valueOf(status.get().reason()));
        }
        String missing = status.get().groups().stream()
                .filter(group -> group.leader() == null)
                .map(group -> group.group())
                .collect(Collectors.joining(", "));
        return Optional.of(
                missing.isEmpty()
                        ? "all groups have a leader; the node is catching up"
                        : "the node has not heard from a leader of " + missing);
    }

    /** Empty if the node does not answer. */
    private Optional<NodeReport> status() {
        try {
            return Optional.of(StatusClient.ask(installation.statusSocket(), STATUS_TIMEOUT));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}

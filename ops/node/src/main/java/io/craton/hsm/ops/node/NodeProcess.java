package io.craton.hsm.ops.node;

import io.craton.hsm.ops.api.status.NodeReport;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.members.RemovalMarker;
import io.craton.hsm.ops.program.ProgramVersion;
import io.craton.hsm.ops.status.ServiceNotifier;
import io.craton.hsm.ops.status.StatusServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The lifecycle of a node process. It locks the data directory, opens the status socket, starts the components and runs
 * until one fails permanently or {@link #stop} is called. When a replica has stopped, it closes the components and
 * starts them again, so that a node repairs itself without a service manager. Any thread may call {@code stop}, even during startup.
 */
public final class NodeProcess {
    private static final Logger LOG = LoggerFactory.getLogger(NodeProcess.class);

    /** Components that need a restart sooner than this after their start are restarted with growing pauses. */
    private static final Duration STABLE = Duration.ofSeconds(30);

    /** If closing the components for a restart takes longer, the process ends. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofMinutes(2);

    private final NodeConfiguration configuration;
    private final NodeAssembly assembly;
    private final NodeStarter starter;
    private final CompletableFuture<String> failure = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile NodeAssembly.@Nullable Running running;
    private volatile boolean stopping;

    public NodeProcess(NodeConfiguration configuration, NodeAssembly assembly) {
        this.configuration = configuration;
        this.assembly = assembly;
        this.starter = new NodeStarter(configuration, assembly, failure);
    }

    /**
     * Runs the node until it is stopped.
     *
     * @throws NodeStartException if startup or a running component fails permanently; all components have been stopped
     */
    @SuppressWarnings("try") // the resources are only held open
    public void run() throws NodeStartException {
        try (DataDirectory data = DataDirectory.open(configuration.node().dataDirectory());
                StatusServer status = startStatus();
                HeapWarning heap = new HeapWarning(LOG::warn);
                ServiceNotifier notifier =
                        ServiceNotifier.start(Optional.ofNullable(System.getenv("NOTIFY_SOCKET")), this::report)) {
            try {
                runParts(notifier);
            } finally {
                stopping = true;
                notifier.update();
                closeParts();
            }
        } finally {
            ended.complete(null);
        }
    }

    private void runParts(ServiceNotifier notifier) throws NodeStartException {
        Duration pause = NodeStarter.FIRST_PAUSE;
        do {
            NodeAssembly.Running parts = starter.start();
            long startedNanos = System.nanoTime();
            running = parts;
            notifier.update();
            LOG.info(
                    "node {} of cluster {} started, version {}, gateway {}",
                    configuration.node().name(),
                    configuration.cluster().name(),
                    ProgramVersion.number(),
                    configuration.gateway().socket());
            parts.failure().thenAccept(failure::complete);
            CompletableFuture<String> restart = parts.restart().toCompletableFuture();
            CompletableFuture.anyOf(failure, restart).join();
            if (!failure.isDone()) {
                boolean wasStable = System.nanoTime() - startedNanos >= STABLE.toNanos();
                pause = wasStable ? NodeStarter.FIRST_PAUSE : NodeStarter.pauseAfter(pause);
                closeForRestart(parts, restart.join());
                starter.announceRestart(restart.join(), pause);
            }
        } while (!failure.isDone());
        awaitEnd();
    }

    private void closeForRestart(NodeAssembly.Running parts, String reason) throws NodeStartException {
        LOG.warn("node {} restarts its components: {}", configuration.node().name(), reason);
        assembly.prepareRestart();
        starter.announceRestart(reason, Duration.ZERO);
        running = null;
        CompletableFuture<Void> closed = CompletableFuture.runAsync(
                () -> CloseStack.close(parts), Thread.ofPlatform().daemon().name("craton-restart")::start);
        if (!NodeStarter.isDoneWithin(closed, CLOSE_TIMEOUT)) {
            throw new NodeStartException("the components did not stop for a restart; start the node again: " + reason);
        }
    }

    /**
     * Stops the node gracefully and waits up to {@code limits.stop-seconds}.
     *
     * @return whether it stopped in time
     */
    public boolean stop() {
        stopping = true;
        failure.complete("");
        try {
            ended.get(configuration.limits().stop().toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException("never completed exceptionally", e);
        }
    }

    /** The node's current status. */
    public NodeReport report() {
        NodeAssembly.Running parts = running;
        boolean serving = parts != null && !stopping && parts.isServing() && assembly.isPrepared();
        return new NodeReport(
                configuration.node().name(),
                ProcessHandle.current().pid(),
                serving,
                state(parts, serving),
                reason(parts, serving),
                ProgramVersion.number(),
                parts == null ? List.of() : parts.groupsLed(),
                configuration.gateway().socket().toString(),
                configuration
                        .admin()
                        .map(it -> configuration.httpsUrl(it.host(), it.port()))
                        .orElse(null),
                configuration.kmsUrl().orElse(null),
                parts == null ? List.of() : parts.groups());
    }

    private String state(NodeAssembly.@Nullable Running parts, boolean serving) {
        if (stopping) {
            return "stopping";
        }
        if (parts == null) {
            return starter.sealed().isPresent() ? "sealed" : "starting";
        }
        if (parts.hasFailedSelfTest()) {
            return "error";
        }
        if (!parts.hasMajority()) {
            return "no-majority";
        }
        return serving ? "serving" : "waiting";
    }

    private @Nullable String reason(NodeAssembly.@Nullable Running parts, boolean serving) {
        if (parts == null) {
            return starter.sealed().orElse(starter.obstacle());
        }
        if (stopping) {
            return null;
        }
        if (parts.hasFailedSelfTest()) {
            return "a cryptographic self-test failed; see the node log for details";
        }
        Optional<String> fault = parts.fault();
        if (serving || fault.isPresent()) {
            return fault.orElse(null);
        }
        String leaderless = parts.groups().stream()
                .filter(group -> group.leader() == null)
                .map(NodeReport.Group::group)
                .collect(Collectors.joining(", "));
        if (!leaderless.isEmpty()) {
            return "no leader has been elected for " + leaderless + ": "
                    + parts.profileConflict()
                            .orElse(
                                    "too few nodes are running, or the Raft ports are blocked between them and this node");
        }
        return "a token does not respond (see the log of its leader), or the node is not a cluster member yet";
    }

    private StatusServer startStatus() throws NodeStartException {
        try {
            return StatusServer.start(configuration.status().socket(), this::report);
        } catch (IOException e) {
            throw new NodeStartException(String.valueOf(e.getMessage()), e);
        }
    }

    private void awaitEnd() throws NodeStartException {
        String reason = failure.join();
        if (!reason.isEmpty()) {
            LOG.error("node {} cannot continue: {}", configuration.node().name(), reason);
            throw new RemovalMarker(configuration.node().dataDirectory()).exists()
                    ? NodeStartException.removal(reason)
                    : new NodeStartException(reason);
        }
        LOG.info("node {} is stopping", configuration.node().name());
    }

    private void closeParts() {
        NodeAssembly.Running parts = running;
        if (parts != null) {
            parts.close();
        }
    }
}

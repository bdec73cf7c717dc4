package io.craton.hsm.ops.node;

import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.members.RemovalMarker;
import io.craton.hsm.ops.program.ProgramVersion;
import io.craton.hsm.ops.status.NodeReport;
import io.craton.hsm.ops.status.ServiceNotifier;
import io.craton.hsm.ops.status.StatusServer;
import java.io.IOException;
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
 * until one fails permanently or {@link #stop} is called. Any thread may call {@code stop}, even during startup.
 */
public final class NodeProcess {
    private static final Logger LOG = LoggerFactory.getLogger(NodeProcess.class);

    private final NodeConfiguration configuration;
    private final NodeStarter starter;
    private final CompletableFuture<String> failure = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile NodeAssembly.@Nullable Running running;
    private volatile boolean stopping;

    public NodeProcess(NodeConfiguration configuration, NodeAssembly assembly) {
        this.configuration = configuration;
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
                ServiceNotifier notifier =
                        ServiceNotifier.start(Optional.ofNullable(System.getenv("NOTIFY_SOCKET")), this::report)) {
            try {
                NodeAssembly.Running parts = starter.start();
                running = parts;
                notifier.update();
                LOG.info(
                        "node {} of cluster {} started, gateway {}",
                        configuration.node().name(),
                        configuration.cluster().name(),
                        configuration.gateway().socket());
                parts.failure().thenAccept(failure::complete);
                awaitEnd();
            } finally {
                stopping = true;
                notifier.update();
                closeParts();
            }
        } finally {
            ended.complete(null);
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
        boolean serving = parts != null && !stopping && parts.serving();
        return new NodeReport(
                configuration.node().name(),
                ProcessHandle.current().pid(),
                serving,
                state(parts, serving),
                reason(parts, serving),
                ProgramVersion.number(),
                parts == null ? List.of() : parts.groupsLed(),
                configuration.gateway().socket().toString(),
                configuration.admin().map(this::url).orElse(null),
                parts == null ? List.of() : parts.groups());
    }

    private String url(NodeConfiguration.Admin admin) {
        String host = configuration.advertisedHost(admin.host());
        return "https://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + admin.port();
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
        if (serving || stopping) {
            return null;
        }
        if (parts.hasFailedSelfTest()) {
            return "a cryptographic self-test failed; see the node log for details";
        }
        String leaderless = parts.groups().stream()
                .filter(group -> group.leader() == null)
                .map(NodeReport.Group::group)
                .collect(Collectors.joining(", "));
        if (!leaderless.isEmpty()) {
            return "no leader has been elected for " + leaderless
                    + ": too few nodes are running, or this node cannot reach them";
        }
        return "not all tokens have responded yet, or the node is not a cluster member yet";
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

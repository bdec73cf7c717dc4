package io.craton.hsm.ops.node;

import io.craton.hsm.ops.config.AddressCheck;
import io.craton.hsm.ops.config.Hosts;
import io.craton.hsm.ops.config.NodeConfiguration;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a node's components without a time limit and retries after temporary failures. The reason for a delay is
 * logged once and shown in the node's status.
 */
final class NodeStarter {
    /** The delay before the first retry. It doubles for each further retry. */
    static final Duration FIRST_PAUSE = Duration.ofSeconds(1);

    /** The maximum delay between retries. */
    static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(NodeStarter.class);

    private final NodeConfiguration configuration;
    private final NodeAssembly assembly;
    private final DataDisk disk;
    private final CompletableFuture<?> stopped;
    private volatile @Nullable String obstacle;

    /** @param stopped completes when the node is asked to stop */
    NodeStarter(NodeConfiguration configuration, NodeAssembly assembly, CompletableFuture<?> stopped) {
        this.configuration = configuration;
        this.assembly = assembly;
        this.disk = DataDisk.of(configuration);
        this.stopped = stopped;
    }

    /** The reason why the node has not started yet, if known. */
    @Nullable
    String obstacle() {
        return obstacle;
    }

    /** What the node waits for, while it is sealed. */
    Optional<String> sealed() {
        return assembly.sealed();
    }

    /** @throws NodeStartException if the node was stopped or the failure is permanent */
    NodeAssembly.Running start() throws NodeStartException {
        Duration pause = FIRST_PAUSE;
        while (true) {
            try {
                requireUsableDisk();
                requireResolvedHosts();
                assembly.unseal(configuration, stopped);
                return startOnce();
            } catch (NodeStartException e) {
                Optional<String> diskProblem = e.isRemoval() || stopped.isDone() ? Optional.empty() : disk.problem();
                if (diskProblem.isEmpty() && !e.isTemporary()) {
                    throw e;
                }
                waitFor(diskProblem.orElse(e.getMessage()) + "; retrying until the node can start");
                // Asking the disk again costs next to nothing.
                pause = diskProblem.isPresent() ? FIRST_PAUSE : pause;
            }
            if (isDoneWithin(stopped, pause)) {
                throw new NodeStartException("stopped while starting");
            }
            pause = pauseAfter(pause);
        }
    }

    private void requireUsableDisk() throws NodeStartException {
        Optional<String> problem = disk.problem();
        if (problem.isPresent()) {
            throw NodeStartException.temporary(problem.get());
        }
    }

    /** Shows why the components are started again, and waits for {@code pause} or a request to stop. */
    void announceRestart(String reason, Duration pause) throws NodeStartException {
        obstacle = "restarting, because " + reason;
        var _ = isDoneWithin(stopped, pause);
    }

    /** The listeners report an unknown name in different ways, and only after the self-tests have run. */
    private void requireResolvedHosts() throws NodeStartException {
        Optional<String> host = new AddressCheck(configuration, Hosts.SYSTEM).unresolvedListener();
        if (host.isPresent()) {
            throw new NodeStartException(
                    "cannot listen on " + host.get() + ": the name does not resolve",
                    new UnknownHostException(host.get()));
        }
    }

    /** The next delay, given the previous one. */
    static Duration pauseAfter(Duration pause) {
        Duration next = pause.multipliedBy(2);
        return next.compareTo(LONGEST_PAUSE) < 0 ? next : LONGEST_PAUSE;
    }

    private void waitFor(String reason) {
        if (!reason.equals(obstacle)) {
            obstacle = reason;
            LOG.warn("node {} has not started: {}", configuration.node().name(), reason);
        }
    }

    /** Starts the components on a separate thread, so that a stuck component cannot prevent shutdown. */
    private NodeAssembly.Running startOnce() throws NodeStartException {
        CompletableFuture<NodeAssembly.Running> started = new CompletableFuture<>();
        Thread.ofPlatform().name("craton-start").daemon(true).start(() -> {
            try {
                NodeAssembly.Running parts = assembly.start(configuration);
                if (!started.complete(parts)) {
                    parts.close();
                }
            } catch (Throwable e) {
                started.completeExceptionally(e);
            }
        });
        // A stop request does not wait for startup to finish.
        CompletableFuture<?> first = CompletableFuture.anyOf(started.handle((_, _) -> true), stopped);
        Duration expected = configuration.limits().start();
        if (!isDoneWithin(first, expected)) {
            waitFor("still starting after " + expected.toSeconds()
                    + " s (limits.start-seconds): the machine is overloaded, or a component is stuck");
            first.join();
        }
        NodeStartException gaveUp = new NodeStartException("stopped while starting");
        if (started.completeExceptionally(gaveUp)) {
            throw gaveUp;
        }
        return resultOf(started);
    }

    /** Waits for a component that starts on another thread. */
    static <T> T resultOf(Future<T> started) throws NodeStartException {
        try {
            return started.get();
        } catch (ExecutionException e) {
            throw failure(e.getCause());
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    static boolean isDoneWithin(CompletableFuture<?> future, Duration timeout) throws NodeStartException {
        try {
            future.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException("never completed exceptionally", e);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private static NodeStartException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new NodeStartException("interrupted while starting", e);
    }

    private static NodeStartException failure(@Nullable Throwable cause) {
        return switch (cause) {
            case NodeStartException known -> known;
            case null -> new NodeStartException("a component failed for an unknown reason");
            case Throwable unforeseen -> {
                LOG.error("a component failed to start", unforeseen);
                yield new NodeStartException("a component failed to start: " + unforeseen, unforeseen);
            }
        };
    }
}

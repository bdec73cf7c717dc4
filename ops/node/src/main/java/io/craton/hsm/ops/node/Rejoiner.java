package io.craton.hsm.ops.node;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the {@link ServingParts}, and replaces them when the other nodes have marked this node as down. Thread-safe.
 */
final class Rejoiner implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Rejoiner.class);

    interface Starter {
        ServingParts start() throws NodeStartException;
    }

    private final Starter starter;
    private final ScheduledExecutorService watch;
    private final Consumer<String> failed;

    /** Null during a restart. Written while holding this object's lock. */
    private volatile @Nullable ServingParts serving;

    private boolean closed;

    /** @param failed called with a one-line reason if the node cannot rejoin */
    Rejoiner(Starter starter, ScheduledExecutorService watch, Consumer<String> failed) {
        this.starter = starter;
        this.watch = watch;
        this.failed = failed;
    }

    Optional<ServingParts> parts() {
        return Optional.ofNullable(serving);
    }

    synchronized void start() throws NodeStartException {
        ServingParts parts = starter.start();
        serving = parts;
        parts.probeTokens(watch);
        var _ = parts.ended().thenRunAsync(this::restart, watch);
    }

    private synchronized void restart() {
        ServingParts ended = serving;
        if (closed || ended == null) {
            return;
        }
        LOG.warn("the other nodes marked this node as down; rejoining the cluster");
        serving = null;
        CloseStack.close(ended);
        rejoin(NodeStarter.FIRST_PAUSE);
    }

    /** @param pause the delay before the next attempt if this one fails temporarily */
    private synchronized void rejoin(Duration pause) {
        if (closed) {
            return;
        }
        try {
            start();
        } catch (NodeStartException | RuntimeException e) {
            if (e instanceof NodeStartException refused && refused.isTemporary()) {
                LOG.warn("cannot rejoin the cluster yet, will retry: {}", e.getMessage());
                var _ = watch.schedule(
                        () -> rejoin(NodeStarter.pauseAfter(pause)), pause.toMillis(), TimeUnit.MILLISECONDS);
            } else {
                failed.accept("the node could not rejoin the cluster: " + e.getMessage());
            }
        }
    }

    /** Waits for a restart in progress, and allows no other. The current parts keep running. */
    synchronized void stopRejoining() {
        closed = true;
    }

    @Override
    public synchronized void close() {
        stopRejoining();
        parts().ifPresent(CloseStack::close);
    }
}

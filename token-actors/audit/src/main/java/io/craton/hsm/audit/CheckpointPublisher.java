package io.craton.hsm.audit;

import io.craton.hsm.core.audit.Checkpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the latest checkpoint outside the cluster, so that a rewritten tree is detected even if most nodes are
 * compromised. A checkpoint covers all earlier ones, so missed checkpoints are not resent. Thread-safe.
 */
public final class CheckpointPublisher implements AutoCloseable {
    /** The interval between attempts. */
    static final Duration INTERVAL = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(CheckpointPublisher.class);

    /** A destination for checkpoints. */
    public interface Target extends AutoCloseable {
        /** Returns when the checkpoint is stored. Implementations enforce their own timeout. */
        void put(Checkpoint.Signed checkpoint) throws IOException;

        /** The address, for log messages. */
        String address();

        @Override
        void close();
    }

    private final Target target;
    private final Supplier<Optional<Checkpoint.Signed>> latest;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("craton-audit-checkpoints").factory());
    private Optional<Checkpoint.Signed> published = Optional.empty();

    /** Whether the current failure has already been logged. */
    private boolean isFailing;

    /** @param latest the latest checkpoint; empty if there is none yet */
    public CheckpointPublisher(Target target, Supplier<Optional<Checkpoint.Signed>> latest) {
        this.target = target;
        this.latest = latest;
    }

    /** Starts publishing. */
    public static CheckpointPublisher start(Target target, Supplier<Optional<Checkpoint.Signed>> latest) {
        CheckpointPublisher publisher = new CheckpointPublisher(target, latest);
        var _ = publisher.thread.scheduleWithFixedDelay(
                publisher::step, INTERVAL.toMillis(), INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        return publisher;
    }

    public void step() {
        Optional<Checkpoint.Signed> now = latest.get();
        if (now.isEmpty() || now.equals(published)) {
            return;
        }
        try {
            target.put(now.get());
            published = now;
            isFailing = false;
        } catch (IOException | RuntimeException e) {
            if (!isFailing) {
                LOG.warn("cannot publish audit checkpoints to {}: {}", target.address(), e.toString());
            }
            isFailing = true;
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
        target.close();
    }
}

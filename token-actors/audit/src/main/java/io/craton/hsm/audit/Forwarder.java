package io.craton.hsm.audit;

import io.craton.hsm.audit.Destination.Connection;
import io.craton.hsm.core.audit.Checkpoint;
import io.craton.hsm.formats.log.AuditLogException;
import io.craton.hsm.formats.log.LogReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards this node's log to a destination, resuming from a stored cursor, and periodically sends the latest
 * checkpoint. It runs in the background; undelivered records stay on disk until they are delivered. Thread-safe.
 */
public final class Forwarder implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Forwarder.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

    private final AuditLog log;
    private final LogReader reader;
    private final CursorFile cursor;
    private final Destination destination;
    private final Supplier<Optional<Checkpoint.Signed>> checkpoints;
    private final Thread thread;
    private volatile boolean closed;
    private volatile long sent;

    /** Whether the current failure has already been logged. */
    private boolean isFailing;

    private Optional<Checkpoint.Signed> checkpoint = Optional.empty();
    private long checkpointNanos;

    private Forwarder(
            AuditLog log, Path directory, Destination destination, Supplier<Optional<Checkpoint.Signed>> checkpoints)
            throws IOException {
        this.log = log;
        this.reader = new LogReader(directory);
        this.cursor = CursorFile.open(directory.resolve(destination.name() + ".cursor"));
        this.destination = destination;
        this.checkpoints = checkpoints;
        this.sent = cursor.record();
        this.thread = Thread.ofPlatform()
                .daemon()
                .name("craton-audit-" + destination.name())
                .unstarted(this::run);
    }

    /**
     * Starts forwarding.
     *
     * @param checkpoints supplies the latest checkpoint; empty if there is none yet
     */
    public static Forwarder start(
            AuditLog log, Path directory, Destination destination, Supplier<Optional<Checkpoint.Signed>> checkpoints)
            throws IOException {
        Forwarder forwarder = new Forwarder(log, directory, destination, checkpoints);
        forwarder.thread.start();
        return forwarder;
    }

    /** The sequence number of the last record that will never be resent. */
    public long settled() {
        return Math.max(0, sent - destination.repeated());
    }

    private void run() {
        // The last records sent before a restart may have been lost too.
        long from = settled();
        while (!closed) {
            sent = from;
            try (Connection connection = destination.connect()) {
                send(connection);
            } catch (IOException | AuditLogException | RuntimeException e) {
                if (!isFailing && !closed) {
                    LOG.warn("cannot forward the audit log to {}: {}", destination.address(), e.toString());
                }
                isFailing = true;
                from = Math.max(from, settled());
                LockSupport.parkNanos(RETRY_DELAY.toNanos());
            }
        }
    }

    private void send(Connection connection) throws IOException, AuditLogException {
        while (!closed) {
            long last = log.head().sequence();
            if (last > sent) {
                reader.read(sent + 1, last, (link, line) -> {
                    connection.send(link, line);
                    sent = link.sequence();
                });
                connection.flush();
                cursor.move(sent);
                if (isFailing) {
                    LOG.info("resumed forwarding the audit log to {}", destination.address());
                    isFailing = false;
                }
            }
            sendCheckpoint(connection);
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    private void sendCheckpoint(Connection connection) throws IOException {
        Optional<Checkpoint.Signed> latest = checkpoints.get();
        boolean isDue =
                checkpoint.isEmpty() || System.nanoTime() - checkpointNanos > CheckpointPublisher.INTERVAL.toNanos();
        if (latest.isPresent() && isDue && !latest.equals(checkpoint)) {
            connection.send(latest.get());
            connection.flush();
            checkpoint = latest;
            checkpointNanos = System.nanoTime();
        }
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
        try {
            thread.join(TimeUnit.SECONDS.toMillis(2));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

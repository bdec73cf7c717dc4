package io.craton.hsm.ops.admin;

import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.core.time.TimeOfDay;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills a {@link TrafficHistory} from the status that this node already has, and saves it. The history is only for
 * display, so a file that cannot be read or written does not stop the node. Thread-safe.
 */
public final class TrafficRecorder implements AutoCloseable {
    /** The most that a crash can lose. While no operations run, nothing is written. */
    static final Duration SAVE_INTERVAL = Duration.ofMinutes(5);

    /** Twice the interval at which busy nodes report their status. */
    private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(4);

    private static final Logger LOG = LoggerFactory.getLogger(TrafficRecorder.class);

    private final Path file;
    private final Supplier<List<NodeAnswer>> nodes;
    private final TrafficHistory history;
    private final ScheduledExecutorService sampling = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("craton-traffic").factory());

    private Instant savedAt;
    private boolean unsaved;

    TrafficRecorder(Path file, Supplier<List<NodeAnswer>> nodes, InstantSource clock) {
        this.file = file;
        this.nodes = nodes;
        this.history = new TrafficHistory(clock);
        this.savedAt = clock.instant();
        try {
            history.restore(TrafficFile.read(file));
        } catch (NoSuchFileException _) {
            LOG.debug("no traffic history in {}", file);
        } catch (IOException e) {
            LOG.warn("ignoring the traffic history in {}: {}", file, e.getMessage());
        }
    }

    /** @param nodes the last known status of all nodes; must not block */
    public static TrafficRecorder start(Path dataDirectory, Supplier<List<NodeAnswer>> nodes) {
        TrafficRecorder recorder = new TrafficRecorder(dataDirectory.resolve(TrafficFile.NAME), nodes, TimeOfDay.CLOCK);
        var _ = recorder.sampling.scheduleWithFixedDelay(
                recorder::sample, 0, SAMPLE_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        return recorder;
    }

    public TrafficHistory history() {
        return history;
    }

    synchronized void sample() {
        if (sampling.isShutdown()) {
            return;
        }
        try {
            unsaved |= history.add(nodes.get());
            if (Duration.between(savedAt, history.now()).abs().compareTo(SAVE_INTERVAL) >= 0) {
                save();
            }
        } catch (RuntimeException e) {
            LOG.warn("failed to sample the traffic: {}", e.toString());
        }
    }

    private void save() {
        savedAt = history.now();
        if (unsaved) {
            try {
                TrafficFile.write(file, history.minutes());
                unsaved = false;
            } catch (IOException e) {
                LOG.warn("cannot save the traffic history to {}: {}", file, e.toString());
            }
        }
    }

    @Override
    public synchronized void close() {
        sampling.shutdown();
        save();
    }
}

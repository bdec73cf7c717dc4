package io.craton.hsm.ops.backup;

import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.actors.agreed.AgreedState.Change;
import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.ops.backup.BackupRuns.Changed;
import io.craton.hsm.ops.config.BackupSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes one backup in each period, on the node that leads the group {@code meta}, and then expires old ones. The other
 * nodes only follow the state, for alerts and metrics. Between backups it writes nothing. Without a schedule it has no
 * thread. Thread-safe.
 */
public final class BackupScheduler implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BackupScheduler.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final String self;
    private final BackupSettings settings;
    private final Backups backups;
    private final Supplier<Optional<AgreedState<BackupRuns, Changed>>> state;
    private final BooleanSupplier leads;
    private final ClusterTime clock;
    private final ScheduledExecutorService worker = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("craton-backups").factory());

    private volatile BackupRuns known = BackupRuns.NONE;

    /** The end of this node's attempt, until the cluster has recorded it. Used only by the worker. */
    private @Nullable Ended ended;

    private record Ended(BackupRuns started, BackupRuns result) {}

    /**
     * @param state empty while this node rejoins the cluster, and until the cluster level enables it
     * @param leads whether this node leads the group {@code meta}
     */
    public BackupScheduler(
            String self,
            BackupSettings settings,
            Backups backups,
            Supplier<Optional<AgreedState<BackupRuns, Changed>>> state,
            BooleanSupplier leads,
            ClusterTime clock) {
        this.self = self;
        this.settings = settings;
        this.backups = backups;
        this.state = state;
        this.leads = leads;
        this.clock = clock;
    }

    public void start() {
        if (!settings.interval().isZero()) {
            long millis = POLL_INTERVAL.toMillis();
            var _ = worker.scheduleWithFixedDelay(this::poll, millis, millis, TimeUnit.MILLISECONDS);
        }
    }

    public Backups backups() {
        return backups;
    }

    public BackupSettings settings() {
        return settings;
    }

    /** The latest attempt that this node knows of; {@link BackupRuns#NONE} without a schedule. Does not block. */
    public BackupRuns latest() {
        return known;
    }

    /** The start of the next period; empty without a schedule, or until the cluster level enables it. */
    public Optional<Instant> next() {
        return settings.interval().isZero() || state.get().isEmpty()
                ? Optional.empty()
                : Optional.of(Instant.ofEpochMilli(period(clock.millis())).plus(settings.interval()));
    }

    private long period(long nowMillis) {
        return nowMillis
                - Math.floorMod(
                        nowMillis - settings.offset().toMillis(),
                        settings.interval().toMillis());
    }

    private void poll() {
        try {
            Optional<AgreedState<BackupRuns, Changed>> available = state.get();
            if (available.isPresent()) {
                step(available.get());
            }
        } catch (UnavailableException e) {
            LOG.debug("cannot read or change the backup schedule: {}", e.getMessage());
        } catch (RuntimeException e) {
            // An uncaught exception would end the schedule.
            LOG.warn("cannot follow the backup schedule: {}", e.toString());
        }
    }

    private void step(AgreedState<BackupRuns, Changed> runs) throws UnavailableException {
        report(runs);
        known = runs.follow(TIMEOUT);
        long now = clock.millis();
        Optional<String> keys = backups.settledKeys();
        if (!leads.getAsBoolean() || claim(known, keys, now).isEmpty()) {
            return;
        }
        Optional<BackupRuns> claimed = runs.change(TIMEOUT, current -> {
            Optional<BackupRuns> next = claim(current, keys, now);
            return new Change<>(next.map(Changed::new).stream().toList(), next);
        });
        if (claimed.isPresent()) {
            known = claimed.get();
            ended = new Ended(claimed.get(), run(claimed.get()));
            report(runs);
        }
    }

    private Optional<BackupRuns> claim(BackupRuns current, Optional<String> settledKeys, long now) {
        String keys = settledKeys.orElse(current.keys());
        return current.isDue(self, keys, period(now), settings.interval(), now)
                ? Optional.of(current.started(self, keys, period(now), now))
                : Optional.empty();
    }

    /** Records the result, unless another node has started an attempt in the meantime. */
    private void report(AgreedState<BackupRuns, Changed> runs) throws UnavailableException {
        Ended it = ended;
        if (it != null) {
            known = runs.change(
                    TIMEOUT,
                    current -> current.equals(it.started())
                            ? new Change<>(List.of(new Changed(it.result())), it.result())
                            : new Change<>(List.of(), current));
            ended = null;
        }
    }

    private BackupRuns run(BackupRuns started) {
        try {
            LOG.info("scheduled backup written to {}", backups.make(false).location());
        } catch (BackupException | RuntimeException e) {
            LOG.warn("the scheduled backup failed: {}", e.getMessage());
            return started.failed(clock.millis(), "Node " + self + ": " + e.getMessage());
        }
        try {
            Retention retention =
                    new Retention(settings.keepCount(), settings.keepAge()).scheduledEvery(settings.interval());
            if (!retention.keepsAll() && clock.isAgreed()) {
                backups.expire(retention, false)
                        .expired()
                        .forEach(entry -> LOG.info("deleted the expired backup {}", entry.name()));
            }
            return started.done(clock.millis(), "");
        } catch (BackupException | RuntimeException e) {
            LOG.warn("cannot expire old backups: {}", e.getMessage());
            return started.done(
                    clock.millis(),
                    "Node " + self + " stored a backup, but could not expire old ones: " + e.getMessage());
        }
    }

    @Override
    public void close() {
        worker.shutdownNow();
    }
}

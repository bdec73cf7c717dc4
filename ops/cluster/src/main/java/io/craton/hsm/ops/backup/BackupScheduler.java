package io.craton.hsm.ops.backup;

import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.actors.agreed.AgreedState.Change;
import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.ops.backup.BackupRuns.Changed;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes one backup in each period, on the node that leads the group {@code meta}, and then expires old ones. The other
 * nodes follow the state, for alerts and metrics, and can repeat a failed attempt. Between backups it writes nothing. Thread-safe.
 */
public final class BackupScheduler implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BackupScheduler.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final String self;
    private final Backups backups;
    private final Supplier<Optional<States>> state;
    private final BooleanSupplier leads;
    private final ClusterTime clock;
    private final OperatorTrail trail;
    private final ScheduledExecutorService worker = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("craton-backups").factory());

    private volatile BackupRuns known = BackupRuns.NONE;
    private volatile BackupSchedule agreed = BackupSchedule.NONE;

    /** The end of this node's attempt, until the cluster has recorded it. Used only by the worker. */
    private @Nullable Ended ended;

    private record Ended(BackupRuns started, BackupRuns result) {}

    /** The replicated states that the scheduler follows. */
    public record States(
            AgreedState<BackupSchedule, BackupSchedule.Changed> schedule, AgreedState<BackupRuns, Changed> runs) {}

    /**
     * @param state empty while this node rejoins the cluster
     * @param leads whether this node leads the group {@code meta}
     */
    public BackupScheduler(
            String self,
            Backups backups,
            Supplier<Optional<States>> state,
            BooleanSupplier leads,
            ClusterTime clock,
            OperatorTrail trail) {
        this.self = self;
        this.backups = backups;
        this.state = state;
        this.leads = leads;
        this.clock = clock;
        this.trail = trail;
    }

    public void start() {
        long millis = POLL_INTERVAL.toMillis();
        var _ = worker.scheduleWithFixedDelay(this::poll, millis, millis, TimeUnit.MILLISECONDS);
    }

    public Backups backups() {
        return backups;
    }

    /** The schedule that this node knows of, which may be a few seconds old. Does not block. */
    public BackupSchedule knownSchedule() {
        return agreed;
    }

    /** The schedule with every change that was acknowledged before. */
    public BackupSchedule schedule() throws UnavailableException {
        Optional<States> states = state.get();
        return states.isEmpty()
                ? knownSchedule()
                : adopt(states.get().schedule().read(TIMEOUT));
    }

    /**
     * Changes the schedule of the cluster, and returns the new one. Every node follows it within a few seconds.
     *
     * @param edit a pure function; may throw to refuse the change
     */
    public BackupSchedule change(UnaryOperator<BackupSchedule> edit) throws UnavailableException {
        States states = state.get()
                .orElseThrow(() -> new UnavailableException("this node is starting or rejoining the cluster"));
        return adopt(states.schedule().change(TIMEOUT, current -> {
            BackupSchedule next = edit.apply(current);
            return new Change<>(next.equals(current) ? List.of() : List.of(new BackupSchedule.Changed(next)), next);
        }));
    }

    private BackupSchedule adopt(BackupSchedule read) {
        agreed = read;
        return read;
    }

    /** The latest attempt that this node knows of; {@link BackupRuns#NONE} without a schedule. Does not block. */
    public BackupRuns latest() {
        return knownSchedule().isOn() ? known : BackupRuns.NONE;
    }

    /** The start of the next period; empty without a schedule, or while this node rejoins the cluster. */
    public Optional<Instant> next() {
        BackupSchedule schedule = knownSchedule();
        return !schedule.isOn() || state.get().isEmpty()
                ? Optional.empty()
                : Optional.of(Instant.ofEpochMilli(schedule.periodMillis(clock.millis()))
                        .plus(schedule.interval()));
    }

    private void poll() {
        try {
            Optional<States> available = state.get();
            if (available.isPresent()) {
                step(available.get().runs(), adopt(available.get().schedule().follow(TIMEOUT)));
            }
        } catch (UnavailableException e) {
            LOG.debug("cannot read or change the backup schedule: {}", e.getMessage());
        } catch (RuntimeException e) {
            // An uncaught exception would end the schedule.
            LOG.warn("cannot follow the backup schedule: {}", e.toString());
        }
    }

    private void step(AgreedState<BackupRuns, Changed> runs, BackupSchedule schedule) throws UnavailableException {
        report(runs);
        if (!schedule.isOn()) {
            return;
        }
        known = runs.follow(TIMEOUT);
        long now = clock.millis();
        Optional<String> keys = backups.settledKeys();
        if (!known.isOpenTo(leads.getAsBoolean(), backups.isDamaged())
                || claim(schedule, known, keys, now).isEmpty()) {
            return;
        }
        Optional<BackupRuns> claimed = runs.change(TIMEOUT, current -> {
            Optional<BackupRuns> next = claim(schedule, current, keys, now);
            return new Change<>(next.map(Changed::new).stream().toList(), next);
        });
        if (claimed.isPresent()) {
            known = claimed.get();
            ended = new Ended(claimed.get(), run(claimed.get()));
            report(runs);
        }
    }

    private Optional<BackupRuns> claim(
            BackupSchedule schedule, BackupRuns current, Optional<String> settledKeys, long now) {
        String keys = settledKeys.orElse(current.keys());
        long period = schedule.periodMillis(now);
        return current.isDue(self, keys, period, schedule.interval(), now)
                ? Optional.of(current.started(self, keys, period, now))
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
            Backups.Backup backup = backups.make(false);
            trail.byItself(AuditAction.of(
                    "WriteBackup", AuditAction.detail("backup", backup.name().toString())));
            LOG.info("scheduled backup written to {}", backup.location());
        } catch (BackupException | RuntimeException e) {
            LOG.warn("the scheduled backup failed: {}", e.getMessage());
            return started.failed(clock.millis(), "Node " + self + ": " + e.getMessage());
        }
        try {
            // The backup may have taken long, and an operator may have decided to keep more.
            BackupSchedule schedule = schedule();
            Retention retention = schedule.retention().scheduledEvery(schedule.interval());
            if (schedule.isOn() && !retention.keepsAll() && clock.isAgreed()) {
                backups.expire(retention, false)
                        .expired()
                        .forEach(entry -> LOG.info("deleted the expired backup {}", entry.name()));
            }
            return started.done(clock.millis(), "");
        } catch (BackupException | UnavailableException | RuntimeException e) {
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

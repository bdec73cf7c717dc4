package io.craton.hsm.ops.monitor;

import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.actors.agreed.AgreedState.Change;
import io.craton.hsm.ops.alerts.Alert;
import io.craton.hsm.ops.alerts.AlertEvent;
import io.craton.hsm.ops.alerts.SharedAlerts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes {@link SharedAlerts} for one node. It writes only when an alert starts or ends, and keeps the last
 * state that it has read while the cluster has no quorum. Not thread-safe, except for {@link #backupMade}.
 */
final class AlertExchange {
    /** A change of only the detail of an alert is written at most this often. */
    static final Duration DETAIL_INTERVAL = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(AlertExchange.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /**
     * What this node has to tell the cluster.
     *
     * @param shared present if this node reports for the whole cluster
     */
    record Report(List<Alert> local, Optional<List<Alert>> shared, Collection<String> members) {}

    private final String self;
    private final AtomicReference<@Nullable Instant> unrecordedBackup = new AtomicReference<>();
    private SharedAlerts known = SharedAlerts.NONE;
    private long writtenNanos;

    AlertExchange(String self, long nanos) {
        this.self = self;
        this.writtenNanos = nanos;
    }

    SharedAlerts known() {
        return known;
    }

    /** The next {@link #refresh} that succeeds records the backup. */
    void backupMade(Instant at) {
        unrecordedBackup.set(at);
    }

    /**
     * Records a new backup, and reads the state. This costs no message unless the group {@code meta} has changed.
     *
     * @return whether it succeeded
     */
    boolean refresh(AgreedState<SharedAlerts, AlertEvent> state) {
        try {
            Instant backup = unrecordedBackup.get();
            if (backup != null) {
                AlertEvent made = new AlertEvent.BackupMade(backup.toEpochMilli());
                known = state.change(TIMEOUT, before -> new Change<>(List.of(made), before.after(made)));
                unrecordedBackup.compareAndSet(backup, null);
            } else {
                known = state.follow(TIMEOUT);
            }
            return true;
        } catch (AgreedState.UnavailableException e) {
            LOG.debug("cannot read the alerts of the cluster: {}", e.getMessage());
            return false;
        }
    }

    /** If it fails, the next evaluation tries again. */
    void write(AgreedState<SharedAlerts, AlertEvent> state, Report report, Instant now, long nanos) {
        boolean withDetails = nanos - writtenNanos >= DETAIL_INTERVAL.toNanos();
        if (events(known, report, withDetails, now).isEmpty()) {
            return;
        }
        try {
            state.change(TIMEOUT, before -> new Change<>(events(before, report, withDetails, now), true));
            writtenNanos = nanos;
        } catch (AgreedState.UnavailableException e) {
            LOG.debug("cannot report the alerts of this node: {}", e.getMessage());
        }
    }

    List<AlertEvent> events(SharedAlerts state, Report report, boolean withDetails, Instant now) {
        List<AlertEvent> events = new ArrayList<>();
        replace(state, self, report.local(), withDetails).ifPresent(events::add);
        report.shared().ifPresent(shared -> {
            replace(state, SharedAlerts.CLUSTER, shared, withDetails).ifPresent(events::add);
            if (state.trackedSince().isEmpty()) {
                events.add(new AlertEvent.TrackingBegan(now.toEpochMilli()));
            }
            state.reports().keySet().stream()
                    .filter(node -> !node.equals(SharedAlerts.CLUSTER)
                            && !report.members().contains(node))
                    .forEach(removed -> events.add(new AlertEvent.Reported(removed, List.of())));
        });
        return events;
    }

    private static Optional<AlertEvent> replace(
            SharedAlerts state, String reporter, List<Alert> active, boolean withDetails) {
        List<Alert> before = state.reportedBy(reporter);
        List<Alert> after = active.stream()
                .limit(SharedAlerts.MAX_REPORTED)
                .map(Alert::withoutPrivateDetail)
                .toList();
        boolean isSame = withDetails ? before.equals(after) : keys(before).equals(keys(after));
        return isSame
                ? Optional.empty()
                : Optional.of(new AlertEvent.Reported(
                        reporter, after.stream().map(SharedAlerts.Entry::of).toList()));
    }

    private static List<Alert.Key> keys(List<Alert> alerts) {
        return alerts.stream().map(Alert::key).toList();
    }

    /** The recorded start times of the alerts that this node detects itself. */
    Map<Alert.Key, Instant> startTimes() {
        Map<Alert.Key, Instant> times = new HashMap<>();
        Stream.of(self, SharedAlerts.CLUSTER)
                .flatMap(reporter -> known.reportedBy(reporter).stream())
                .forEach(alert -> times.putIfAbsent(alert.key(), alert.since()));
        return times;
    }

    /** The last reports of the other members, also of those that are unreachable now. */
    List<Alert> ofOthers(Collection<String> members) {
        return members.stream()
                .filter(node -> !node.equals(self))
                .flatMap(node -> known.reportedBy(node).stream())
                .toList();
    }
}

package io.craton.hsm.ops.alerts;

import io.craton.hsm.actors.agreed.AgreedKind;
import io.craton.hsm.actors.journal.PersistedType;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The replicated state of the alerts: the time of the last backup, and the active alerts with their start times. Each
 * node reports the alerts that only it can detect, and the leader of {@code meta} reports those that every node
 * detects. Immutable.
 *
 * @param trackedSinceMillis when the cluster began to record its backups; 0 until then
 * @param lastBackupMillis 0 if none was recorded
 * @param reports by the name of the node, or {@link #CLUSTER}; no list is empty
 */
public record SharedAlerts(long trackedSinceMillis, long lastBackupMillis, SortedMap<String, List<Entry>> reports) {
    /** The reporter of the alerts that every node detects. No node has this name. */
    public static final String CLUSTER = "";

    /** The alerts of one reporter. This keeps the state of the largest cluster below the size limit. */
    public static final int MAX_REPORTED = 64;

    public static final SharedAlerts NONE = new SharedAlerts(0, 0, new TreeMap<>());

    public static final AgreedKind<SharedAlerts, AlertEvent> KIND = new AgreedKind<>(
            10,
            "alerts",
            NONE,
            SharedAlerts::after,
            new PersistedType<>("alerts.state", SharedAlerts.class, AlertCodec::encode, AlertCodec::decode),
            new PersistedType<>("alerts.event", AlertEvent.class, AlertCodec::encodeEvent, AlertCodec::decodeEvent));

    /** @param id as text, so that this build can keep the alerts of a newer one */
    public record Entry(String id, String subject, String detail, long sinceMillis) {
        public static Entry of(Alert alert) {
            return new Entry(
                    alert.kind().id(),
                    alert.subject(),
                    alert.detail(),
                    alert.since().toEpochMilli());
        }

        Optional<Alert> alert() {
            return AlertKind.named(id).map(kind -> new Alert(kind, subject, detail, Instant.ofEpochMilli(sinceMillis)));
        }
    }

    public SharedAlerts {
        reports = Collections.unmodifiableSortedMap(new TreeMap<>(reports));
    }

    public SharedAlerts after(AlertEvent event) {
        return switch (event) {
            case AlertEvent.TrackingBegan(long at) ->
                trackedSinceMillis == 0 ? new SharedAlerts(at, lastBackupMillis, reports) : this;
            case AlertEvent.BackupMade(long at) -> new SharedAlerts(trackedSinceMillis, at, reports);
            case AlertEvent.Reported(String reporter, List<Entry> alerts) -> {
                SortedMap<String, List<Entry>> next = new TreeMap<>(reports);
                next.compute(reporter, (_, _) -> alerts.isEmpty() ? null : alerts);
                yield new SharedAlerts(trackedSinceMillis, lastBackupMillis, next);
            }
        };
    }

    /** An event that leaves this state as it is. */
    public AlertEvent noChange() {
        return new AlertEvent.TrackingBegan(trackedSinceMillis);
    }

    public Optional<Instant> trackedSince() {
        return time(trackedSinceMillis);
    }

    public Optional<Instant> lastBackup() {
        return time(lastBackupMillis);
    }

    private static Optional<Instant> time(long millis) {
        return millis == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(millis));
    }

    /** Without the alerts that this build does not know. */
    public List<Alert> reportedBy(String reporter) {
        return reports.getOrDefault(reporter, List.of()).stream()
                .flatMap(entry -> entry.alert().stream())
                .toList();
    }
}

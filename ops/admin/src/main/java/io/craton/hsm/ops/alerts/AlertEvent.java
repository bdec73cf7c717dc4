package io.craton.hsm.ops.alerts;

import io.craton.hsm.ops.alerts.SharedAlerts.Entry;
import java.util.List;

/** A change to {@link SharedAlerts}. Times are milliseconds since the epoch. */
public sealed interface AlertEvent {
    /** The cluster began to record its backups. Only the first such event has an effect. */
    record TrackingBegan(long atMillis) implements AlertEvent {}

    record BackupMade(long atMillis) implements AlertEvent {}

    /** Replaces all alerts of a reporter. */
    record Reported(String reporter, List<Entry> alerts) implements AlertEvent {
        public Reported {
            alerts = List.copyOf(alerts);
            if (alerts.size() > SharedAlerts.MAX_REPORTED) {
                throw new IllegalArgumentException("too many alerts in a report: " + alerts.size());
            }
        }
    }
}

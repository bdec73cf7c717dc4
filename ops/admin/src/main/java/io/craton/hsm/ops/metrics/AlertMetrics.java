package io.craton.hsm.ops.metrics;

import static io.craton.hsm.ops.metrics.Metric.gauge;
import static io.craton.hsm.ops.metrics.Metric.gaugeBy;
import static io.craton.hsm.ops.metrics.Metric.longGauge;
import static io.craton.hsm.ops.metrics.Metric.text;
import static io.craton.hsm.ops.metrics.MetricGroup.group;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;

import io.craton.hsm.ops.alerts.Alert;
import io.craton.hsm.ops.alerts.AlertBoard.DiskSpace;
import io.craton.hsm.ops.alerts.AlertBoard.Evaluation;
import io.craton.hsm.ops.alerts.AlertKind;
import io.craton.hsm.ops.metrics.Metric.Unit;
import io.craton.hsm.ops.metrics.MetricGroup.Instance;
import io.craton.hsm.ops.metrics.MetricGroup.Label;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Metrics of the alerts, and of the values that only the alerts measure. */
final class AlertMetrics {
    static final MetricGroup<?> ALERT = group(
                    "alert",
                    "Alerts",
                    "One kind of alert, for the whole cluster, as this node last saw it.",
                    AlertMetrics::kinds,
                    Label.of("id"),
                    Label.of("severity"))
            .with(gauge("active", "Number of active alerts.", it -> it.alerts().size()))
            .with(gaugeBy(
                    "subject",
                    Math::min,
                    "start_timestamp_seconds",
                    Unit.TIMESTAMP,
                    "Start time of an active alert. JMX shows the earliest, or 0.",
                    Active::startBySubject))
            .with(text(
                    "details",
                    "Description of the active alerts, one on each line.",
                    it -> it.alerts().stream().map(Alert::describe).collect(joining("\n"))))
            .with(text("action", "Recommended action.", it -> it.kind().action()));

    static final MetricGroup<?> BACKUP = group(
                    "backup",
                    "Backups",
                    "The backups of the whole cluster.",
                    (Snapshot snapshot) -> List.of(Instance.of(snapshot)))
            .with(gauge(
                    "failures",
                    "Failed attempts at a scheduled backup since the last successful one.",
                    it -> it.backupRuns().failures()))
            .with(
                    it -> it.alerts().lastBackup(),
                    longGauge(
                            "last_timestamp_seconds",
                            Unit.TIMESTAMP,
                            "Time of the last backup on any node. Missing in Prometheus and 0 in JMX if there is none.",
                            Instant::getEpochSecond));

    static final MetricGroup<?> DISK = group(
                    "disk", "Disk", "The file system of this node's data directory.", AlertMetrics::evaluation)
            .with(
                    Evaluation::disk,
                    longGauge("free_bytes", Unit.BYTES, "Space that the node can still use.", DiskSpace::freeBytes))
            .with(
                    Evaluation::disk,
                    longGauge("size_bytes", Unit.BYTES, "Size of the file system.", DiskSpace::totalBytes));

    private AlertMetrics() {}

    private record Active(AlertKind kind, List<Alert> alerts) {
        Map<String, Long> startBySubject() {
            return alerts.stream()
                    .collect(toMap(Alert::subject, alert -> alert.since().getEpochSecond()));
        }
    }

    private static List<Instance<Active>> kinds(Snapshot snapshot) {
        List<Alert> all = snapshot.alerts().alerts();
        return Stream.of(AlertKind.values())
                .map(kind -> new Active(
                        kind, all.stream().filter(it -> it.kind() == kind).toList()))
                .map(it -> Instance.of(it, it.kind().id(), it.kind().severity().word()))
                .toList();
    }

    private static List<Instance<Evaluation>> evaluation(Snapshot snapshot) {
        return List.of(Instance.of(snapshot.alerts()));
    }
}

package io.craton.hsm.ops.metrics;

import io.craton.hsm.ops.metrics.Metric.Unit;
import io.craton.hsm.ops.metrics.MetricGroup.Instance;
import io.craton.hsm.raft.StorageStatus;
import java.time.Instant;
import java.util.List;

/** Metrics of the replicas' files and of the scrub that checks them. */
final class StorageMetrics {
    static final MetricGroup<?> STORAGE = MetricGroup.group(
                    "storage", "Storage", "The files of this node's replicas.", StorageMetrics::status)
            .with(Metric.gauge(
                    "failed_replicas",
                    "Number of replicas that are damaged or have stopped.",
                    it -> it.faults().size()))
            .with(Metric.gauge(
                    "rebuilding_replicas",
                    "Number of damaged replicas that are being rebuilt from the other nodes.",
                    it -> (int) it.rebuilds().stream()
                            .filter(rebuild -> rebuild.finished().isEmpty())
                            .count()))
            .with(Metric.counter(
                    "scrub_passes",
                    "Completed checks of all replicas by the background scrub.",
                    it -> it.scrub().passes()))
            .with(Metric.counter(
                    "scrub_bytes",
                    "Bytes that the background scrub has read.",
                    it -> it.scrub().bytes()))
            .with(
                    it -> it.scrub().lastPass(),
                    Metric.longGauge(
                            "scrub_last_timestamp_seconds",
                            Unit.TIMESTAMP,
                            "End of the last scrub. Missing in Prometheus and 0 in JMX before the first.",
                            Instant::getEpochSecond));

    private StorageMetrics() {}

    private static List<Instance<StorageStatus>> status(Snapshot snapshot) {
        return List.of(Instance.of(snapshot.storage()));
    }
}

package io.craton.hsm.ops.metrics;

import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.ops.metrics.Metric.Unit;
import io.craton.hsm.ops.metrics.MetricGroup.Instance;
import java.util.List;

/** Metrics that compare this node's clock with the cluster time. */
final class ClockMetrics {
    private static final double MILLIS_PER_SECOND = 1e3;

    static final MetricGroup<?> CLOCK = MetricGroup.group(
                    "clock", "Clock", "The clock of this node.", ClockMetrics::time)
            .with(Metric.flag("agreed", "Whether this node knows the cluster time.", ClusterTime::isAgreed))
            .with(Metric.doubleGauge(
                    "skew_seconds",
                    Unit.SECONDS,
                    "How far this node's clock is ahead of the cluster time; negative if it is behind.",
                    time -> (System.currentTimeMillis() - time.millis()) / MILLIS_PER_SECOND));

    private ClockMetrics() {}

    private static List<Instance<ClusterTime>> time(Snapshot snapshot) {
        return snapshot.clusterTime().stream().map(time -> Instance.of(time)).toList();
    }
}

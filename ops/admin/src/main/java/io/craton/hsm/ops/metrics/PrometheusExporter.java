package io.craton.hsm.ops.metrics;

import io.craton.hsm.actors.view.OperationUse;
import io.craton.hsm.ops.metrics.MetricGroup.Instance;
import io.craton.hsm.ops.metrics.MetricGroup.Label;
import io.craton.hsm.ops.route.Route.Text;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes {@link Metrics#ALL} and the JVM metrics in the Prometheus text format. A scrape waits at most one second for
 * the token leaders. Thread-safe.
 */
public final class PrometheusExporter implements AutoCloseable {
    private static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";
    private static final double NANOS_PER_SECOND = 1e9;

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    public PrometheusExporter(Readings readings) {
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        MultiCollector collector = () -> collect(readings.snapshot());
        registry.getPrometheusRegistry().register(collector);
    }

    /** Concurrent scrapes take turns, so that they share the cached token readings. */
    public synchronized Text scrape() {
        return new Text(CONTENT_TYPE, registry.scrape());
    }

    private static MetricSnapshots collect(Snapshot snapshot) {
        snapshot.readAllTokens();
        return new MetricSnapshots(Metrics.ALL.stream()
                .flatMap(group -> collect(group, snapshot).stream())
                .toList());
    }

    private static <T> List<MetricSnapshot> collect(MetricGroup<T> group, Snapshot snapshot) {
        List<Instance<T>> instances = group.instances().apply(snapshot);
        List<String> groupLabels = group.labels().stream().map(Label::name).toList();
        List<MetricSnapshot> families = new ArrayList<>();
        for (Metric<T> metric : group.exported()) {
            List<Point> points = new ArrayList<>();
            for (Instance<T> instance : instances) {
                Labels labels = Labels.of(groupLabels, instance.labelValues());
                for (Metric.Sample sample :
                        metric.reader().apply(instance.source()).samples()) {
                    points.add(
                            new Point(labels.merge(Labels.of(metric.labels(), sample.labelValues())), sample.value()));
                }
            }
            families.add(family(group.prometheusName(metric), metric, points));
        }
        return families;
    }

    private static MetricSnapshot family(String name, Metric<?> metric, List<Point> points) {
        return switch (metric.type()) {
            case GAUGE -> {
                GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name(name).help(metric.help());
                points.forEach(it -> gauge.dataPoint(GaugeDataPointSnapshot.builder()
                        .labels(it.labels())
                        .value(it.number())
                        .build()));
                yield gauge.build();
            }
            case COUNTER -> {
                CounterSnapshot.Builder counter =
                        CounterSnapshot.builder().name(name).help(metric.help());
                points.forEach(it -> counter.dataPoint(CounterDataPointSnapshot.builder()
                        .labels(it.labels())
                        .value(it.number())
                        .build()));
                yield counter.build();
            }
            case HISTOGRAM -> {
                HistogramSnapshot.Builder histogram =
                        HistogramSnapshot.builder().name(name).help(metric.help());
                points.forEach(it -> histogram.dataPoint(it.histogram()));
                yield histogram.build();
            }
            case TEXT -> throw new IllegalArgumentException("Prometheus has no text metrics: " + name);
        };
    }

    private record Point(Labels labels, Object value) {
        double number() {
            if (value instanceof Boolean flag) {
                return flag ? 1 : 0;
            }
            return ((Number) value).doubleValue();
        }

        HistogramDataPointSnapshot histogram() {
            OperationUse use = (OperationUse) value;
            ClassicHistogramBuckets.Builder buckets = ClassicHistogramBuckets.builder();
            for (int i = 0; i < OperationUse.BUCKETS; i++) {
                double bound = i < OperationUse.BOUNDS_MICROS.size()
                        ? OperationUse.BOUNDS_MICROS.get(i) / NodeMetrics.MICROS_PER_SECOND
                        : Double.POSITIVE_INFINITY;
                buckets.bucket(bound, use.buckets().get(i));
            }
            return HistogramDataPointSnapshot.builder()
                    .labels(labels)
                    .classicHistogramBuckets(buckets.build())
                    .sum(use.totalNanos() / NANOS_PER_SECOND)
                    .build();
        }
    }

    @Override
    public void close() {
        registry.close();
    }
}

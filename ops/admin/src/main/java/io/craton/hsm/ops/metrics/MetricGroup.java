package io.craton.hsm.ops.metrics;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Metrics that describe the same kind of thing, such as a slot. Each instance is one MBean and one set of label values.
 *
 * @param name in snake case: the Prometheus prefix after {@code craton_}, and the source of the MBean type
 * @param title the heading in the documentation
 * @param instances lists the instances; may block for a second
 * @param <T> what the metrics are read from
 */
public record MetricGroup<T>(
        String name,
        String title,
        String help,
        List<Label> labels,
        Function<Snapshot, List<Instance<T>>> instances,
        List<Metric<T>> metrics) {

    /** A Prometheus label and the corresponding key in the name of the MBean. */
    public record Label(String name, String beanKey) {
        static Label of(String name) {
            return new Label(name, name);
        }
    }

    /** One instance. Its label values are in the order of the group's labels. */
    public record Instance<T>(T source, List<String> labelValues) {
        static <T> Instance<T> of(T source, String... labelValues) {
            return new Instance<>(source, List.of(labelValues));
        }
    }

    /** Starts a group that has no metrics yet. */
    static <T> MetricGroup<T> group(
            String name, String title, String help, Function<Snapshot, List<Instance<T>>> instances, Label... labels) {
        return new MetricGroup<>(name, title, help, List.of(labels), instances, List.of());
    }

    MetricGroup<T> with(Metric<T> metric) {
        List<Metric<T>> extended = new ArrayList<>(metrics);
        extended.add(metric);
        return new MetricGroup<>(name, title, help, labels, instances, List.copyOf(extended));
    }

    /** Adds a metric that is read from a part of the instance that can be missing. */
    <P> MetricGroup<T> with(Function<T, Optional<P>> part, Metric<P> metric) {
        return with(metric.from(part));
    }

    /** The value of the key {@code type} in the names of the MBeans. */
    public String beanType() {
        return Metric.upperCamelCase(name);
    }

    /** The metrics that are attributes of the MBeans. */
    public List<Metric<T>> attributes() {
        return metrics.stream().filter(it -> it.type() != Metric.Type.HISTOGRAM).toList();
    }

    /** The metrics that Prometheus gets. */
    public List<Metric<T>> exported() {
        return metrics.stream().filter(it -> it.type() != Metric.Type.TEXT).toList();
    }

    /** The name without the suffix {@code _total} of counters. */
    public String prometheusName(Metric<?> metric) {
        return "craton_" + name + "_" + metric.name();
    }
}

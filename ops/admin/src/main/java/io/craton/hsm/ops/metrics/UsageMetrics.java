package io.craton.hsm.ops.metrics;

import io.craton.hsm.actors.access.ApplicationCounts;
import io.craton.hsm.actors.usage.KeyUseCollector;
import io.craton.hsm.actors.usage.KeyUseSeries;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Metrics by application and key. Callers choose these names, so the number of label values is limited. */
final class UsageMetrics {
    /** The busiest applications that have series. */
    static final int MAX_APPLICATIONS = 256;

    static final MetricGroup<?> KEY = MetricGroup.<Snapshot>group(
                    "key",
                    "Keys",
                    "Key uses on this node. At most 256 combinations of slot, key label and application have their own series; further uses are counted as \"(other)\". JMX shows only the sums.",
                    UsageMetrics::node)
            .with(Metric.counterBy(
                    List.of("slot", "key", "application"),
                    "uses",
                    "Successful operations with a key.",
                    node -> node.keyUses().map(KeyUseCollector::series).orElseGet(List::of).stream()
                            .collect(Collectors.toMap(
                                    it -> List.of(Integer.toString(it.slot().value()), it.key(), it.user()),
                                    KeyUseSeries::uses))))
            .with(Metric.counter(
                    "uses_dropped",
                    "Uses that are missing from the key statistics because too many keys were in use.",
                    node -> node.keyUses().map(KeyUseCollector::dropped).orElse(0L)));

    static final MetricGroup<?> APPLICATION = MetricGroup.<Snapshot>group(
                    "application",
                    "Applications",
                    "Calls of applications on this node. Only the 256 busiest applications have series. JMX shows only the sums. Calls of operators and of the node itself are counted as \"(operators)\" and \"(node)\".",
                    UsageMetrics::node)
            .with(byApplication("calls", "Calls, successful or not.", ApplicationCounts::calls))
            .with(byApplication("denied", "Calls that no grant allowed.", ApplicationCounts::denied))
            .with(byApplication("throttled", "Calls refused because of a rate limit.", ApplicationCounts::throttled))
            .with(byApplication("delayed", "Calls that waited because of a rate limit.", ApplicationCounts::delayed));

    private UsageMetrics() {}

    private static List<MetricGroup.Instance<Snapshot>> node(Snapshot snapshot) {
        return List.of(MetricGroup.Instance.of(snapshot));
    }

    private static Metric<Snapshot> byApplication(String name, String help, ToLongFunction<ApplicationCounts> count) {
        return Metric.counterBy(
                List.of("application"),
                name,
                help,
                node -> node.applications().stream()
                        .limit(MAX_APPLICATIONS)
                        .collect(Collectors.toMap(it -> List.of(it.name()), count::applyAsLong)));
    }
}

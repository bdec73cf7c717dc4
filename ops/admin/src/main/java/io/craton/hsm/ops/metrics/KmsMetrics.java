package io.craton.hsm.ops.metrics;

import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.admin.NodeDescription.Counter;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Metrics of the KMS listener. They are among the counters of a node. */
public final class KmsMetrics {
    /** The name of the counters whose labels are a protocol and an outcome. */
    public static final String REQUESTS = "kmsRequests";

    static final MetricGroup<?> KMS = MetricGroup.<NodeDescription>group(
                    "kms",
                    "KMS listener",
                    "The KMS listener, which serves applications over HTTPS and gRPC on this node. JMX shows only the sum.",
                    snapshot -> List.of(MetricGroup.Instance.of(snapshot.self())))
            .with(Metric.counterBy(
                    List.of("protocol", "outcome"),
                    "requests",
                    "Requests, without those for /healthz. The outcome is \"ok\", \"refused\" (the client's fault, or a limit) or \"failed\" (the cluster's fault). A batch counts once.",
                    KmsMetrics::requests));

    private KmsMetrics() {}

    private static Map<List<String>, Long> requests(NodeDescription node) {
        return node.counters().stream()
                .filter(it -> it.name().equals(REQUESTS))
                .collect(Collectors.toMap(Counter::labels, Counter::value));
    }
}

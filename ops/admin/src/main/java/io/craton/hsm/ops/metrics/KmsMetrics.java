package io.craton.hsm.ops.metrics;

import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.admin.NodeDescription.Counter;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Metrics of the KMS listener. They are among the counters of a node, with their label values in their names. */
public final class KmsMetrics {
    private static final String REQUESTS = "kmsRequests/";

    static final MetricGroup<?> KMS = MetricGroup.<NodeDescription>group(
                    "kms",
                    "KMS listener",
                    "The KMS listener, which serves gRPC, REST and the Vault API on this node. JMX shows only the sum.",
                    snapshot -> List.of(MetricGroup.Instance.of(snapshot.self())))
            .with(Metric.counterBy(
                    List.of("protocol", "outcome"),
                    "requests",
                    "Requests, without those for /healthz. The outcome is \"ok\", \"refused\" (the client's fault, or a limit) or \"failed\" (the cluster's fault). A batch counts once.",
                    KmsMetrics::requests));

    private KmsMetrics() {}

    /** The counter that a node reports for one series of requests. */
    public static Counter requests(String protocol, String outcome, long requests) {
        return new Counter(REQUESTS + protocol + "/" + outcome, requests);
    }

    private static Map<List<String>, Long> requests(NodeDescription node) {
        return node.counters().stream()
                .filter(it -> it.name().startsWith(REQUESTS))
                .collect(Collectors.toMap(
                        it -> List.of(it.name().substring(REQUESTS.length()).split("/", 2)), Counter::value));
    }
}

package io.craton.hsm.ops.metrics;

import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.admin.NodeDescription.Counter;
import io.craton.hsm.core.application.SignInEnds;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Metrics of the KMS listener. They are among the counters of a node. */
public final class KmsMetrics {
    /** The name of the counters whose labels are a protocol and an outcome. */
    public static final String REQUESTS = "kmsRequests";

    private static final String RENEWED = "signInTokensRenewed";
    private static final String REVOKED = "signInTokensRevoked";
    private static final String FULL = "signInTableFull";

    static final MetricGroup<?> KMS = MetricGroup.<NodeDescription>group(
                    "kms",
                    "KMS listener",
                    "The KMS listener, which serves applications over HTTPS and gRPC on this node. JMX shows only the sum of the requests. The table of sign-in tokens belongs to the whole cluster, and a node without clients can have an older copy.",
                    snapshot -> List.of(MetricGroup.Instance.of(snapshot.self())))
            .with(Metric.counterBy(
                    List.of("protocol", "outcome"),
                    "requests",
                    "Requests, without those for /healthz. The outcome is \"ok\", \"refused\" (the client's fault, or a limit) or \"failed\" (the cluster's fault). A batch counts once.",
                    KmsMetrics::requests))
            .with(Metric.gauge(
                    "sign_in_tokens_renewed",
                    "Renewed sign-in tokens that have not ended. The limit is " + SignInEnds.MAX_OF_CLUSTER + ".",
                    node -> value(node, RENEWED)))
            .with(Metric.gauge(
                    "sign_in_tokens_revoked",
                    "Revoked sign-in tokens that would still be valid. The limit is " + SignInEnds.MAX_OF_CLUSTER + ".",
                    node -> value(node, REVOKED)))
            .with(Metric.flag(
                    "sign_in_table_full",
                    "Whether the cluster has reached one of these limits, or an application its own of "
                            + SignInEnds.MAX_OF_APPLICATION
                            + ". Renewals then extend no further tokens, or revocations also end older ones.",
                    node -> value(node, FULL) > 0));

    private KmsMetrics() {}

    /** What a node adds to its counters. */
    public static List<Counter> counters(SignInEnds.Usage signIns) {
        return List.of(
                new Counter(RENEWED, signIns.renewed()),
                new Counter(REVOKED, signIns.revoked()),
                new Counter(FULL, signIns.isFull() ? 1 : 0));
    }

    private static int value(NodeDescription node, String name) {
        return node.counters().stream()
                .filter(it -> it.name().equals(name))
                .mapToInt(it -> (int) it.value())
                .sum();
    }

    private static Map<List<String>, Long> requests(NodeDescription node) {
        return node.counters().stream()
                .filter(it -> it.name().equals(REQUESTS))
                .collect(Collectors.toMap(Counter::labels, Counter::value));
    }
}

package io.craton.hsm.ops.api.cluster;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.FailureReport;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The operations on the whole cluster. */
public final class ClusterApi {
    public static final Endpoint<Empty, ClusterView> SHOW =
            new Endpoint<>(AdminOperation.CLUSTER_SHOW, Empty.class, ClusterView.class);
    public static final Endpoint<Empty, Upgraded> UPGRADE =
            new Endpoint<>(AdminOperation.CLUSTER_UPGRADE, Empty.class, Upgraded.class);
    public static final Endpoint<Empty, Alerts> ALERTS =
            new Endpoint<>(AdminOperation.ALERT_LIST, Empty.class, Alerts.class);
    public static final Endpoint<Empty, MechanismView> MECHANISMS =
            new Endpoint<>(AdminOperation.MECHANISM_LIST, Empty.class, MechanismView.class);
    public static final Endpoint<TrafficQuery, TrafficView> TRAFFIC =
            new Endpoint<>(AdminOperation.TRAFFIC_SHOW, TrafficQuery.class, TrafficView.class);
    public static final Endpoint<Empty, SelfTests> SELF_TESTS =
            new Endpoint<>(AdminOperation.SELF_TEST_LIST, Empty.class, SelfTests.class);
    public static final Endpoint<Empty, NodeTests> RUN_SELF_TESTS =
            new Endpoint<>(AdminOperation.SELF_TEST_RUN, Empty.class, NodeTests.class);

    /** @param level the cluster's feature level after the upgrade */
    public record Upgraded(int level) {}

    /**
     * @param severity that of the most severe alert, or {@code none}
     * @param alerts the most severe first
     */
    public record Alerts(String answeredBy, AlertView.Severity severity, List<AlertView> alerts) {}

    /** @param hours the length of the range, 1 to 24; the default is 1 */
    public record TrafficQuery(@Nullable Integer hours) {}

    /**
     * @param current the last few seconds
     * @param total the whole range
     * @param steps oldest first; the last one is still in progress
     */
    public record TrafficView(
            long stepSeconds, TrafficPeriod current, TrafficPeriod total, List<TrafficPeriod> steps) {}

    /**
     * @param observedSeconds how much of the period this node has observed; 0 if it was not running
     */
    public record TrafficPeriod(
            Instant start, double observedSeconds, long succeeded, long failed, double p50Micros, double p99Micros) {}

    /**
     * @param approvedOnly whether the cluster runs in approved mode
     * @param notTested descriptions of the missing self-tests
     */
    public record SelfTests(boolean approvedOnly, List<String> notTested, List<NodeTests> nodes) {}

    public record NodeTests(String node, boolean answers, List<BackendTests> backends) implements FailureReport {
        @Override
        public String failure() {
            return backends.stream()
                    .filter(it -> it.tests().stream().anyMatch(test -> !test.passed()) || !it.usable())
                    .map(it -> it.name() + ": " + it.detail())
                    .collect(Collectors.joining("; "));
        }
    }

    /** @param tested when the tests started */
    public record BackendTests(
            String name, String version, boolean usable, String detail, Instant tested, List<KnownAnswer> tests) {}

    /** @param source the document that publishes the expected answer */
    public record KnownAnswer(String name, String source, boolean passed, long micros) {}

    private ClusterApi() {}
}

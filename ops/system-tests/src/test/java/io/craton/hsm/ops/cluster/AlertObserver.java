package io.craton.hsm.ops.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.ops.alerts.AlertKind;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Reads the alerts and metrics of one node. */
public final class AlertObserver implements AutoCloseable {
    private final ApiClient api;

    public AlertObserver(TestCluster cluster, String node) {
        this.api = ApiClient.demo(cluster.home(), node);
    }

    /** Also retries after a failed request, because nodes are restarted and paused. */
    public static ConditionFactory eventually() {
        return Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(400))
                .pollInSameThread()
                .ignoreExceptions();
    }

    public List<JsonNode> active() {
        ApiClient.Reply reply = api.get("/api/v1/alerts");
        assertThat(reply.status()).as(reply.body()).isEqualTo(200);
        return reply.at("/alerts").valueStream().toList();
    }

    private List<JsonNode> active(AlertKind kind, String subject) {
        return active().stream()
                .filter(alert -> alert.path("id").asText().equals(kind.id())
                        && alert.path("subject").asText().contains(subject))
                .toList();
    }

    /** @param subject a part of the subject */
    public JsonNode awaitStart(AlertKind kind, String subject) {
        return eventually()
                .alias(kind.id())
                .until(() -> active(kind, subject), found -> !found.isEmpty())
                .getFirst();
    }

    public void awaitEnd(AlertKind kind) {
        eventually().until(() -> active(kind, ""), List::isEmpty);
    }

    public String scrape() {
        ApiClient.Reply reply = api.get("/metrics");
        assertThat(reply.status()).as(reply.body()).isEqualTo(200);
        return reply.body();
    }

    @Override
    public void close() {
        api.close();
    }
}

package io.craton.hsm.ops.cluster.monitoring;

import static io.craton.hsm.ops.cluster.AlertObserver.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.ops.alerts.AlertKind;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.AlertObserver;
import io.craton.hsm.ops.cluster.AlertTriggers;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A warning and a critical alert on one node, in all interfaces. {@link EveryAlertIT} triggers the others. */
@Tag("own-node")
@Timeout(500)
class AlertsIT {
    private final Promtool promtool = new Promtool();

    @TempDir
    Path directory;

    @Test
    void alertsReachTheCommandLineAndPrometheusAndSurviveARestart() throws Exception {
        try (TestCluster cluster = AlertTriggers.startCluster(1, "alerts.rejected-calls = 0\n");
                AlertObserver node = new AlertObserver(cluster, "n1")) {
            AdminProgram admin = AdminProgram.demo(cluster, directory);
            AlertTriggers triggers = new AlertTriggers(cluster, "n1", directory);
            eventually().untilAsserted(() -> assertThat(admin.done("status")).contains("No active alerts."));
            String healthy = eventually().until(node::scrape, it -> !it.contains("\ncraton_alert_start_timestamp"));
            promtool.expectNoAlert(Map.of("n1", healthy));
            promtool.expectAlertsForFailedScrapes(healthy);

            admin.doneWhenAvailable("backup create");
            triggers.cause(AlertKind.CERTIFICATE_EXPIRING);
            JsonNode expiring = node.awaitStart(AlertKind.CERTIFICATE_EXPIRING, "n1");
            eventually().until(() -> admin.run("status").exitCode(), code -> code == 8);

            AlertTriggers.Caused lock = triggers.cause(AlertKind.PIN_LOCKED);
            promtool.expectFiring(node.awaitStart(AlertKind.PIN_LOCKED, lock.subject()), Map.of("n1", node.scrape()));
            eventually().until(() -> admin.run("status").exitCode(), code -> code == 9);
            assertThat(admin.run("alerts").out())
                    .contains("CRITICAL: A PIN is locked", "token " + cluster.token(), AlertKind.PIN_LOCKED.action());
            lock.repair().run();
            node.awaitEnd(AlertKind.PIN_LOCKED);
            eventually()
                    .untilAsserted(() -> assertThat(cluster.log("n1"))
                            .containsOnlyOnce("alert pin-locked started")
                            .containsOnlyOnce("alert pin-locked ended"));

            triggers.restartVictim();
            eventually().untilAsserted(() -> assertThat(node.active()).containsExactly(expiring));
            expectDashboardData(cluster, node);
        }
        promtool.verify(directory);
    }

    /** The time of the backup was read from the replicated state, because the node was restarted since. */
    private void expectDashboardData(TestCluster cluster, AlertObserver node) throws IOException {
        cluster.loop(cluster.preferring("n1"), "sign", "dashboard", 1).operations();
        String scrape = eventually()
                .until(
                        node::scrape,
                        it -> it.contains("\ncraton_backup_last_timestamp_seconds ")
                                && it.contains("\ncraton_slot_sessions{"));
        promtool.expectDashboardData(Map.of("n1", scrape));
    }
}

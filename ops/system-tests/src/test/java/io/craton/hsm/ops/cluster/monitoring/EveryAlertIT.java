package io.craton.hsm.ops.cluster.monitoring;

import static io.craton.hsm.ops.cluster.AlertObserver.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.ops.alerts.AlertKind;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.AlertObserver;
import io.craton.hsm.ops.cluster.AlertTriggers;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.JmxClients;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import javax.management.remote.JMXConnector;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Triggers every alert at n2 of three nodes, and observes it at n1: in the API, the command line, JMX, the log and the
 * Prometheus rules. Then it removes the cause, and expects the alert to end.
 */
@Tag("long")
@Tag("own-cluster")
@Timeout(500)
class EveryAlertIT {
    private static final Set<AlertKind> PAUSING_N2 =
            EnumSet.of(AlertKind.NO_QUORUM, AlertKind.NO_FAULT_TOLERANCE, AlertKind.NODE_UNREACHABLE);
    private static final Queue<String> NOTIFIED = new ConcurrentLinkedQueue<>();

    @TempDir
    private static Path directory;

    private static TestCluster cluster;
    private static AlertTriggers triggers;
    private static AdminProgram admin;
    private static AlertObserver n1;
    private static AlertObserver n2;
    private static AlertObserver n3;
    private static JMXConnector jmx;

    @BeforeAll
    static void start() throws Exception {
        cluster = AlertTriggers.startCluster(3, "alerts.backup-age-seconds = 20\nbackup.directory = ../backups\n");
        triggers = new AlertTriggers(cluster, "n2", directory);
        triggers.restartVictim();
        admin = AdminProgram.demo(cluster, directory);
        admin.doneWhenAvailable("backup schedule --every 10s --keep-count 2");
        n1 = new AlertObserver(cluster, "n1");
        n2 = new AlertObserver(cluster, "n2");
        n3 = new AlertObserver(cluster, "n3");
        jmx = new JmxClients(cluster.home()).connect("n1", "demo");
        jmx.getMBeanServerConnection()
                .addNotificationListener(
                        JmxClients.name("type=Cluster"), (it, _) -> NOTIFIED.add(it.getType()), null, null);
    }

    @AfterAll
    static void stop() throws IOException {
        try (TestCluster _ = cluster;
                AlertObserver _ = n1;
                AlertObserver _ = n2;
                AlertObserver _ = n3) {
            jmx.close();
        }
    }

    /** All alerts, unless {@code -Dcraton.alerts=ID,ID} selects some. */
    static Stream<AlertKind> selected() {
        String ids = System.getProperty("craton.alerts");
        return ids == null
                ? Stream.of(AlertKind.values())
                : Stream.of(ids.split(",")).map(id -> AlertKind.named(id).orElseThrow());
    }

    @ParameterizedTest
    @MethodSource("selected")
    void startsWithItsCauseAndEndsWithIt(AlertKind kind) throws Exception {
        Promtool promtool = new Promtool();
        if (kind == AlertKind.BACKUP_OVERDUE || kind == AlertKind.BACKUP_FAILED) {
            admin.doneWhenAvailable("backup create");
        }
        n1.awaitEnd(kind);
        NOTIFIED.clear();

        AlertTriggers.Caused caused = triggers.cause(kind);
        try {
            JsonNode alert = n1.awaitStart(kind, caused.subject());
            assertShownEverywhere(kind, alert);
            promtool.expectFiring(alert, scrapes(kind));
            if (kind == AlertKind.NO_QUORUM) {
                String withQuorum = "craton_cluster_quorum_available 1";
                promtool.expectSilent(kind, Map.of("n1", n1.scrape(), "n2", withQuorum));
            }
        } finally {
            caused.repair().run();
        }

        n1.awaitEnd(kind);
        assertAnnounced("ended", kind);
        promtool.expectSilent(kind, Map.of("n1", n1.scrape()));
        promtool.verify(directory);
    }

    private static void assertShownEverywhere(AlertKind kind, JsonNode alert) {
        assertThat(alert.path("action").asText()).isEqualTo(kind.action());
        assertThat(alert.path("detail").asText()).endsWith(".");
        AdminProgram.Ended status = admin.run("status --endpoint " + ApiClient.url(cluster.home(), "n1"));
        assertThat(status.out()).contains(kind.id() + ": " + kind.action());
        assertThat(status.exitCode())
                .isIn(kind.severity() == AlertKind.Severity.CRITICAL ? Set.of(9, 4) : Set.of(8, 9, 4));
        assertAnnounced("started", kind);
        if (kind == AlertKind.SELF_TEST_FAILED) {
            // The failed node still accepts new connections and reports its own alert.
            String atN2 = "alerts --endpoint " + ApiClient.url(cluster.home(), "n2");
            eventually().untilAsserted(() -> assertThat(admin.run(atN2).out()).contains(kind.title()));
        }
        if (kind != AlertKind.NO_QUORUM) {
            String subject = alert.path("subject").asText();
            eventually()
                    .untilAsserted(() -> assertThat(n3.awaitStart(kind, subject).path("since"))
                            .isEqualTo(n1.awaitStart(kind, subject).path("since")));
        }
    }

    private static void assertAnnounced(String change, AlertKind kind) {
        eventually().untilAsserted(() -> {
            assertThat(NOTIFIED)
                    .contains("craton.alert." + change + "." + kind.severity().word() + "." + kind.id());
            assertThat(cluster.log("n1")).contains("alert " + kind.id() + " " + change);
        });
    }

    private static Map<String, String> scrapes(AlertKind kind) {
        return Map.of(
                "n1", n1.scrape(),
                "n2", PAUSING_N2.contains(kind) ? "" : n2.scrape(),
                "n3", kind == AlertKind.NO_QUORUM ? "" : n3.scrape());
    }
}

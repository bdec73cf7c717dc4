package io.craton.hsm.ops.cluster.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.AuditLogs;
import io.craton.hsm.ops.cluster.LoopClient.Operation;
import io.craton.hsm.ops.cluster.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that application requests are audited. {@link KilledNodeIT} covers auditing when a node dies. */
@Tag("cluster")
@Timeout(300)
@Tag("full")
class AuditIT {
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final TestCluster cluster = TestCluster.shared();

    @Test
    void signaturesAreAuditedSoonAfterTheyWereMade() throws Exception {
        AuditLogs logs = new AuditLogs(cluster);
        List<Operation> signatures =
                cluster.loop(cluster.preferring("n2"), "sign", "on-record", 2).operations();
        assertThat(signatures).isNotEmpty().allMatch(Operation::succeeded);
        String key = signatures.getFirst().detail();
        Awaitility.await()
                .atMost(Duration.ofSeconds(10))
                .untilAsserted(() -> assertThat(logs.signaturesWith(key)).hasSize(signatures.size()));
    }

    @Test
    void oneNodeSaysWhoUsedAKeyOnTheOthers(@TempDir Path directory) {
        AdminProgram admin = AdminProgram.demo(cluster, directory);
        int atN2 = signAt("n2");
        int atN3 = signAt("n3");
        Awaitility.await().atMost(PATIENCE).untilAsserted(() -> {
            JsonNode report = admin.json("key usage who-used-it --since 1h");
            assertThat(signatures(report)).isEqualTo(atN2 + atN3);
            assertThat(report.at("/uses/0/name").asText()).isEqualTo("demo-local");
            assertThat(report.at("/keys/0/token").asText()).isEqualTo(cluster.token());
            JsonNode newest = admin.json("audit search --key who-used-it --operation Sign --limit 1");
            assertThat(newest.at("/0/node").asText()).isEqualTo("n3");
        });
    }

    private int signAt(String node) {
        List<Operation> signatures =
                cluster.loop(cluster.preferring(node), "sign", "who-used-it", 1).operations();
        assertThat(signatures).isNotEmpty().allMatch(Operation::succeeded);
        return signatures.size();
    }

    private static long signatures(JsonNode report) {
        return report.path("uses")
                .valueStream()
                .filter(use -> use.path("operation").asText().equals("Sign"))
                .mapToLong(use -> use.path("succeeded").asLong())
                .sum();
    }
}

package io.craton.hsm.ops.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.cluster.LoopClient.Operation;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks that application requests are audited. {@link KilledNodeIT} covers auditing when a node dies. */
@Tag("cluster")
@Timeout(120)
class AuditIT {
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
        assertThat(GrpcClient.search(cluster.home(), "n2", "Sign", 1))
                .hasSize(1)
                .allMatch(entry ->
                        entry.getNode().equals("n2") && entry.getOperation().equals("Sign"));
    }
}

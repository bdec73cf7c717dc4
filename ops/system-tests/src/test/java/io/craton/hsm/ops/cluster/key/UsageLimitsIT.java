package io.craton.hsm.ops.cluster.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.DocumentedPage;
import io.craton.hsm.ops.cluster.LimitClient;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests docs/concepts/usage-limits.md, and the attributes through the client library. */
@Tag("cluster")
@Timeout(400)
@Tag("full")
class UsageLimitsIT {
    @TempDir
    private Path directory;

    @Test
    void theCommandsOfThePageWorkAndAllNodesCountTogether() throws IOException {
        TestCluster cluster = TestCluster.shared().withOwnToken("limits-page");
        String output = DocumentedPage.run("docs/concepts/usage-limits.md", cluster, directory);
        assertThat(output).containsPattern("sign +day +500 +0 +0 +500 +ok").contains("Limit removed from the key ");

        LimitClient client = new LimitClient(cluster, directory);
        client.create("counted", "sign=100");
        assertThat(client.sign("n2", "counted", 30) + client.sign("n3", "counted", 20))
                .isEqualTo(50);
        // A slow node reports late, and a call that the library repeats counts twice.
        await().atMost(Duration.ofMinutes(2))
                .pollInSameThread()
                .untilAsserted(() -> assertThat(client.run("n1", "counts", "counted"))
                        .singleElement()
                        .asString()
                        .matches("sign=5\\d"));

        // A key that is used up would raise an alert on the shared cluster. A limit of zero does not.
        client.create("forbidden", "sign=0");
        assertThat(client.run("n2", "sign", "forbidden", 1)).isEmpty();

        aCopyCountsWithItsOriginal(cluster, client);
    }

    private void aCopyCountsWithItsOriginal(TestCluster cluster, LimitClient client) throws IOException {
        AdminProgram admin = AdminProgram.demo(cluster, directory);
        String inToken = " --token " + cluster.token() + " --pin-file " + cluster.pinFile();
        String limit = " --operation sign --total 2" + inToken;
        client.create("original", "");
        client.run("n1", "copy", "original", "copy");

        admin.done("key limit set copy" + limit);

        assertThat(client.sign("n2", "copy", 1)).isOne();
        assertThat(client.sign("n2", "original", 5)).isOne();
        // A key that is used up would raise an alert on the shared cluster.
        admin.done("key destroy original --yes" + inToken);
    }
}

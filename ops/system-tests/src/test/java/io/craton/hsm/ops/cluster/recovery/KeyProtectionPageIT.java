package io.craton.hsm.ops.cluster.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.AuditLogs;
import io.craton.hsm.ops.cluster.DocumentedPage;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests docs/operate/cluster-key-protection.md on one node. Blocks that name a language are not run. */
@Tag("own-node")
@Timeout(600)
class KeyProtectionPageIT {
    @Test
    void everyCommandOfThePageWorks(@TempDir Path directory) throws IOException {
        String script = DocumentedPage.commands("docs/operate/cluster-key-protection.md");
        try (TestCluster cluster = TestCluster.up(1)) {
            ProtectedClusterIT.awaitLevel(AdminProgram.demo(cluster, directory));

            String output = DocumentedPage.shell(
                    "exec 2>&1\n" + DocumentedPage.approving(cluster.secondOfficer()) + script, cluster, directory);

            assertThat(output)
                    .contains(
                            "Protection: passphrase",
                            "Store the cluster key in plain text on every node. Waiting for 1 more approval",
                            "n1 sealed",
                            "1 of 2 required shares",
                            "Unsealed: n1",
                            "Protection: file");
            assertThat(new AuditLogs(cluster).find("cluster-key.unseal")).hasSize(2);
        }
    }
}

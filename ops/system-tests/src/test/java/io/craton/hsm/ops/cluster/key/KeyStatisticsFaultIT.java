package io.craton.hsm.ops.cluster.key;

import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@Tag("own-cluster")
@Timeout(600)
class KeyStatisticsFaultIT {
    @TempDir
    private Path directory;

    @Test
    void countsAUseOnceWhenTheLeaderIsLost() throws IOException {
        try (TestCluster cluster = TestCluster.up(3)) {
            AdminProgram admin = AdminProgram.demo(cluster, directory);
            KeysIT.generate(cluster, admin);
            cluster.lead("n3");

            KeysIT.sign(cluster, "n1", directory);
            cluster.craton("kill", "n3");
            KeysIT.awaitUses(cluster, admin, 1);
        }
    }
}

package io.craton.hsm.ops.cluster;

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
    void keepsCountsThroughTheLossOfTheLeaderAndARestart() throws IOException {
        try (TestCluster cluster = TestCluster.up(3)) {
            AdminProgram admin = AdminProgram.demo(cluster, directory);
            KeysIT.generate(cluster, admin);
            cluster.lead("n3");

            KeysIT.sign(cluster, "n1", directory);
            cluster.craton("kill", "n3");
            KeysIT.awaitUses(cluster, admin, 1);

            cluster.craton("start", "n3");
            cluster.awaitService();
            KeysIT.sign(cluster, "n3", directory);
            // A node that stops gracefully reports first.
            cluster.signal("n3", "TERM");
            KeysIT.awaitUses(cluster, admin, 2);

            cluster.craton("down");
            cluster.craton("up");
            cluster.awaitService();
            KeysIT.sign(cluster, "n3", directory);
            KeysIT.awaitUses(cluster, admin, 3);
        }
    }
}

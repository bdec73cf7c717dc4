package io.craton.hsm.ops.cluster.upgrade;

import static io.craton.hsm.ops.cluster.upgrade.OldCluster.NODES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Upgrades three nodes of release 1.0.0 whose cluster key has a passphrase. */
@Tag("full")
@Tag("own-cluster")
class ProtectedUpgradeIT {
    private static final String PASSPHRASE = "correct horse battery staple";

    /** 1.0.0 takes the byte order mark of the file for a part of the passphrase. */
    @Test
    @Timeout(3_000)
    void convertsOnceItIsUnsealedWithThePassphraseThatTheFileShows() throws Exception {
        try (OldCluster cluster = new OldCluster()) {
            TestCluster nodes = cluster.nodes();
            cluster.start();
            Content keys = new Pkcs11Content(cluster);
            keys.create("n1");
            protect(cluster, Files.writeString(cluster.file("saved-on-windows"), "\uFEFF" + PASSPHRASE + "\r\n"));
            cluster.craton("down");
            List<Path> backups = NODES.stream()
                    .map(node -> cluster.data(node).resolve("upgrade/1.0.0.backup"))
                    .toList();

            assertThat(nodes.craton("up")).contains("craton-admin unseal");
            assertThat(backups).noneMatch(Files::exists);

            Path typed = Files.writeString(cluster.file("typed"), PASSPHRASE);
            AdminProgram.demo(nodes, nodes.home()).done("unseal --unseal-file " + typed);
            nodes.awaitService();

            assertThat(backups).allMatch(Files::exists);
            for (String node : NODES) {
                keys.check(node);
            }
        }
    }

    private static void protect(OldCluster cluster, Path passphrase) throws Exception {
        try (OldAdmin admin = new OldAdmin(cluster.release(), cluster.nodes())) {
            admin.done("cluster key protect passphrase --yes --passphrase-file " + passphrase);
            await().atMost(Duration.ofMinutes(2))
                    .pollInSameThread()
                    .until(() -> admin.json("cluster key protection")
                            .path("complete")
                            .asBoolean());
        }
    }
}

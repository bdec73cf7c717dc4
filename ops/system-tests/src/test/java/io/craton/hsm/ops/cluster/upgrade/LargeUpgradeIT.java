package io.craton.hsm.ops.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Upgrades three nodes of 1.0.0 with 100,000 keys ({@code -Dcraton.upgrade.keys}), and prints how long they pause. */
@Tag("long")
@Tag("own-cluster")
@Timeout(7_200)
class LargeUpgradeIT {
    private static final int KEYS = Integer.getInteger("craton.upgrade.keys", 100_000);

    @Test
    void keepsEveryKey() throws Exception {
        try (OldCluster cluster = new OldCluster()) {
            cluster.start();
            TestCluster nodes = cluster.nodes();
            cluster.client(
                    "n1",
                    Duration.ofHours(1),
                    List.of(
                            cluster.release().nativeFile("craton-load").toString(),
                            cluster.release().module().toString(),
                            nodes.token(),
                            nodes.pinFile().toString(),
                            "fill",
                            String.valueOf(KEYS)));
            Content program = new Pkcs11Content(cluster);
            program.create("n1");
            String objects = "token show --token " + nodes.token();
            long before;
            try (OldAdmin oldAdmin = new OldAdmin(cluster.release(), nodes)) {
                before = oldAdmin.json(objects).findPath("objects").asLong();
            }
            assertThat(before).isGreaterThan(KEYS);
            AdminProgram admin = AdminProgram.demo(nodes, nodes.home());

            long begun = System.nanoTime();
            cluster.craton("down");
            long stopped = System.nanoTime();
            nodes.craton("up");
            admin.doneWhenAvailable("key csr --subject CN=upgraded p11-rsa" + cluster.inToken());
            long signed = System.nanoTime();

            System.out.printf(
                    Locale.ROOT,
                    "Upgrade with %,d keys: %.1f s from the stop to the first signature, of which stopping took %.1f s%n",
                    KEYS,
                    (signed - begun) / 1e9,
                    (stopped - begun) / 1e9);
            for (String node : OldCluster.NODES) {
                nodes.lead(node);
                program.check(node);
                assertThat(admin.json(objects).findPath("objects").asLong()).isEqualTo(before);
            }
        }
    }
}

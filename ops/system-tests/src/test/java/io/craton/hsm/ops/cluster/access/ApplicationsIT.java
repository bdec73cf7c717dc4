package io.craton.hsm.ops.cluster.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.LoopClient;
import io.craton.hsm.ops.cluster.LoopClient.Operation;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application is registered, signs with its one key and is revoked, without files on the nodes and restarts. */
@Tag("cluster")
@Tag("full")
class ApplicationsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final TestCluster cluster = TestCluster.shared();

    @Test
    void signsWithItsOneKeyOnEveryNodeUntilItIsRevoked(@TempDir Path directory) throws IOException {
        AdminProgram admin = AdminProgram.demo(cluster, directory);
        for (String key : List.of("shop-key", "not-for-the-shop")) {
            cluster.loop(cluster.preferring("n1"), "sign", key, 0).lines();
        }
        Path files = directory.resolve("shop");
        admin.done(
                "application onboard shop --for pkcs11 --token " + cluster.token() + " --key shop-key --out " + files);
        List<Path> nodes = oneNodeEach(files.resolve("client.conf"));
        List<LoopClient> clients = nodes.stream()
                .map(node -> cluster.loop(node, "sign", "shop-key", 120))
                .toList();
        try {
            clients.forEach(client -> client.awaitOperationsAfter(0, 3));
            assertThat(cluster.loop(nodes.getFirst(), "list", "-", 0).lines())
                    .singleElement()
                    .asString()
                    .endsWith(" shop-key");
            assertThat(admin.done("application list --slot 0 --key shop-key"))
                    .containsPattern("(?m)^shop +active +pkcs11 ");
            assertThat(admin.done("application list --slot 0 --key not-for-the-shop"))
                    .doesNotContainPattern("(?m)^shop ");

            long beforeNanos = System.nanoTime();
            // A busy node may miss the time for its confirmation. Repeating the command asks again.
            await().atMost(PATIENCE)
                    .until(
                            () -> admin.json("application revoke shop --yes").path("unconfirmedNodes"),
                            JsonNode::isEmpty);
            long revokedNanos = System.nanoTime();

            for (LoopClient client : clients) {
                client.awaitOperationsAfter(revokedNanos, 1);
                client.stop();
                client.await();
                assertSignedOnlyBefore(client, beforeNanos, revokedNanos);
            }
        } finally {
            clients.forEach(LoopClient::kill);
        }
        assertThat(admin.json("application show shop").path("state").asText()).isEqualTo("revoked");
        LoopClient again = cluster.loop(nodes.getLast(), "list", "-", 0);
        again.await();
        assertThat(again.linesSoFar()).noneMatch(line -> line.startsWith("key "));
    }

    private static void assertSignedOnlyBefore(LoopClient client, long beforeNanos, long revokedNanos) {
        List<Operation> operations = client.linesSoFar().stream()
                .filter(line -> line.startsWith("ok ") || line.startsWith("fail "))
                .map(Operation::parse)
                .toList();
        assertThat(operations.stream().filter(it -> it.endNanos() < beforeNanos).anyMatch(Operation::succeeded))
                .isTrue();
        assertThat(operations.stream()
                        .filter(it -> it.startNanos() > revokedNanos)
                        .map(Operation::succeeded)
                        .distinct())
                .containsExactly(false);
    }

    /** For each node, a configuration that starts there. */
    private static List<Path> oneNodeEach(Path configuration) throws IOException {
        List<String> lines = Files.readAllLines(configuration);
        List<Path> files = new ArrayList<>();
        for (String socket :
                lines.stream().filter(line -> line.startsWith("socket")).toList()) {
            List<String> own = lines.stream()
                    .filter(line -> !line.startsWith("socket") || line.equals(socket))
                    .toList();
            files.add(Files.write(configuration.resolveSibling("node" + files.size() + ".conf"), own));
        }
        assertThat(files).hasSize(3);
        return files;
    }
}

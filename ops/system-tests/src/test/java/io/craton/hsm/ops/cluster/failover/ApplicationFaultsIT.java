package io.craton.hsm.ops.cluster.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.Repository;
import io.craton.hsm.ops.api.status.NodeReport;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.LoopClient;
import io.craton.hsm.ops.cluster.LoopClient.Operation;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The registry of applications while nodes fail, and the commands of its page. */
@Tag("long")
@Tag("own-cluster")
class ApplicationFaultsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String ME = System.getProperty("user.name");

    @Test
    void aRevocationReachesANodeThatWasPausedOrStopped(@TempDir Path directory) throws IOException {
        try (TestCluster cluster = TestCluster.up(3)) {
            AdminProgram admin = AdminProgram.demo(cluster, directory);
            runDocumentedCommands(admin, cluster);
            cluster.loop(cluster.preferring("n1"), "sign", "mine", 0).lines();

            register(admin);
            LoopClient paused = cluster.loop(cluster.clientConfiguration("n3"), "sign", "mine", 300);
            paused.awaitOperationsAfter(0, 3);
            cluster.signal("n3", "STOP");
            assertThat(revoke(admin).path("unconfirmedNodes").toString()).contains("n3");
            long revokedNanos = System.nanoTime();
            cluster.signal("n3", "CONT");
            paused.awaitOperationsAfter(revokedNanos, 3);
            assertThat(finish(paused).stream().filter(it -> it.startNanos() > revokedNanos))
                    .noneMatch(Operation::succeeded);
            cluster.awaitService();

            admin.done("application delete me --yes");
            register(admin);
            String killed = signWhileTheLeaderOfMetaIsKilled(cluster);
            assertThat(revoke(admin).path("unconfirmedNodes").toString()).contains(killed);
            restart(cluster, killed);
        }
    }

    private static void runDocumentedCommands(AdminProgram admin, TestCluster cluster) throws IOException {
        List<String> commands = Files.readAllLines(Repository.resolve("docs/operate/applications.md")).stream()
                .filter(line -> line.startsWith("craton-admin "))
                // CredentialsIT runs these commands.
                .filter(line -> !line.matches(".*(shop|jwt|credential list).*"))
                .toList();
        assertThat(commands).isNotEmpty();
        commands.forEach(it -> admin.done(it.replace("craton-admin ", "")
                .replace("payments", cluster.token())
                .replace("--out ", "--out " + cluster.home() + "/")));
    }

    private static void register(AdminProgram admin) {
        admin.done("application onboard me --for pkcs11-local --credential user:" + ME);
        admin.done("application grant me --slot 0 --key mine");
    }

    private static JsonNode revoke(AdminProgram admin) {
        admin.doneWhenAvailable("application revoke me --yes");
        return admin.json("application revoke me --yes");
    }

    private static String signWhileTheLeaderOfMetaIsKilled(TestCluster cluster) {
        String leader = await().atMost(PATIENCE)
                .until(
                        () -> cluster.status().stream()
                                .filter(node -> node.groupsLed().contains("meta"))
                                .map(NodeReport::name)
                                .toList(),
                        found -> found.size() == 1)
                .getFirst();
        LoopClient client =
                cluster.loop(cluster.clientConfiguration(leader.equals("n2") ? "n3" : "n2"), "sign", "mine", 300);
        client.awaitOperationsAfter(0, 3);
        cluster.signal(leader, "KILL");
        // Beyond the validity of the list that the dead leader has confirmed.
        client.awaitOperationsAfter(System.nanoTime() + Duration.ofSeconds(9).toNanos(), 3);
        assertThat(finish(client)).allMatch(Operation::succeeded);
        return leader;
    }

    /** The node's replica still admits this user. */
    private static void restart(TestCluster cluster, String node) {
        cluster.craton("start", node);
        LoopClient client = cluster.loop(cluster.clientConfiguration(node), "sign", "mine", 1);
        client.await();
        assertThat(client.linesSoFar()).noneMatch(line -> line.startsWith("ok "));
    }

    private static List<Operation> finish(LoopClient client) {
        client.stop();
        client.await();
        return client.linesSoFar().stream()
                .filter(line -> line.startsWith("ok ") || line.startsWith("fail "))
                .map(Operation::parse)
                .toList();
    }
}

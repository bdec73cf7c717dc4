package io.craton.hsm.ops.cluster.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.ops.api.status.NodeReport;
import io.craton.hsm.ops.chaos.FaultDescriptions;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.LoopClient;
import io.craton.hsm.ops.cluster.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Disks of real nodes hang or fill up. {@code bin/chaos} also measures how long the recovery takes. */
@Tag("faults")
class FailingDiskIT {
    private static final String SICK = "n2";

    /** Longer than the test, which stops the client. */
    private static final int LOOP_SECONDS = 300;

    @Test
    void theOthersReplaceALeaderWhoseDiskHangs(@TempDir Path directory) {
        TestCluster cluster = TestCluster.shared();
        FaultDescriptions faults = restartWithFaults(cluster, SICK, directory);
        cluster.lead(SICK);
        LoopClient client = cluster.loop(cluster.clientConfiguration("n1"), "generate", "hanging", LOOP_SECONDS);
        try {
            client.awaitOperationsAfter(0, 1);

            faults.diskHangs(true);

            awaitAnotherKey(client);
            client.stop();
            cluster.awaitKmsHealth(SICK, 503);
            try (ApiClient api = ApiClient.demo(cluster.home(), SICK)) {
                await().atMost(Duration.ofMinutes(1))
                        .until(() -> api.get("/health/ready").at("/words").asText(), it -> it.contains("is unhealthy"));
            }
        } finally {
            faults.diskHangs(false);
            client.kill();
            cluster.repair();
        }
    }

    @Test
    @Tag("full")
    void anApplicationLeavesALeaderWhoseDiskIsFullWithoutAnError(@TempDir Path directory) {
        TestCluster cluster = TestCluster.shared();
        FaultDescriptions faults = restartWithFaults(cluster, SICK, directory);
        cluster.lead(SICK);
        LoopClient client = cluster.loop(cluster.preferring(SICK), "generate", "full", LOOP_SECONDS);
        try {
            client.awaitOperationsAfter(0, 1);

            faults.diskIsFull(true);

            awaitAnotherKey(client);
            client.stop();
            assertThat(client.operations()).allMatch(LoopClient.Operation::succeeded);
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> report(cluster, SICK).groupsLed().isEmpty());
        } finally {
            faults.diskIsFull(false);
            client.kill();
            cluster.repair();
        }
    }

    @Test
    @Tag("full")
    void aStalledLeaderServesAgainIfAnotherNodeCouldNotHelpToReplaceIt(@TempDir Path directory) {
        TestCluster cluster = TestCluster.shared();
        FaultDescriptions leader = restartWithFaults(cluster, SICK, directory);
        FaultDescriptions follower = restartWithFaults(cluster, "n3", directory);
        cluster.lead(SICK);
        LoopClient client = cluster.loop(cluster.clientConfiguration("n1"), "generate", "stalled", LOOP_SECONDS);
        try {
            follower.diskIsFull(true);
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> !report(cluster, "n3").serving());
            awaitAnotherKey(client);
            int logged = cluster.log("n1").length();

            leader.diskHangs(true);
            await().during(Duration.ofSeconds(5))
                    .atMost(Duration.ofSeconds(10))
                    .until(() -> !cluster.log("n1").substring(logged).contains(SICK + " must not lead"));
            leader.diskHangs(false);

            awaitAnotherKey(client);
        } finally {
            leader.diskHangs(false);
            follower.diskIsFull(false);
            client.kill();
            cluster.repair();
        }
    }

    private static NodeReport report(TestCluster cluster, String node) {
        return cluster.status().stream()
                .filter(it -> it.name().equals(node))
                .findFirst()
                .orElseThrow();
    }

    private static void awaitAnotherKey(LoopClient client) {
        long since = System.nanoTime();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> client.linesSoFar().stream()
                        .map(LoopClient.Operation::parse)
                        .anyMatch(it -> it.succeeded() && it.startNanos() > since));
    }

    /** The library stays loaded for later tests, on which it has no effect. */
    private static FaultDescriptions restartWithFaults(TestCluster cluster, String node, Path directory) {
        Path words = directory.resolve(node);
        FaultDescriptions faults = new FaultDescriptions(words);
        cluster.craton("kill", node);
        cluster.start(
                node,
                Map.of(
                        "LD_PRELOAD",
                        cluster.compile("fault_shim", "-shared", "-fPIC").toString(),
                        "FAULT_SHIM",
                        words.toString(),
                        "FAULT_SHIM_DATA",
                        cluster.home().resolve(node).resolve("data").toString()));
        return faults;
    }
}

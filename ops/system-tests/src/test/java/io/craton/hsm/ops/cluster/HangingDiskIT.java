package io.craton.hsm.ops.cluster;

import static org.awaitility.Awaitility.await;

import io.craton.hsm.ops.chaos.FaultDescriptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The short form of {@code bin/chaos --faults hanging-disk}, which also measures how long the recovery takes. */
@Tag("faults")
class HangingDiskIT {
    private static final String SICK = "n2";

    /** Longer than the test, which stops the client. */
    private static final int LOOP_SECONDS = 300;

    @Test
    void theOthersReplaceALeaderWhoseDiskHangs(@TempDir Path directory) {
        TestCluster cluster = TestCluster.shared();
        FaultDescriptions faults = restartWithFaults(cluster, directory.resolve("words"));
        cluster.lead(SICK);
        LoopClient client = cluster.loop(cluster.clientConfiguration("n1"), "generate", "hanging", LOOP_SECONDS);
        try {
            client.awaitOperationsAfter(0, 1);

            faults.diskHangs(true);
            long hangsSince = System.nanoTime();

            await().atMost(Duration.ofMinutes(1))
                    .until(() -> client.linesSoFar().stream()
                            .map(LoopClient.Operation::parse)
                            .anyMatch(it -> it.succeeded() && it.startNanos() > hangsSince));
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

    /** The library stays loaded for later tests, on which it has no effect. */
    private static FaultDescriptions restartWithFaults(TestCluster cluster, Path words) {
        FaultDescriptions faults = new FaultDescriptions(words);
        cluster.craton("kill", SICK);
        cluster.start(
                SICK,
                Map.of(
                        "LD_PRELOAD",
                        cluster.compile("fault_shim", "-shared", "-fPIC").toString(),
                        "FAULT_SHIM",
                        words.toString(),
                        "FAULT_SHIM_DATA",
                        cluster.home().resolve(SICK).resolve("data").toString()));
        return faults;
    }
}

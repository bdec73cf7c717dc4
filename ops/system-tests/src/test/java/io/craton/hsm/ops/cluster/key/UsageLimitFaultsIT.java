package io.craton.hsm.ops.cluster.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.limit.LimitCounter;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.LimitClient;
import io.craton.hsm.ops.cluster.LoopClient;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.cluster.recovery.DisasterIT;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Usage limits under load, with killed leaders, and after disasters. */
@Tag("long")
@Tag("own-cluster")
@Timeout(900)
class UsageLimitFaultsIT {
    private static final int CLIENTS = 64;
    private static final int LIMIT = 20_000;
    private static final int KILLS = 2;

    @TempDir
    private Path directory;

    @Test
    void isExactWithoutFailuresAndLosesAtMostTheBlocksOfKilledLeaders() throws IOException {
        try (TestCluster cluster = TestCluster.up(3)) {
            LimitClient client = new LimitClient(cluster, directory);
            client.create("calm", "sign=5000");
            assertThat(signatures(exhaust(client, "calm", directory))).isEqualTo(5_000);

            client.create("rough", "sign=" + LIMIT);
            Path go = directory.resolve("go");
            List<LoopClient> load = exhaust(client, "rough", go);
            for (int kill = 1; kill <= KILLS; kill++) {
                awaitSignatures(load);
                String leader = cluster.leader();
                cluster.craton("kill", leader);
                awaitSignatures(load);
                if (kill < KILLS) {
                    cluster.craton("start", leader);
                }
            }
            Files.createFile(go);

            long signatures = signatures(load);
            System.out.println(signatures + " of " + LIMIT + " signatures after " + KILLS + " killed leaders");
            // A call that was counted when its node was killed is repeated elsewhere.
            assertThat(signatures).isBetween(LIMIT - KILLS * (LimitCounter.MAX_BLOCK + CLIENTS), (long) LIMIT);
        }
    }

    @Test
    void aRestartKeepsTheCountAndRestoreAndRecoveryBlockTheKey() throws IOException {
        try (TestCluster cluster = TestCluster.up(1);
                ApiClient api = ApiClient.demo(cluster.home(), "n1")) {
            LimitClient client = new LimitClient(cluster, directory);
            AdminProgram admin = AdminProgram.demo(cluster, directory);
            String key = " fenced --slot " + cluster.slot() + " --pin-file " + cluster.pinFile();
            client.create("fenced", "sign=1000");
            assertThat(client.sign("n1", "fenced", 10)).isEqualTo(10);
            cluster.craton("down", "n1");
            cluster.craton("start", "n1");
            assertThat(client.run("n1", "counts", "fenced")).containsExactly("sign=10");
            Path backup = DisasterIT.kept(cluster, api.post("/api/v1/backups", "{}"));
            assertThat(client.sign("n1", "fenced", 20)).isEqualTo(20);

            // Under the same name.
            cluster.craton("kill", "n1");
            Files.move(cluster.home().resolve("n1/data/raft"), cluster.home().resolve("n1/lost"));
            cluster.craton("restore", "--config", DisasterIT.configuration(cluster, "n1"), backup.toString());
            cluster.craton("start", "n1");
            assertThat(client.sign("n1", "fenced", 1)).isZero();
            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertThat(admin.run("key limit set --operation sign --total 2000" + key)
                                    .err())
                            .contains("at least 10"));
            admin.done("key limit set --operation sign --used 30 --yes" + key);
            assertThat(client.sign("n1", "fenced", 5)).isEqualTo(5);

            cluster.craton("kill", "n1");
            DisasterIT.rename(cluster, "n1", "survivor");
            cluster.craton("recover", "--config", DisasterIT.configuration(cluster, "n1"), "--accept-loss");
            cluster.craton("start", "n1");
            assertThat(client.sign("n1", "fenced", 1)).isZero();
            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() ->
                            assertThat(admin.done("key limit show" + key)).contains("blocked until you set the count"));
        }
    }

    /** Starts the clients in four processes, which are spread over the nodes. */
    private static List<LoopClient> exhaust(LimitClient client, String label, Path go) throws IOException {
        List<LoopClient> processes = new ArrayList<>();
        for (String node : List.of("n1", "n2", "n3", "n1")) {
            processes.add(client.start(client.cluster().preferring(node), "exhaust", label, CLIENTS / 4, go));
        }
        return processes;
    }

    private static long signatures(List<LoopClient> load) {
        return load.stream()
                .mapToLong(process -> LimitClient.signatures(process.lines()))
                .sum();
    }

    private static void awaitSignatures(List<LoopClient> load) {
        for (LoopClient process : load) {
            long before = LimitClient.signatures(process.linesSoFar());
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> LimitClient.signatures(process.linesSoFar()) > before + CLIENTS / 2);
        }
    }
}

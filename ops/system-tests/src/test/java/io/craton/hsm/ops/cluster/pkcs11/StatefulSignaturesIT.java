package io.craton.hsm.ops.cluster.pkcs11;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.DocumentedPage;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.cluster.recovery.DisasterIT;
import io.craton.hsm.raft.storage.BootstrapMarker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests docs/advanced/stateful-signatures.md, and what happens to a key in a restart, a recovery and a restore. */
@Tag("own-cluster")
@Tag("long")
class StatefulSignaturesIT {
    private static final Duration DEADLINE = Duration.ofMinutes(5);
    private static final String EXHAUSTED = "0x203";

    @TempDir
    private Path directory;

    @Test
    void aKeySurvivesARestartButNeverSignsAfterARecoveryOrARestore() throws Exception {
        try (TestCluster cluster = TestCluster.up(1);
                ApiClient api = ApiClient.demo(cluster.home(), "n1")) {
            assertThat(DocumentedPage.run("docs/advanced/stateful-signatures.md", cluster, directory))
                    .contains("HSS H10/W4+H10/W4", "one-time keys");
            List<String> before = leaves(sign(cluster));
            ApiClient.Reply made = api.post("/api/v1/backups", "{}");
            assertThat(made.status()).as(made.body()).isEqualTo(201);
            Path backup = Files.copy(Path.of(made.at("/file").asText()), directory.resolve("backup"));
            String configuration = DisasterIT.configuration(cluster, "n1");

            cluster.craton("kill", "n1");
            cluster.craton("start", "n1");
            assertThat(leaves(sign(cluster))).isNotEmpty().doesNotContainAnyElementsOf(before);

            cluster.craton("kill", "n1");
            DisasterIT.rename(cluster, "n1", "recovered");
            cluster.craton("recover", "--config", configuration, "--accept-loss");
            cluster.craton("start", "n1");
            assertThat(sign(cluster)).allMatch(line -> line.endsWith(EXHAUSTED));

            cluster.craton("kill", "n1");
            Files.move(cluster.home().resolve("n1/data"), cluster.home().resolve("n1/lost"));
            BootstrapMarker.create(cluster.home().resolve("n1/data/raft"));
            DisasterIT.rename(cluster, "n1", "restored");
            cluster.craton("restore", "--config", configuration, backup.toString());
            cluster.craton("start", "n1");
            assertThat(sign(cluster)).allMatch(line -> line.endsWith(EXHAUSTED));
        }
    }

    /** The results of an application that signs with the key "hss" for two seconds, and generates it if necessary. */
    private static List<String> sign(TestCluster cluster) {
        return await().atMost(DEADLINE)
                .pollInSameThread()
                .until(
                        () -> cluster.run(
                                        Map.of(
                                                "CRATON_HSM_CONFIG",
                                                cluster.clientConfiguration("n1")
                                                        .toString()),
                                        DEADLINE,
                                        cluster.compile("p11_chaos").toString(),
                                        cluster.module().toString(),
                                        cluster.token(),
                                        cluster.pinFile().toString(),
                                        "leaves",
                                        "0",
                                        "1",
                                        "0",
                                        "2")
                                .lines()
                                .filter(line -> line.contains(" leaf "))
                                .toList(),
                        lines -> !lines.isEmpty());
    }

    /** The labels of the lowest leaves that have signed. */
    private static List<String> leaves(List<String> results) {
        assertThat(results).allMatch(line -> line.endsWith(" ok"));
        return results.stream()
                .map(line -> line.split(" ")[3])
                .filter(label -> label.matches("leaf-\\d+-3-\\d+"))
                .toList();
    }
}

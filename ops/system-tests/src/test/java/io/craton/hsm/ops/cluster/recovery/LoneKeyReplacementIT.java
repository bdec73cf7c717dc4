package io.craton.hsm.ops.cluster.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.cluster.AccessKey;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.RawFiles;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.node.ClusteredNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rotates the key of a single-node cluster in this process, with a restart in the middle. */
@Tag("long")
@Tag("own-cluster")
class LoneKeyReplacementIT {

    /** Includes the minute before re-sealing starts. */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private Path home = Path.of("/");
    private ClusteredNode node;

    @BeforeEach
    void startNode() throws Exception {
        home = Files.createTempDirectory(Path.of("/tmp"), "craton-lone");
        TestCluster.changeFiles(home, "prepare", "1");
        Files.createDirectories(home.resolve("n1/data"));
        node = start();
    }

    private ClusteredNode start() throws Exception {
        ClusteredNode started = ClusteredNode.start(NodeConfiguration.load(home.resolve("n1/node.conf")));
        Awaitility.await().atMost(PATIENCE).until(started::isServing);
        return started;
    }

    @AfterEach
    void stopNode() throws IOException {
        node.close();
        try (Stream<Path> files = Files.walk(home)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    @Test
    void nothingOfTheFormerKeyIsLeftOnItsDisk() throws Exception {
        byte[] former = Files.readAllBytes(home.resolve("cluster.key"));
        Awaitility.await().atMost(PATIENCE).until(() -> step("begin").status() == 200);
        AccessKey accessKey = createAccessKey();
        String founding = keys().at("/active").asText();
        Awaitility.await().atMost(PATIENCE).until(() -> step("activate").status() == 200);
        assertThat(step("finish").at("/detail").asText()).contains("n1");
        node.close();
        node = start();

        Awaitility.await()
                .atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> step("finish").status() == 200);
        Path ring = home.resolve("cluster.key");
        Awaitility.await().atMost(PATIENCE).until(() -> Files.readAllBytes(ring)[8] == 1);
        assertThat(RawFiles.text(Files.readAllBytes(ring))).doesNotContain(RawFiles.text(former));
        assertThat(RawFiles.with(HexFormat.of().parseHex(founding), home.resolve("n1/data/raft")))
                .isEmpty();
        node.close();
        node = start();
        assertThat(keys().at("/keys")).hasSize(1);
        assertThat(keys().at("/left")).isEmpty();
        assertThat(accessKey.isAcceptedBy(home, "n1")).isTrue();
    }

    private AccessKey createAccessKey() {
        try (ApiClient api = ApiClient.demo(home, "n1")) {
            api.post("/api/v1/applications", "{\"name\":\"web\",\"interfaces\":[\"aws\"]}");
            return AccessKey.of(
                    api.post("/api/v1/applications/web/access-keys", "{}").at(""));
        }
    }

    private ApiClient.Reply step(String name) {
        try (ApiClient api = ApiClient.demo(home, "n1")) {
            return api.post("/api/v1/cluster/key/" + name, "{}");
        }
    }

    private ApiClient.Reply keys() {
        try (ApiClient api = ApiClient.demo(home, "n1")) {
            return api.get("/api/v1/cluster/key");
        }
    }
}

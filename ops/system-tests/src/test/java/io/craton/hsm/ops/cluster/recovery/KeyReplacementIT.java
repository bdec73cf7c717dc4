package io.craton.hsm.ops.cluster.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.feature.BuildLevel;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.LoopClient;
import io.craton.hsm.ops.cluster.LoopClient.Operation;
import io.craton.hsm.ops.cluster.RawFiles;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rotates the cluster key while applications sign and generate keys, and kills a node in every step. */
@Tag("long")
@Tag("own-cluster")
class KeyReplacementIT {
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    /** Re-sealing starts a minute after the last node activates the key, and is polled every few seconds. */
    private static final Duration SEALED_ANEW = Duration.ofSeconds(170);

    /** An upper bound; the clients are stopped once the former key is gone. */
    private static final int LOOP_SECONDS = 280;

    private static final List<String> NODES = List.of("n1", "n2", "n3");

    private static TestCluster cluster;

    @BeforeAll
    static void start() {
        cluster = TestCluster.up(3, KeyReplacementIT::giveEachNodeItsOwnFile);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    static void giveEachNodeItsOwnFile(Path home) throws IOException {
        for (String node : NODES) {
            Path directory = home.resolve(node);
            Files.copy(
                    home.resolve("cluster.key"), directory.resolve("cluster.key"), StandardCopyOption.COPY_ATTRIBUTES);
            Path configuration = directory.resolve("node.conf");
            Files.writeString(configuration, Files.readString(configuration).replace("../cluster.key", "cluster.key"));
        }
    }

    @Test
    void theClusterGetsANewKeyUnderLoad() throws IOException {
        Awaitility.await().atMost(PATIENCE).until(() -> level() == BuildLevel.get());
        String founding = keys().at("/active").asText();
        LoopClient signer = cluster.loop(cluster.preferring("n1"), "sign", "sign", LOOP_SECONDS);
        LoopClient generator = cluster.loop(cluster.preferring("n3"), "generate", "keys", LOOP_SECONDS);

        cluster.craton("kill", "n2");
        ApiClient.Reply begun = post("begin");
        assertThat(begun.status()).isEqualTo(200);
        String coming = begun.at("/coming").asText();
        assertThat(post("begin").status()).isEqualTo(409);
        ApiClient.Reply tooEarly = post("activate");
        assertThat(tooEarly.status()).isEqualTo(409);
        assertThat(tooEarly.at("/detail").asText()).contains("n2");
        cluster.craton("start", "n2");
        Awaitility.await().atMost(PATIENCE).until(() -> storedBy(keys(), coming).equals(NODES));
        assertThat(keys().at("/active").asText()).isEqualTo(founding);
        assertThat(NODES).noneMatch(node -> isSealedUnder(coming, node));

        assertThat(post("activate").at("/active").asText()).isEqualTo(coming);
        cluster.craton("kill", "n3");
        cluster.craton("start", "n3");
        for (String node : NODES) {
            Awaitility.await().atMost(PATIENCE).until(() -> ringOf(node)[8] == 2 && ringOf(node)[9] == 1);
            Awaitility.await().atMost(PATIENCE).until(() -> isSealedUnder(coming, node));
        }

        assertThat(post("finish").status()).isEqualTo(409);
        Awaitility.await().atMost(SEALED_ANEW).until(() -> !left().isEmpty());
        cluster.craton("kill", "n2");
        cluster.craton("start", "n2");
        ApiClient.Reply finished = Awaitility.await()
                .atMost(SEALED_ANEW)
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> post("finish"), reply -> reply.status() == 200);
        assertThat(finished.at("/active").asText()).isEqualTo(coming);
        assertThat(finished.at("/keys")).hasSize(1);
        byte[] former = Files.readAllBytes(cluster.home().resolve("cluster.key"));
        for (String node : NODES) {
            Awaitility.await().atMost(PATIENCE).until(() -> ringOf(node)[8] == 1);
            assertThat(RawFiles.text(ringOf(node))).doesNotContain(RawFiles.text(former));
            assertThat(filesWith(founding, node)).isEmpty();
        }
        assertThat(post("finish").status()).isEqualTo(200);

        signer.stop();
        generator.stop();
        List<Operation> generated = generator.operations();
        assertThat(Stream.concat(signer.operations().stream(), generated.stream()))
                .hasSizeGreaterThan(100)
                .allMatch(Operation::succeeded);
        List<String> labels = generated.stream().map(Operation::name).toList();
        NODES.forEach(node -> assertThat(cluster.keysOn(node)).containsAll(labels));
        refusesTheOldKeyAlone();
    }

    /** The node's data directory has since been opened with the new key. */
    private static void refusesTheOldKeyAlone() throws IOException {
        cluster.craton("down", "n3");
        cluster.craton("start", "n3");
        cluster.craton("down", "n3");
        Path file = cluster.home().resolve("n3/cluster.key");
        Path kept = Files.move(file, cluster.home().resolve("n3/kept.key"));
        Files.copy(cluster.home().resolve("cluster.key"), file, StandardCopyOption.COPY_ATTRIBUTES);
        assertThat(cluster.startExpectingFailure("n3")).contains("does not match the key that data directory");
        Files.move(kept, file, StandardCopyOption.REPLACE_EXISTING);
        cluster.craton("start", "n3");
    }

    private static JsonNode left() {
        return keys().path("left");
    }

    private static byte[] ringOf(String node) throws IOException {
        return Files.readAllBytes(cluster.home().resolve(node).resolve("cluster.key"));
    }

    /** Whether any replica file of the node contains a sealed journal entry whose header names the key. */
    private static boolean isSealedUnder(String key, String node) {
        return !filesWith("0201" + key, node).isEmpty();
    }

    private static List<Path> filesWith(String hex, String node) {
        return RawFiles.with(
                HexFormat.of().parseHex(hex), cluster.home().resolve(node).resolve("data/raft"));
    }

    private static List<String> storedBy(JsonNode keys, String id) {
        return StreamSupport.stream(keys.path("keys").spliterator(), false)
                .filter(key -> key.path("id").asText().equals(id))
                .flatMap(key -> StreamSupport.stream(key.path("storedBy").spliterator(), false))
                .map(JsonNode::asText)
                .toList();
    }

    private static JsonNode keys() {
        try (ApiClient api = ApiClient.demo(cluster.home(), "n1")) {
            return api.get("/api/v1/cluster/key").at("");
        }
    }

    /** Posts a step, retrying until a majority responds. */
    private static ApiClient.Reply post(String step) {
        try (ApiClient api = ApiClient.demo(cluster.home(), "n1")) {
            return Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> api.post("/api/v1/cluster/key/" + step, "{}"), reply -> reply.status() != 503);
        }
    }

    private static int level() {
        try (ApiClient api = ApiClient.demo(cluster.home(), "n1")) {
            return api.get("/api/v1/cluster").at("/level").asInt();
        }
    }
}

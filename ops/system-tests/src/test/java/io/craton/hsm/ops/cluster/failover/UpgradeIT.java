package io.craton.hsm.ops.cluster.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.feature.BuildLevel;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.LoopClient;
import io.craton.hsm.ops.cluster.LoopClient.Operation;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rolling upgrade from an older build to this one, while applications sign and generate keys. */
@Tag("long")
@Tag("own-cluster")
class UpgradeIT {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final int LOOP_SECONDS = 75;
    private static final int OLD = BuildLevel.get() - 1;

    @Test
    void theLevelIsRaisedWhenTheLastNodeRunsTheNewBuild(@TempDir Path older) throws IOException {
        writeOlderBuild(older);
        try (TestCluster cluster = TestCluster.upWith(3, older)) {
            Awaitility.await().atMost(PATIENCE).until(() -> level(cluster) == OLD);
            LoopClient signer = cluster.loop(cluster.preferring("n1"), "sign", "sign", LOOP_SECONDS);
            LoopClient generator = cluster.loop(cluster.preferring("n3"), "generate", "upgrade", LOOP_SECONDS);
            for (String node : List.of("n1", "n2")) {
                restarted(cluster, node);
                assertRefused(cluster);
            }
            restarted(cluster, "n3");
            ApiClient.Reply raised = upgrade(cluster);
            assertThat(raised.status()).isEqualTo(200);
            assertThat(raised.at("/level").asInt()).isEqualTo(BuildLevel.get());
            Awaitility.await().atMost(PATIENCE).until(() -> level(cluster) == BuildLevel.get());

            List<Operation> done = Stream.concat(signer.operations().stream(), generator.operations().stream())
                    .toList();
            assertThat(done).hasSizeGreaterThan(100).allMatch(Operation::succeeded);
            refusesToGoBack(cluster, older);
        }
    }

    /** Writes a class path override that lowers the build level by one. */
    private static void writeOlderBuild(Path folder) throws IOException {
        Path resource = folder.resolve("io/craton/hsm/core/feature/build-level");
        Files.createDirectories(resource.resolveSibling("."));
        Files.writeString(resource, OLD + "\n");
    }

    private static void restarted(TestCluster cluster, String node) {
        cluster.craton("down", node);
        cluster.craton("start", node);
        Awaitility.await()
                .atMost(PATIENCE)
                .until(() -> answers(cluster).allMatch(it -> it.path("answers").asBoolean()));
    }

    private static void assertRefused(TestCluster cluster) {
        ApiClient.Reply refused = upgrade(cluster);
        assertThat(refused.status()).isEqualTo(409);
        assertThat(refused.at("/detail").asText())
                .contains("supports level " + BuildLevel.get())
                .contains("n3 has level " + OLD)
                .doesNotContain("n1 ");
        assertThat(level(cluster)).isEqualTo(OLD);
    }

    private static void refusesToGoBack(TestCluster cluster, Path older) throws IOException {
        cluster.craton("down", "n2");
        String said = cluster.startExpectingFailure("n2", older);
        assertThat(said)
                .contains(
                        "the cluster is at level " + BuildLevel.get() + ", but this build supports only level " + OLD);
        cluster.craton("start", "n2");
    }

    private static ApiClient.Reply upgrade(TestCluster cluster) {
        try (ApiClient api = ApiClient.demo(cluster.home(), "n1")) {
            return api.post("/api/v1/cluster/upgrade", "{}");
        }
    }

    private static Stream<JsonNode> answers(TestCluster cluster) {
        try (ApiClient api = ApiClient.demo(cluster.home(), "n1")) {
            return StreamSupport.stream(api.get("/api/v1/cluster").at("/nodes").spliterator(), false).toList().stream();
        }
    }

    private static int level(TestCluster cluster) {
        try (ApiClient api = ApiClient.demo(cluster.home(), "n1")) {
            return api.get("/api/v1/cluster").at("/level").asInt();
        }
    }
}

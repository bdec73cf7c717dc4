package io.craton.hsm.ops.cluster.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.feature.BuildLevel;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.LoopClient;
import io.craton.hsm.ops.cluster.LoopClient.Operation;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A rolling upgrade from this build to the {@link NextRelease}, a rollback and a second upgrade, while applications
 * sign and generate keys. Once the level is raised, the next release counts the objects that a token creates, and
 * sends the count as a new component of each key. This build refuses a stored record or a message with the count, so it
 * would fail if that were written too early.
 */
@Tag("long")
@Tag("own-cluster")
class UpgradeIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final int OLD = BuildLevel.get();
    private static final int NEW = OLD + 1;

    /** The test stops the clients earlier. */
    private static final int LOOP_SECONDS = 3_600;

    /** More than the writes between two snapshots of a token, so that each leader writes events and a snapshot. */
    private static final int KEYS_PER_LEADER = 40;

    @TempDir
    private Path next;

    private TestCluster cluster;
    private LoopClient signer;
    private LoopClient generator;

    @BeforeEach
    void startThisBuildUnderLoad() throws IOException, InterruptedException {
        NextRelease.build(next);
        cluster = TestCluster.up(NODES.size());
        awaitLevel(OLD);
        signer = cluster.loop(cluster.preferring("n1"), "sign", "signing", LOOP_SECONDS);
        generator = cluster.loop(cluster.preferring("n3"), "generate", "upgrade", LOOP_SECONDS);
        awaitLoad();
    }

    @AfterEach
    void stopEverything() {
        if (generator != null) {
            signer.kill();
            generator.kill();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void rollsBackUntilTheLevelIsRaisedAndStoresTheNewFieldOnlyThen() throws IOException {
        upgradeButKeepTheLevel();
        rollBack();
        NODES.forEach(node -> restartFrom(next, node));

        long begun = System.nanoTime();
        raiseLevel();
        long raised = System.nanoTime();
        NODES.forEach(this::leadUnderLoad);

        List<Operation> generated = stopLoad();
        long counted = countedObjects("n1");
        long surely = generated.stream().filter(it -> it.startNanos() > raised).count();
        long possibly = generated.stream().filter(it -> it.endNanos() > begun).count();
        assertThat(counted).as("two objects for each key pair").isBetween(2 * surely, 2 * possibly);
        assertEveryNodeHas(generated, counted);

        cluster.craton("down");
        cluster.upFrom(next);
        cluster.awaitService();
        assertEveryNodeHas(generated, counted);
        assertThisBuildRefusesToStart();
    }

    private void upgradeButKeepTheLevel() {
        for (String node : NODES) {
            restartFrom(next, node);
            assertLeadsWithoutTheField(node);
            if (!node.equals("n3")) {
                assertRaisingIsRefused();
                assertLeadsWithoutTheField("n3");
            }
        }
    }

    /** The last node of the new build writes for all nodes before it is rolled back itself. */
    private void rollBack() {
        for (String node : NODES) {
            assertLeadsWithoutTheField("n3");
            List<Operation> generated =
                    generator.linesSoFar().stream().map(Operation::parse).toList();
            restartFrom(Repository.ROOT, node);
            assertLeadsWithoutTheField(node);
            assertThat(cluster.keysOn(node)).containsAll(labels(generated));
        }
        awaitLevel(OLD);
    }

    private void restartFrom(Path tree, String node) {
        cluster.craton("down", node);
        cluster.startFrom(tree, node);
        cluster.awaitService();
        Awaitility.await()
                .atMost(PATIENCE)
                .until(() -> get("n1", "/api/v1/cluster")
                        .at("/nodes")
                        .valueStream()
                        .allMatch(it -> it.path("answers").asBoolean()));
    }

    private void assertLeadsWithoutTheField(String node) {
        leadUnderLoad(node);
        assertEveryNodeShows(0, node);
    }

    /** The other nodes get the key from the leader in a message. */
    private void assertEveryNodeShows(long counted, String leader) {
        for (String node : NODES) {
            assertThat(countedObjects(node))
                    .as("objects counted by %s, as %s shows them", leader, node)
                    .isEqualTo(counted);
        }
    }

    private void leadUnderLoad(String node) {
        cluster.lead(node);
        awaitLoad();
    }

    private void awaitLoad() {
        long now = System.nanoTime();
        generator.awaitOperationsAfter(now, KEYS_PER_LEADER);
        signer.awaitOperationsAfter(now, 1);
    }

    /** Returns the generations of keys. */
    private List<Operation> stopLoad() {
        signer.stop();
        generator.stop();
        assertThat(signer.operations()).filteredOn(it -> !it.succeeded()).isEmpty();
        assertThat(generator.operations()).filteredOn(it -> !it.succeeded()).isEmpty();
        return generator.operations();
    }

    /** Only the leader answers, from its own replica. */
    private void assertEveryNodeHas(List<Operation> generated, long counted) {
        List<String> keys = new ArrayList<>(labels(generated));
        keys.add("signing");
        for (String node : NODES) {
            cluster.lead(node);
            assertEveryNodeShows(counted, node);
            assertThat(cluster.keysOn(node)).isEqualTo(keys.stream().sorted().toList());
        }
    }

    private static List<String> labels(List<Operation> generated) {
        return generated.stream().map(Operation::name).toList();
    }

    /** The new component of a key, which the patch shows as its origin; 0 if it is empty. */
    private long countedObjects(String node) {
        String key = Operation.parse(signer.linesSoFar().getFirst()).detail();
        String origin = Awaitility.await()
                .atMost(PATIENCE)
                .until(() -> get(node, "/api/v1/tokens/slot:0/keys/" + key), it -> it.status() == 200)
                .at("/origin")
                .asText();
        return origin.matches("[0-9]+") ? Long.parseLong(origin) : 0;
    }

    private void assertRaisingIsRefused() {
        ApiClient.Reply refused = requestRaising();
        assertThat(refused.status()).as(refused.body()).isEqualTo(409);
        assertThat(refused.at("/detail").asText())
                .contains("supports level " + NEW, "n3 has level " + OLD)
                .doesNotContain("n1 ");
        awaitLevel(OLD);
    }

    private void raiseLevel() {
        assertThat(countedObjects("n1")).isZero();
        ApiClient.Reply raised = requestRaising();
        assertThat(raised.status()).as(raised.body()).isEqualTo(200);
        awaitLevel(NEW);
    }

    private void assertThisBuildRefusesToStart() throws IOException {
        cluster.craton("down", "n2");
        assertThat(cluster.startExpectingFailure("n2"))
                .contains("the cluster is at level " + NEW + ", but this build supports only level " + OLD);
        cluster.startFrom(next, "n2");
    }

    private ApiClient.Reply requestRaising() {
        try (ApiClient api = ApiClient.demo(cluster.home(), "n1")) {
            return api.post("/api/v1/cluster/upgrade", "{}");
        }
    }

    private void awaitLevel(int level) {
        for (String node : NODES) {
            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> get(node, "/api/v1/cluster").at("/level").asInt(), it -> it == level);
        }
    }

    private ApiClient.Reply get(String node, String path) {
        try (ApiClient api = ApiClient.demo(cluster.home(), node)) {
            return api.get(path);
        }
    }
}

package io.craton.hsm.ops.cluster.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.api.status.NodeReport;
import io.craton.hsm.ops.cluster.LoopClient;
import io.craton.hsm.ops.cluster.LoopClient.Operation;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Adds and removes nodes while applications generate keys and sign, with no errors and no lost or duplicate keys. */
@Tag("long")
@Tag("own-cluster")
class MembersIT {
    /** Longer than the changes take; the test stops the applications. */
    private static final int LOOP_SECONDS = 600;

    private static final Duration PATIENCE = Duration.ofSeconds(150);
    private static final String[] ALL = {"n1", "n2", "n3", "n4", "n5", "n6"};

    @Test
    void theMembersChangeUnderLoadAlsoIfLeadersDieInTheMiddle() throws Exception {
        try (TestCluster cluster = TestCluster.up(3)) {
            Applications applications = Applications.start(cluster);
            withTheMetaLeaderKilled(cluster, "adding learner n4", "add");
            cluster.craton("add");
            awaitServing(cluster, "n1", "n2", "n3", "n4", "n5");

            String removed = leaderOf(cluster, "meta");
            cluster.craton("remove", removed);
            assertThat(Files.readString(cluster.home().resolve("client.conf"))).doesNotContain("/" + removed + "/");

            cluster.craton("add");
            String leader = leaderOf(cluster, "meta");
            String replaced = cluster.nodes().stream()
                    .filter(node -> !node.equals(leader))
                    .findFirst()
                    .orElseThrow();
            withTheMetaLeaderKilled(
                    cluster, "node " + replaced + " is being removed from the cluster", "remove", replaced);
            assertThat(cluster.nodes()).hasSize(4).contains("n6").doesNotContain(removed, replaced);
            awaitServing(cluster, cluster.nodes().toArray(String[]::new));

            applications.endWithoutAnError();
            applications.keysAreOnEveryMember();
            Path back = Files.move(
                    cluster.home().resolve("removed").resolve(removed),
                    cluster.home().resolve(removed));
            assertThat(cluster.cratonExpectingFailure(
                            "node", "--config", back.resolve("node.conf").toString()))
                    .contains("node " + removed + " was removed from the cluster; before you add it again, run: mv ");
        }
    }

    /** Repeats the command if it lost its connection to the node. */
    private static void withTheMetaLeaderKilled(TestCluster cluster, String begun, String... command) throws Exception {
        String leader = leaderOf(cluster, "meta");
        CompletableFuture<String> done = CompletableFuture.supplyAsync(() -> cluster.craton(command));
        Awaitility.await()
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(50))
                .until(() -> done.isDone() || logs(cluster).contains(begun));
        assertThat(done).as("the leader is killed in the middle").isNotDone();
        cluster.craton("kill", leader);
        cluster.craton("start", leader);
        try {
            done.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            assertThat(e).hasMessageContaining(" failed: ");
            cluster.craton(command);
        }
    }

    private static String logs(TestCluster cluster) {
        StringBuilder logs = new StringBuilder();
        for (String node : ALL) {
            Path log = cluster.home().resolve(node).resolve("log").resolve("node.log");
            try {
                logs.append(Files.exists(log) ? Files.readString(log) : "");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return logs.toString();
    }

    private static void awaitServing(TestCluster cluster, String... names) {
        Awaitility.await()
                .atMost(PATIENCE)
                .untilAsserted(() -> assertThat(cluster.status().stream()
                                .filter(NodeReport::serving)
                                .map(NodeReport::name))
                        .containsExactly(names));
    }

    private static String leaderOf(TestCluster cluster, String group) {
        return Awaitility.await()
                .atMost(PATIENCE)
                .until(
                        () -> cluster.status().stream()
                                .filter(node -> node.groupsLed().contains(group))
                                .map(NodeReport::name)
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    /** One application that generates keys and one that signs, until the test stops them. */
    private record Applications(TestCluster cluster, LoopClient generator, LoopClient signer) {
        static Applications start(TestCluster cluster) {
            Path gateways = cluster.clientConfiguration(ALL);
            Applications applications = new Applications(
                    cluster,
                    cluster.loop(gateways, "generate", "made", LOOP_SECONDS),
                    cluster.loop(gateways, "sign", "signed", LOOP_SECONDS));
            Awaitility.await()
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> applications.generator.linesSoFar().size() > 3
                            && applications.signer.linesSoFar().size() > 3);
            return applications;
        }

        void endWithoutAnError() {
            generator.stop();
            signer.stop();
            assertThat(generator.operations()).allMatch(Operation::succeeded, "succeeded");
            assertThat(signer.operations()).allMatch(Operation::succeeded, "succeeded");
        }

        void keysAreOnEveryMember() {
            List<String> acknowledged = Stream.concat(
                            Stream.of("signed"), generator.operations().stream().map(Operation::name))
                    .sorted()
                    .toList();
            assertThat(cluster.nodes())
                    .allSatisfy(node -> assertThat(cluster.keysOn(node)).isEqualTo(acknowledged));
        }
    }
}

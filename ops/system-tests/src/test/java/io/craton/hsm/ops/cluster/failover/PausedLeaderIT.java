package io.craton.hsm.ops.cluster.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.cluster.LoopClient;
import io.craton.hsm.ops.cluster.LoopClient.Operation;
import io.craton.hsm.ops.cluster.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Creates two live copies of a token: the leader is paused until its successor is elected, then resumed. */
@Tag("faults")
class PausedLeaderIT {
    /** Ten times as long as the signer waits between two requests. */
    private static final Duration NEXT_REQUEST = Duration.ofMillis(100);

    private final TestCluster cluster = TestCluster.shared();

    private void signal(String signal, long pid) {
        cluster.run(Map.of(), Duration.ofSeconds(10), "kill", "-" + signal, String.valueOf(pid));
    }

    @AfterEach
    void repair() {
        cluster.repair();
    }

    @Test
    void aLeaderThatWakesUpDoesNotSignWithAKeyDestroyedMeanwhile() throws InterruptedException {
        String paused = cluster.settledLeader();
        String other = cluster.nodes().stream()
                .filter(node -> !node.equals(paused))
                .findFirst()
                .orElseThrow();
        // The client knows only the paused node, so it cannot fail over.
        LoopClient signer = cluster.loop(cluster.clientConfiguration(paused), "sign", "doomed", 120);
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .until(() -> signer.linesSoFar().size() > 20);

        // A signature that is finished before the pause may arrive after it, and proves nothing. So the signer
        // pauses too, and its next request is already waiting when the old leader continues.
        long pid = cluster.pid(paused);
        signal("STOP", signer.pid());
        signal("STOP", pid);
        List<Operation> destroyed;
        try {
            destroyed = cluster.loop(cluster.clientConfiguration(other), "destroy", "doomed", 0)
                    .operations();
        } finally {
            signal("CONT", signer.pid());
        }
        long destroyedNanos = destroyed.getFirst().endNanos();
        assertThat(destroyed).allMatch(Operation::succeeded, "succeeded");
        Thread.sleep(NEXT_REQUEST);
        signal("CONT", pid);

        signer.awaitOperationsAfter(destroyedNanos, 5);
        signer.stop();
        List<Operation> operations = signer.operations();
        assertThat(operations).anyMatch(Operation::succeeded, "signed before the pause");
        assertThat(operations)
                .filteredOn(operation -> operation.startNanos() > destroyedNanos)
                .isNotEmpty()
                .noneMatch(Operation::succeeded, "signed with the destroyed key");
        // The old leader is a follower now: what is created through it is in the new leader's history.
        assertThat(cluster.loop(cluster.clientConfiguration(paused), "generate", "after", 1)
                        .operations())
                .allMatch(Operation::succeeded, "succeeded");
        assertThat(cluster.keysOn(other)).contains("after-0").doesNotContain("doomed");
    }

    /** With its default settings, Ratis shuts down after such a pause. */
    @Test
    @Tag("long")
    @Timeout(300)
    void aLeaderStillVotesAfterAPauseOfMoreThanAMinute() throws InterruptedException {
        String paused = cluster.settledLeader();
        long pid = cluster.pid(paused);
        cluster.signal(paused, "STOP");
        Thread.sleep(Duration.ofSeconds(65));
        signal("CONT", pid);

        cluster.signal(
                cluster.nodes().stream()
                        .filter(node -> !node.equals(paused))
                        .findFirst()
                        .orElseThrow(),
                "STOP");

        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .untilAsserted(
                        () -> assertThat(cluster.loop(cluster.clientConfiguration(paused), "generate", "woken", 1)
                                        .operations())
                                .isNotEmpty()
                                .allMatch(Operation::succeeded, "succeeded"));
        assertThat(cluster.pid(paused)).isEqualTo(pid);
    }
}

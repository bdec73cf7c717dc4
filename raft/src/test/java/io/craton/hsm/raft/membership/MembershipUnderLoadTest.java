package io.craton.hsm.raft.membership;

import static io.craton.hsm.raft.replica.TestCluster.G1;
import static io.craton.hsm.raft.replica.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.raft.JournalException;
import io.craton.hsm.raft.RaftMember;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.membership.MembershipChange.AddLearner;
import io.craton.hsm.raft.membership.MembershipChange.Promote;
import io.craton.hsm.raft.membership.MembershipChange.Remove;
import io.craton.hsm.raft.replica.Failures;
import io.craton.hsm.raft.replica.RaftNode;
import io.craton.hsm.raft.replica.TestCluster;
import io.craton.hsm.raft.replica.TestWriter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replacing members during writes and failures. */
@Tag("full")
class MembershipUnderLoadTest {

    private final TestCluster cluster = TestCluster.shared();
    private final TestWriter writer = new TestWriter(cluster);

    @Test
    void exchangesTwoOfThreeWithoutLosingOrDoublingAWrite() {
        AtomicBoolean enough = new AtomicBoolean();
        CompletableFuture<Void> load = CompletableFuture.runAsync(
                () -> {
                    while (!enough.get()) {
                        writer.write(1);
                    }
                },
                task -> Thread.ofPlatform().daemon().name("test-load").start(task));
        String first = cluster.leader(G1).name();
        String second = cluster.follower(G1).name();
        for (String name : List.of("n4", "n5")) {
            RaftPeer peer = cluster.startNew(name);
            untilDone(new AddLearner(peer));
            untilDone(new Promote(name));
        }
        untilDone(new Remove(first));
        untilDone(new Remove(second));
        cluster.stop(first);
        cluster.stop(second);
        enough.set(true);
        assertThat(load).succeedsWithin(PATIENCE);

        writer.write(10);
        writer.repeatLast();
        await().atMost(PATIENCE).until(() -> cluster.nodes().stream().allMatch(writer::isHeld));
        assertThat(writer.acknowledged()).as("events, the load's among them").isGreaterThan(10);
        assertThat(voters(cluster.leader(G1))).hasSize(3).contains("n4", "n5").doesNotContain(first, second);
        cluster.awaitEqualReplicas(G1);
    }

    @Test
    void completesAChangeThatItsLeaderDidNotLiveToSee() {
        writer.write(5);
        RaftPeer n4 = cluster.startNew("n4");
        untilDone(new AddLearner(n4));
        await().atMost(PATIENCE).until(() -> !cluster.node("n4").status(G1).recovering());
        RaftNode leader = cluster.leader(G1);

        var begun = leader.change(G1, new Promote("n4"), TestCluster.ATTEMPT).toCompletableFuture();
        cluster.stop(leader.name());
        assertThat(begun.handle((_, failure) -> failure == null || Failures.cause(failure) instanceof JournalException))
                .succeedsWithin(PATIENCE)
                .isEqualTo(true);
        untilDone(new Promote("n4"));
        writer.write(5);
        cluster.start(leader.name());
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(cluster.nodes())
                        .allSatisfy(n -> assertThat(voters(n)).containsExactly("n1", "n2", "n3", "n4")));
        await().atMost(PATIENCE).until(() -> cluster.nodes().stream().allMatch(writer::isHeld));
    }

    @Test
    void changesNothingWithoutAMajorityAndCompletesWhenItIsBack() {
        RaftPeer n4 = cluster.startNew("n4");
        RaftNode leader = cluster.leader(G1);
        List<String> others =
                voters(leader).stream().filter(n -> !n.equals(leader.name())).toList();
        others.forEach(cluster::stop);
        assertThat(leader.change(G1, new AddLearner(n4), Duration.ofSeconds(2)))
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .havingCause()
                .isInstanceOf(JournalException.class);
        assertThat(voters(leader)).hasSize(3);

        others.forEach(cluster::start);
        untilDone(new AddLearner(n4));
        untilDone(new Promote("n4"));
        writer.write(5);
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(cluster.nodes())
                        .allSatisfy(n -> assertThat(voters(n)).containsExactly("n1", "n2", "n3", "n4")));
    }

    @Test
    void promotesALearnerThatWasAwayOnceItHasCaughtUp() {
        untilDone(new AddLearner(cluster.startNew("n4")));
        await().atMost(PATIENCE).until(() -> !cluster.node("n4").status(G1).recovering());
        cluster.stop("n4");
        writer.write(20);
        cluster.cutLogs(G1);
        RaftNode leader = cluster.leader(G1);
        long written = leader.status(G1).appliedIndex();
        assertThat(leader.change(G1, new Promote("n4"), Duration.ofSeconds(2)))
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .havingCause()
                .isInstanceOf(JournalException.class)
                .withMessageContaining("n4");

        cluster.start("n4");
        untilDone(new Promote("n4"));
        await("it had them on disk, and applies them")
                .atMost(PATIENCE)
                .until(() -> cluster.node("n4").status(G1).appliedIndex() >= written);
        String left = leader.name();
        cluster.stop(left);
        writer.write(5);
        writer.assertHeld(cluster.leader(G1));
    }

    private void untilDone(MembershipChange change) {
        cluster.untilDone(G1, change);
    }

    private static List<String> voters(RaftNode node) {
        return node.members(G1).stream()
                .filter(m -> m.role() == RaftMember.Role.VOTER)
                .map(RaftMember::name)
                .toList();
    }
}

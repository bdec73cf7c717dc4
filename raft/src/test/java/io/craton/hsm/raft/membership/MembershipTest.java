package io.craton.hsm.raft.membership;

import static io.craton.hsm.raft.replica.TestCluster.G1;
import static io.craton.hsm.raft.replica.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.JournalException;
import io.craton.hsm.raft.NotLeaderException;
import io.craton.hsm.raft.RaftMember;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.membership.MembershipChange.AddLearner;
import io.craton.hsm.raft.membership.MembershipChange.Promote;
import io.craton.hsm.raft.membership.MembershipChange.Remove;
import io.craton.hsm.raft.replica.RaftNode;
import io.craton.hsm.raft.replica.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import org.apache.ratis.protocol.RaftGroupId;
import org.assertj.core.api.ThrowableAssertAlternative;
import org.junit.jupiter.api.Test;

/** Adding and removing members, one group at a time. */
class MembershipTest {
    private static final Duration SOON = Duration.ofSeconds(20);

    private final TestCluster cluster = TestCluster.shared();

    @Test
    void addsALearnerAndGivesItAVote() {
        RaftPeer n4 = cluster.startNew("n4");
        assertThat(cluster.node("n4").members(G1)).isEmpty();

        cluster.untilDone(G1, new AddLearner(n4));
        assertThat(members()).containsExactly("n1 VOTER", "n2 VOTER", "n3 VOTER", "n4 LEARNER");
        cluster.untilDone(G1, new AddLearner(n4));
        cluster.untilDone(G1, new Promote("n4"));
        cluster.untilDone(G1, new Promote("n4"));
        assertThat(members()).containsExactly("n1 VOTER", "n2 VOTER", "n3 VOTER", "n4 VOTER");

        RaftNode leader = cluster.leader(G1);
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(cluster.nodes())
                        .allSatisfy(n -> assertThat(n.members(G1)).isEqualTo(leader.members(G1))));
        assertThat(leader.members(G1).getLast().peer()).isEqualTo(n4);
        assertThat(leader.members(GroupId.META)).hasSize(3);
        cluster.awaitEqualReplicas(G1);
        cluster.transferLeadership(G1, "n4");
        await().atMost(PATIENCE).until(() -> cluster.leader(G1) == cluster.node("n4"));
    }

    /** Ratis can deadlock if a learner is promoted while its election timer runs. */
    @Test
    void runsElectionTimersOnlyOnVoters() {
        cluster.untilDone(G1, new AddLearner(cluster.startNew("n4")));
        await().atMost(PATIENCE).until(() -> timers("n4") == 0);
        cluster.untilDone(G1, new Promote("n4"));
        await().atMost(PATIENCE).until(() -> timers("n4") == 1);
    }

    private long timers(String node) {
        String clock = node + "@" + RaftGroupId.valueOf(G1.uuid("test")) + "-FollowerState";
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(clock::equals)
                .count();
    }

    @Test
    void refusesImpossibleValues() {
        RaftNode leader = cluster.leader(G1);
        refused(leader, new Promote("n9"))
                .isInstanceOf(JournalException.Invalid.class)
                .withMessageContaining("n9");
        RaftPeer moved = new RaftPeer("n1", "127.0.0.2", 7000, TestCluster.ACTOR_PORT);
        refused(leader, new AddLearner(moved))
                .isInstanceOf(JournalException.Invalid.class)
                .withMessageContaining("new name");
        refused(cluster.follower(G1), new Remove("n9")).isInstanceOf(NotLeaderException.class);
    }

    @Test
    void refusesARemovalThatWouldLeaveNoMajority() {
        RaftNode leader = cluster.leader(G1);
        List<String> followers = leader.members(G1).stream()
                .map(RaftMember::name)
                .filter(n -> !n.equals(leader.name()))
                .toList();
        cluster.stop(followers.getLast());
        await().atMost(PATIENCE).until(() -> !answers(leader, followers.getLast()));

        refused(leader, new Remove(followers.getFirst()))
                .isInstanceOf(JournalException.Refused.class)
                .withMessageContaining("2 voters without a majority: 2 must be up");
        cluster.untilDone(G1, new Remove(followers.getLast()));
        assertThat(leader.members(G1)).hasSize(2);
    }

    @Test
    void transfersLeadershipBeforeRemovingItself() {
        RaftNode old = cluster.leader(G1);
        refused(old, new Remove(old.name())).isInstanceOf(NotLeaderException.class);

        RaftNode next = await().atMost(PATIENCE).until(() -> cluster.leader(G1), n -> n != old);
        cluster.untilDone(G1, new Remove(old.name()));
        assertThat(next.members(G1)).extracting(RaftMember::name).doesNotContain(old.name());
        assertThat(next.confirmLeadership(G1, next.status(G1).term())).succeedsWithin(PATIENCE);
    }

    @Test
    void notifiesListenersOfTheMembersOfMeta() {
        List<List<String>> heard = new CopyOnWriteArrayList<>();
        cluster.follower(GroupId.META)
                .addMembersListener(members ->
                        heard.add(members.stream().map(RaftMember::name).toList()));
        RaftPeer n4 = cluster.startNew("n4");
        cluster.untilDone(GroupId.META, new AddLearner(n4));
        await().atMost(PATIENCE)
                .untilAsserted(() ->
                        assertThat(heard).containsExactly(List.of("n1", "n2", "n3"), List.of("n1", "n2", "n3", "n4")));
    }

    /** Ratis gives up after seven seconds. */
    @Test
    void doesNotAddAnUnreachableNode() {
        RaftNode leader = cluster.leader(G1);
        RaftPeer nobody =
                new RaftPeer("n9", "127.0.0.1", TestCluster.freePorts(1).getFirst(), TestCluster.ACTOR_PORT);
        refused(leader, new AddLearner(nobody))
                .isInstanceOf(JournalException.Unavailable.class)
                .withMessageContaining("does not answer");
        assertThat(leader.members(G1)).hasSize(3);
        cluster.untilDone(G1, new Remove("n9"));
    }

    private static boolean answers(RaftNode leader, String name) {
        return leader.progress(G1).members().stream()
                .anyMatch(m -> m.member().name().equals(name) && m.answers());
    }

    private List<String> members() {
        return cluster.leader(G1).members(G1).stream()
                .map(m -> m.name() + " " + m.role())
                .toList();
    }

    private static ThrowableAssertAlternative<Throwable> refused(RaftNode node, MembershipChange change) {
        return (ThrowableAssertAlternative<Throwable>) assertThat(node.change(G1, change, SOON))
                .failsWithin(PATIENCE)
                .withThrowableOfType(ExecutionException.class)
                .havingCause();
    }
}

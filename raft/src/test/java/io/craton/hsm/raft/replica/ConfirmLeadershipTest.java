package io.craton.hsm.raft.replica;

import static io.craton.hsm.raft.replica.TestCluster.G1;
import static io.craton.hsm.raft.replica.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.lease.TermRound;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.membership.MembershipChange;
import io.craton.hsm.raft.storage.JournalOp;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Leadership checks between real Ratis servers. */
class ConfirmLeadershipTest {
    private final TestCluster cluster = TestCluster.shared();

    @Test
    void writesNoEntryWhileAMajorityAnswers() {
        awaitChecksWithoutEntries();
        cluster.stop(cluster.follower(G1).name());
        awaitChecksWithoutEntries();
    }

    @Test
    void knowsThatTheEarlierTermsEndedAfterTheirLastCheck() {
        RaftNode old = awaitChecksWithoutEntries();
        long asked = System.nanoTime();
        assertThat(confirm(old)).succeedsWithin(PATIENCE);
        cluster.stop(old.name());

        RaftNode leader = awaitChecksWithoutEntries();
        long term = leader.status(G1).term();
        assertThat(leader.earlierTermsEndedNanos(G1, term).orElseThrow() - asked)
                .isPositive();
        assertThat(leader.earlierTermsEndedNanos(G1, term - 1)).isEmpty();
    }

    @Test
    void doesNotCountAWriteThatAFollowerRefusesAsSupportOfItsLeader() {
        RaftNode follower = cluster.follower(G1);
        followers(follower).forEach(cluster::stop);
        GroupReplica replica = follower.replica(G1);
        await().atMost(PATIENCE).until(() -> replica.leader().isEmpty());

        long before = System.nanoTime();
        assertThat(replica.write(new JournalOp.Barrier(JournalOp.ANY_TERM))).failsWithin(PATIENCE);

        long nextTerm = follower.status(G1).term() + 1;
        long now = System.nanoTime();
        assertThat(replica.support().answer(() -> nextTerm, now).sinceEarlierTermsNanos())
                .isGreaterThan(now - before);
    }

    @Test
    void confirmsNothingOnALeaderThatIsCutOff() {
        RaftNode leader = awaitChecksWithoutEntries();
        followers(leader).forEach(cluster::stop);
        assertThat(confirm(leader)).failsWithin(PATIENCE);
    }

    /** Like a pause: the leader sends no heartbeats, and cannot step down while the test holds its monitors. */
    @Test
    void confirmsNothingOnALeaderThatHasNotNoticedItsSuccessor() {
        RaftNode leader = awaitChecksWithoutEntries();
        long term = leader.status(G1).term();
        CompletableFuture<Void> stale;
        CompletableFuture<Boolean> resumed = new CompletableFuture<>();
        CodeInjectionForTesting.put(
                GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST,
                (sender, _, _) -> sender.toString().equals(leader.name()) && resumed.join());
        try {
            synchronized (leader.heartbeats()) {
                stale = confirmAfterAnElection(leader, term);
            }
        } finally {
            resumed.complete(true);
            CodeInjectionForTesting.remove(GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST);
        }
        assertThat(stale).failsWithin(PATIENCE);
    }

    private CompletableFuture<Void> confirmAfterAnElection(RaftNode leader, long term) {
        synchronized (leader.replica(G1).division()) {
            await().atMost(PATIENCE)
                    .until(() ->
                            followers(leader).stream().anyMatch(name -> TestCluster.isReady(cluster.node(name), G1)));
            return leader.confirmLeadership(G1, term).toCompletableFuture();
        }
    }

    @Test
    @Tag("long")
    void doesNotCountAReplicaThatLostItsDisk() {
        String wiped = cluster.follower(G1).name();
        cluster.wipe(wiped);
        RaftNode recovering = cluster.startUnsettled(wiped);
        RaftNode leader = awaitChecksWithoutEntries();
        await().atMost(PATIENCE)
                .until(() -> recovering.status(G1).term() == leader.status(G1).term());
        try {
            assertThat(recovering.replica(G1).reportedTerm()).isEqualTo(TermRound.Answer.NONE);
            followers(leader).stream().filter(name -> !name.equals(wiped)).forEach(cluster::stop);
            assertThat(confirm(leader)).failsWithin(PATIENCE);
        } finally {
            cluster.stop(wiped);
        }
    }

    /** Checks no longer add entries, so the recovery depends on the entries of an idle leader. */
    @Test
    @Tag("long")
    void countsAReplicaAgainThatHasRecoveredInAnIdleGroup() {
        String wiped = cluster.follower(G1).name();
        cluster.wipe(wiped);
        RaftNode back = cluster.start(wiped);
        await().atMost(PATIENCE).until(() -> !back.status(G1).recovering());
        cluster.stop(followers(back).getFirst());
        awaitChecksWithoutEntries();
    }

    @Test
    @Tag("long")
    void countsANewMemberOnlyWhenItIsAVoter() {
        RaftPeer added = cluster.startNew("n4");
        cluster.untilDone(G1, new MembershipChange.AddLearner(added));
        RaftNode leader = awaitChecksWithoutEntries();
        assertThat(leader.replica(G1).members().settledVoters()).hasSize(3).doesNotContain(added);

        cluster.untilDone(G1, new MembershipChange.Promote("n4"));
        List<String> founders = followers(cluster.leader(G1));
        cluster.stop(founders.getFirst());
        leader = awaitChecksWithoutEntries();
        // Two of four voters are left.
        cluster.stop(followers(leader).getLast());
        assertThat(confirm(leader)).failsWithin(PATIENCE);
    }

    /** Waits for 20 checks in a row without an entry. The first checks connect, and an idle leader writes some. */
    private RaftNode awaitChecksWithoutEntries() {
        return await().atMost(PATIENCE.multipliedBy(2)).ignoreExceptions().until(() -> cluster.leader(G1), leader -> {
            long before = leader.progress(G1).lastIndex();
            for (int i = 0; i < 20; i++) {
                confirm(leader)
                        .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                        .join();
            }
            return leader.progress(G1).lastIndex() == before;
        });
    }

    private static CompletableFuture<Void> confirm(RaftNode node) {
        return node.confirmLeadership(G1, node.status(G1).term()).toCompletableFuture();
    }

    private List<String> followers(RaftNode leader) {
        return cluster.nodes().stream()
                .filter(node -> node != leader)
                .map(RaftNode::name)
                .toList();
    }
}

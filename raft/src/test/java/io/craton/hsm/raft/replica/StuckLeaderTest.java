package io.craton.hsm.raft.replica;

import static io.craton.hsm.raft.replica.TestCluster.G1;
import static io.craton.hsm.raft.replica.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.raft.RaftMember;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.membership.MembershipChange.AddLearner;
import io.craton.hsm.raft.membership.MembershipChange.Promote;
import io.craton.hsm.raft.workaround.RatisLeaders;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.server.leader.LogAppender;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader keeps working after a leadership transfer or the addition of a node has failed. */
class StuckLeaderTest {
    private final TestCluster cluster = TestCluster.shared();
    private final RaftNode leader = cluster.leader(G1);
    private final String target = cluster.follower(G1).name();

    /** A target that has just died causes this only in a race. An appender without a follower always does. */
    @Test
    void writesAgainAfterATransferHasFailedAtOnce() throws ReflectiveOperationException {
        LogAppender appender = appender();
        LogAppender withoutFollower = (LogAppender) Proxy.newProxyInstance(
                LogAppender.class.getClassLoader(),
                new Class<?>[] {LogAppender.class},
                (_, method, arguments) -> method.getName().equals("getFollower") && isStartingATransfer()
                        ? null
                        : method.invoke(appender, arguments));
        appenders().replaceAll(it -> it == appender ? withoutFollower : it);
        try {
            assertTransferFails("NULL_FOLLOWER");
        } finally {
            appenders().replaceAll(it -> it == withoutFollower ? appender : it);
        }

        assertThat(leader.replica(G1).barrier()).succeedsWithin(PATIENCE);
    }

    @Test
    @Tag("full")
    void writesAgainAfterATransferToADroppedFollower() throws ReflectiveOperationException {
        dropTarget();

        assertTransferFails("returns null");

        assertThat(leader.replica(G1).barrier()).succeedsWithin(PATIENCE);
    }

    @Test
    @Tag("full")
    void replicatesToADroppedFollowerWhileTheAdditionIsRepeated() throws ReflectiveOperationException {
        dropTarget();
        assertThat(leader.replica(G1).barrier()).succeedsWithin(PATIENCE);
        long missed = leader.status(G1).committedIndex();

        await().atMost(PATIENCE).until(() -> {
            assertThat(addUnreachableNode(cluster.leader(G1))).failsWithin(PATIENCE);
            return cluster.node(target).status(G1).committedIndex() >= missed;
        });
    }

    /** A cluster that grows from one node has no second voter to take over. */
    @Test
    @Tag("full")
    void replicatesToADroppedLearnerOfTheOnlyVoter(@TempDir Path directory) {
        try (TestCluster growing = TestCluster.of(directory, 1).startAll()) {
            growing.untilDone(G1, new AddLearner(growing.startNew("n2")));
            assertDoesNotAnswer(addUnreachableNode(growing.leader(G1)));
            assertThat(growing.leader(G1).replica(G1).barrier()).succeedsWithin(PATIENCE);

            growing.untilDone(G1, new Promote("n2"));

            assertThat(growing.leader(G1).members(G1))
                    .extracting(RaftMember::role)
                    .containsExactly(RaftMember.Role.VOTER, RaftMember.Role.VOTER);
        }
    }

    /** In a new term, only the answers of the node to be added make Ratis check its timeout. */
    @Test
    @Tag("full")
    void givesUpOnAnUnreachableNodeWhileWritesContinue() {
        cluster.transferLeadership(G1, target);
        RaftNode next = await().atMost(PATIENCE).until(() -> cluster.leader(G1), node -> node != leader);

        CompletableFuture<Void> addition = addUnreachableNode(next);
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(20)).until(() -> {
            assertThat(next.replica(G1).barrier()).succeedsWithin(PATIENCE);
            return addition.isDone();
        });

        assertDoesNotAnswer(addition);
    }

    /** Ratis restarts an appender after an error, and drops it when a node cannot be added, after seven seconds. */
    private void dropTarget() throws ReflectiveOperationException {
        RatisLeaders.state(leader.replica(G1).division()).restart(appender());
        assertDoesNotAnswer(addUnreachableNode(leader));
    }

    private static CompletableFuture<Void> addUnreachableNode(RaftNode leader) {
        RaftPeer peer = new RaftPeer("n9", "127.0.0.1", TestCluster.freePorts(1).getFirst(), TestCluster.ACTOR_PORT);
        return leader.change(G1, new AddLearner(peer), PATIENCE).toCompletableFuture();
    }

    private static void assertDoesNotAnswer(CompletableFuture<Void> addition) {
        assertThat(addition).failsWithin(PATIENCE).withThrowableThat().withMessageContaining("does not answer");
    }

    private void assertTransferFails(String reason) {
        assertThat(leader.transferLeadership(G1, target, PATIENCE))
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .withStackTraceContaining(reason);
    }

    private static boolean isStartingATransfer() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getMethodName().equals("tryTransferLeadership")));
    }

    private LogAppender appender() throws ReflectiveOperationException {
        return appenders().stream()
                .filter(it -> it.getFollowerId().toString().equals(target))
                .findAny()
                .orElseThrow();
    }

    private List<LogAppender> appenders() throws ReflectiveOperationException {
        return RatisLeaders.appenders(leader.replica(G1).division());
    }
}

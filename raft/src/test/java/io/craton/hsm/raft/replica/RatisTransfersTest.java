package io.craton.hsm.raft.replica;

import static io.craton.hsm.raft.RatisFields.field;
import static io.craton.hsm.raft.replica.TestCluster.G1;
import static io.craton.hsm.raft.replica.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.membership.MembershipChange.AddLearner;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A leadership transfer that cannot start must leave its group able to write and to change its leader. */
class RatisTransfersTest {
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

    /** Ratis restarts an appender after an error, and drops it when a node cannot be added, after seven seconds. */
    @Test
    @Tag("full")
    void recoversFromATransferToADroppedFollower() throws ReflectiveOperationException {
        leaderState().restart(appender());
        RaftPeer unreachable =
                new RaftPeer("n9", "127.0.0.1", TestCluster.freePorts(1).getFirst(), TestCluster.ACTOR_PORT);
        assertThat(leader.change(G1, new AddLearner(unreachable), PATIENCE))
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .withMessageContaining("does not answer");

        assertTransferFails("returns null");

        await().atMost(PATIENCE).until(() -> cluster.leader(G1) != leader);
        assertThat(cluster.leader(G1).replica(G1).barrier()).succeedsWithin(PATIENCE);
        cluster.awaitEqualReplicas(G1);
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

    @SuppressWarnings("unchecked")
    private List<LogAppender> appenders() throws ReflectiveOperationException {
        return (List<LogAppender>) read(read(leaderState(), "senders"), "senders");
    }

    private LeaderState leaderState() throws ReflectiveOperationException {
        Object role = read(leader.replica(G1).division(), "role");
        return (LeaderState) ((AtomicReference<?>) read(role, "leaderState")).get();
    }

    private static Object read(Object owner, String name) throws ReflectiveOperationException {
        return field(owner, name).get(owner);
    }
}

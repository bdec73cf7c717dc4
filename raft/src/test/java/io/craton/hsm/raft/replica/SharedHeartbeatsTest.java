package io.craton.hsm.raft.replica;

import static io.craton.hsm.raft.replica.TestCluster.G1;
import static io.craton.hsm.raft.replica.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.raft.GroupProgress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class SharedHeartbeatsTest {
    /** No answer to a request of Ratis is expected to be this much later than the request. */
    private static final long QUIET_MILLIS = 300;

    private final TestCluster cluster = TestCluster.shared();
    private final Map<String, Long> lastRequestNanos = new ConcurrentHashMap<>();

    @BeforeEach
    void watchRequests() {
        RaftGroupId group = cluster.node("n1").replica(G1).raftGroup();
        CodeInjectionForTesting.put(GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST, (_, _, arguments) -> {
            if (arguments[0] instanceof AppendEntriesRequestProto append
                    && ProtoUtils.toRaftGroupId(append.getServerRequest().getRaftGroupId())
                            .equals(group)) {
                lastRequestNanos.put(append.getServerRequest().getReplyId().toStringUtf8(), System.nanoTime());
            }
            return true;
        });
    }

    @AfterEach
    void stopWatching() {
        CodeInjectionForTesting.remove(GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST);
    }

    @Test
    void replaceTheHeartbeatsOfAnIdleGroupUntilItsLeaderStops() {
        String leader = awaitCover().name();
        long term = cluster.node(leader).status(G1).term();

        cluster.stop(leader);

        assertThat(cluster.leader(G1).status(G1).term()).isGreaterThan(term);
    }

    @Test
    void endForAFollowerThatRestartsAndResumeAfterwards() {
        RaftNode leader = awaitCover();
        String follower = cluster.nodes().stream()
                .map(RaftNode::name)
                .filter(name -> !name.equals(leader.name()))
                .findFirst()
                .orElseThrow();

        cluster.stop(follower);
        await().atMost(PATIENCE)
                .ignoreExceptions()
                .until(() -> followers(cluster.leader(G1)).stream()
                        .anyMatch(it -> it.member().name().equals(follower) && !it.answers()));
        cluster.start(follower);

        var _ = awaitCover();
        cluster.awaitEqualReplicas(G1);
    }

    /** Waits until the leader has heard from both followers although Ratis had asked them nothing for a while. */
    private RaftNode awaitCover() {
        Set<String> covered = ConcurrentHashMap.newKeySet();
        await().atMost(PATIENCE.multipliedBy(4))
                .pollInterval(Duration.ofMillis(20))
                .ignoreExceptions()
                .until(() -> {
                    followers(cluster.leader(G1)).stream()
                            .filter(this::isCovered)
                            .forEach(it -> covered.add(it.member().name()));
                    return covered.size() >= 2;
                });
        return cluster.leader(G1);
    }

    private boolean isCovered(GroupProgress.Member follower) {
        Long asked = lastRequestNanos.get(follower.member().name());
        return asked != null
                && follower.answers()
                && TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - asked) - follower.lastContactMillis()
                        > QUIET_MILLIS;
    }

    private static List<GroupProgress.Member> followers(RaftNode leader) {
        return leader.progress(G1).members().stream()
                .filter(it -> !it.member().name().equals(leader.name()))
                .toList();
    }
}

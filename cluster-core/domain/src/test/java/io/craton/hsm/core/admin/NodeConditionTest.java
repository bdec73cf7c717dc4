package io.craton.hsm.core.admin;

import static io.craton.hsm.core.admin.NodeCondition.DRAINED;
import static io.craton.hsm.core.admin.NodeCondition.MAX_LAG_ENTRIES;
import static io.craton.hsm.core.admin.NodeCondition.MAX_SILENCE_MILLIS;
import static io.craton.hsm.core.admin.NodeCondition.SAFE_TO_STOP;
import static io.craton.hsm.core.admin.NodeCondition.SERVING;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.admin.NodeCondition.Result;
import io.craton.hsm.core.admin.ReplicationStatus.Group;
import io.craton.hsm.core.admin.ReplicationStatus.Member;
import io.craton.hsm.core.admin.ReplicationStatus.Node;
import io.craton.hsm.core.admin.ReplicationStatus.Replica;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The node n1 leads both groups. Each test changes the group g1 or a node. */
class NodeConditionTest {
    private static final Result MET = new Result.Met();
    private static final Optional<String> N1 = Optional.of("n1");
    private static final Replica META = new Replica("meta", N1, 0);
    private static final List<Replica> CURRENT = List.of(META, new Replica("g1", N1, 0));

    private final Map<String, Node> nodes = new TreeMap<>();
    private final Map<String, Member> meta = new TreeMap<>();
    private final Map<String, Member> g1 = new TreeMap<>();
    private Optional<String> leaderOfG1 = N1;

    @Test
    void everyNodeOfAHealthyClusterServesAndIsSafeToStop() {
        cluster(3);
        for (String node : nodes.keySet()) {
            assertThat(check(SERVING, node)).isEqualTo(MET);
            assertThat(check(SAFE_TO_STOP, node)).isEqualTo(MET);
            assertThat(check(DRAINED, node)).isEqualTo(new Result.NotYet(node + " is not draining"));
        }
    }

    @Test
    void doesNotRelyOnANodeThatIsDownStartingRecoveringOrDraining() {
        cluster(3);
        nodes.put("n2", new Node("n2", false, false, false, false, List.of()));
        assertN2IsUnfit("n2 does not answer");
        nodes.put("n2", new Node("n2", true, false, false, false, CURRENT));
        assertN2IsUnfit("n2 is not serving");
        nodes.put("n2", new Node("n2", true, true, false, true, CURRENT));
        assertN2IsUnfit("n2 is recovering");
        drain("n2");
        assertN2IsUnfit("n2 is draining");
    }

    @Test
    void doesNotRelyOnANodeThatIsBehindInOneGroup() {
        cluster(3);
        replicaOfN2(new Replica("g1", N1, MAX_LAG_ENTRIES));
        assertThat(check(SAFE_TO_STOP, "n3")).isEqualTo(MET);
        replicaOfN2(new Replica("g1", N1, MAX_LAG_ENTRIES + 1));
        assertN2IsUnfit("n2 is 1001 entries behind in g1");
        replicaOfN2(new Replica("g1", Optional.of("n3"), 0));
        assertN2IsUnfit("n2 has no contact with the leader of g1");
    }

    @Test
    void doesNotRelyOnANodeThatTheLeaderCannotReach() {
        cluster(3);
        g1.put("n2", new Member("n2", true, false, MAX_SILENCE_MILLIS));
        assertThat(check(SAFE_TO_STOP, "n3")).isEqualTo(MET);
        for (long silence : new long[] {MAX_SILENCE_MILLIS + 1, -1}) {
            g1.put("n2", new Member("n2", true, false, silence));
            assertN2IsUnfit("n2 has no contact with the leader of g1");
        }
    }

    @Test
    void letsASecondOfFiveStopButNotAThird() {
        cluster(5);
        drain("n5");
        assertThat(check(SAFE_TO_STOP, "n3")).isEqualTo(MET);
        drain("n4");
        assertThat(check(SAFE_TO_STOP, "n3"))
                .isEqualTo(new Result.NotYet(
                        "stopping n3 leaves 2 of 5 voters, but 3 are needed: n4 is draining, n5 is draining"));
    }

    @Test
    void noNodeIsSafeToStopDuringAMembershipChange() {
        cluster(5);
        g1.remove("n5");
        assertThat(check(SAFE_TO_STOP, "n2")).isEqualTo(new Result.NotYet("n5 is being added"));
        g1.put("n5", new Member("n5", false, false, 0));
        assertThat(check(SAFE_TO_STOP, "n2")).isEqualTo(new Result.NotYet("n5 is being added"));
        assertThat(check(SERVING, "n5")).isEqualTo(new Result.NotYet("n5 is not a voter in g1"));
        meta.put("n5", new Member("n5", true, true, 0));
        assertThat(check(SAFE_TO_STOP, "n2")).isEqualTo(new Result.NotYet("n5 is being removed"));
    }

    @Test
    void noNodeOfOneOrTwoIsEverSafeToStop() {
        cluster(1);
        assertThat(check(SERVING, "n1")).isEqualTo(MET);
        assertThat(check(SAFE_TO_STOP, "n1"))
                .isEqualTo(new Result.Impossible("a cluster of one node stops serving when a node stops"));
        cluster(2);
        assertThat(check(SAFE_TO_STOP, "n2"))
                .isEqualTo(new Result.Impossible("a cluster of two nodes stops serving when a node stops"));
    }

    @Test
    void aNodeIsDrainedOnceItLeadsNothing() {
        cluster(3);
        drain("n1");
        drain("n2");
        assertThat(check(DRAINED, "n1")).isEqualTo(new Result.NotYet("n1 still leads meta, g1"));
        assertThat(check(DRAINED, "n2")).isEqualTo(MET);
    }

    @ParameterizedTest
    @EnumSource
    void needsAMemberAndALeaderForEveryGroup(NodeCondition condition) {
        cluster(3);
        assertThat(check(condition, "n9")).isEqualTo(new Result.Impossible("the cluster has no node n9"));
        leaderOfG1 = Optional.empty();
        assertThat(check(condition, "n2")).isEqualTo(new Result.NotYet("group g1 has no leader"));
        assertThat(condition.check("n2", new ReplicationStatus(List.of(), List.of())))
                .isInstanceOf(Result.NotYet.class);
    }

    private void assertN2IsUnfit(String reason) {
        assertThat(check(SERVING, "n2")).isEqualTo(new Result.NotYet(reason));
        assertThat(check(SAFE_TO_STOP, "n3"))
                .isEqualTo(new Result.NotYet("stopping n3 leaves 1 of 3 voters, but 2 are needed: " + reason));
        assertThat(check(SAFE_TO_STOP, "n2")).isEqualTo(MET);
    }

    private void cluster(int size) {
        for (int i = 1; i <= size; i++) {
            String name = "n" + i;
            nodes.put(name, new Node(name, true, true, false, false, CURRENT));
            meta.put(name, new Member(name, true, false, 0));
        }
        g1.putAll(meta);
    }

    private void drain(String name) {
        nodes.put(name, new Node(name, true, true, true, false, CURRENT));
    }

    private void replicaOfN2(Replica replica) {
        nodes.put("n2", new Node("n2", true, true, false, false, List.of(META, replica)));
    }

    private Result check(NodeCondition condition, String node) {
        List<Group> groups = List.of(
                new Group("meta", N1, List.copyOf(meta.values())),
                new Group("g1", leaderOfG1, List.copyOf(g1.values())));
        return condition.check(node, new ReplicationStatus(groups, List.copyOf(nodes.values())));
    }
}

package io.craton.hsm.ops.route.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.admin.NodeDescription.Role;
import io.craton.hsm.ops.api.cluster.ClusterView;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterViewTest {
    private static final Instant NOW = Instant.parse("2026-11-21T12:00:00Z");

    @Test
    void reportsThatOneMoreNodeMayFailWhileAllThreeAnswer() {
        ClusterView view = view(
                described("n1", Role.LEADER, 10),
                described("n2", Role.FOLLOWER, 9),
                described("n3", Role.FOLLOWER, 10));

        assertThat(view.failureTolerance())
                .isEqualTo(new ClusterView.FailureTolerance(true, 1, "one more node may fail"));
        assertThat(view.groups()).containsExactly(new ClusterView.Group("g1", "n1", 3, 10, List.of()));
        assertThat(view.nodes().get(1).groups().getFirst().lagEntries()).isEqualTo(1);
        assertThat(view.nodes().getFirst().leads()).containsExactly("g1");
    }

    @Test
    void reportsThatNoFurtherNodeMayFailWhenOneOfThreeIsSilent() {
        ClusterView view = view(
                described("n1", Role.LEADER, 10),
                new NodeAnswer.Silent("n2", Optional.of(NOW)),
                described("n3", Role.FOLLOWER, 10));

        assertThat(view.failureTolerance().words()).isEqualTo("the next node failure stops the cluster");
        assertThat(view.nodes().get(1).answers()).isFalse();
        assertThat(view.nodes().get(1).lastContact()).isEqualTo("2026-11-21T12:00:00Z");
    }

    @Test
    void doesNotCountANodeThatAnswersButDoesNotServe() {
        ClusterView view = view(
                described("n1", Role.LEADER, 10),
                described("n2", Role.FOLLOWER, 4, false),
                described("n3", Role.FOLLOWER, 10));

        assertThat(view.failureTolerance())
                .isEqualTo(new ClusterView.FailureTolerance(true, 0, "the next node failure stops the cluster"));
    }

    @Test
    void doesNotCountANodeThatLostItsDiskUntilItHasRecovered() {
        ClusterView view = view(
                described("n1", Role.LEADER, 10),
                described("n2", Role.RECOVERING, 10),
                described("n3", Role.FOLLOWER, 10));

        assertThat(view.failureTolerance().words()).isEqualTo("the next node failure stops the cluster");
        assertThat(view.nodes().get(1).recovering()).isTrue();
        assertThat(view.nodes().get(1).groups().getFirst().role()).isEqualTo(ClusterView.ReplicaRole.RECOVERING);
        assertThat(view.nodes().get(2).recovering()).isFalse();
    }

    @Test
    void reportsHowManyNodesAreMissingForAQuorum() {
        ClusterView view = view(
                described("n1", Role.CANDIDATE, 10),
                new NodeAnswer.Silent("n2", Optional.empty()),
                new NodeAnswer.Silent("n3", Optional.empty()));

        assertThat(view.failureTolerance().quorum()).isFalse();
        assertThat(view.failureTolerance().words())
                .isEqualTo("too few nodes respond; the cluster needs 1 more to accept changes");
    }

    @Test
    void doesNotCallItAQuorumWhileAGroupHasNoLeader() {
        ClusterView view = view(
                described("n1", Role.FOLLOWER, 10),
                described("n2", Role.CANDIDATE, 10),
                described("n3", Role.FOLLOWER, 10));

        assertThat(view.failureTolerance().quorum()).isFalse();
        assertThat(view.failureTolerance().words()).contains("no leader for g1");
    }

    @Test
    void countsWithTwoSpareNodesOfFive() {
        assertThat(view(
                                described("n1", Role.LEADER, 1),
                                described("n2", Role.FOLLOWER, 1),
                                described("n3", Role.FOLLOWER, 1),
                                described("n4", Role.FOLLOWER, 1),
                                described("n5", Role.FOLLOWER, 1))
                        .failureTolerance()
                        .words())
                .isEqualTo("2 more nodes may fail");
    }

    private static ClusterView view(NodeAnswer... answers) {
        return ClusterViews.of("test", "n1", List.of(answers), List.of());
    }

    private static NodeAnswer described(String node, Role role, long applied) {
        return described(node, role, applied, true);
    }

    private static NodeAnswer described(String node, Role role, long applied, boolean isServing) {
        return new NodeAnswer.Described(
                new NodeDescription(
                        node,
                        "1",
                        new NodeDescription.Levels(2, 2),
                        5,
                        isServing,
                        false,
                        List.of(new NodeDescription.Group("g1", role, 3, Optional.empty(), applied, applied, true)),
                        List.of(),
                        List.of(),
                        List.of()),
                NOW);
    }
}

package io.craton.hsm.raft.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.membership.MembershipRules.Verdict;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class MembershipRulesTest {
    @Test
    void addsALearnerEvenIfNodesAreDown() {
        var learner = new MembershipChange.AddLearner(new RaftPeer("n4", "127.0.0.1", 1, 2));
        assertThat(MembershipRules.judge(names("n1 n2 n3"), names("n1"), learner))
                .isEqualTo(new Verdict.Go(Optional.empty()));
    }

    @Test
    void reportsThatAnEvenNumberOfVotersGainsNothing() {
        assertThat(promote("n4", "n1 n2 n3", "n1 n2 n3 n4"))
                .isEqualTo(new Verdict.Go(Optional.of(
                        "promoting n4 makes 4 voters, of which 3 must be up; fault tolerance is the same as with 3")));
        assertThat(promote("n5", "n1 n2 n3 n4", "n1 n2 n3 n4 n5")).isEqualTo(new Verdict.Go(Optional.empty()));
        assertThat(promote("n2", "n1", "n1 n2"))
                .isEqualTo(new Verdict.Go(Optional.of(
                        "promoting n2 makes 2 voters, of which 2 must be up; fault tolerance is the same as with 1")));
    }

    @Test
    void doesNotPromoteAnUnreachableNode() {
        assertThat(promote("n4", "n1 n2 n3", "n1 n2 n3"))
                .isEqualTo(new Verdict.Refused("promoting n4 is not possible: the node does not answer"));
    }

    @Test
    void doesNotPromoteIfTheMajorityWouldBeLost() {
        assertThat(promote("n4", "n1 n2 n3", "n1 n2 n4")).isInstanceOf(Verdict.Go.class);
        assertThat(promote("n6", "n1 n2 n3 n4 n5", "n1 n2 n6"))
                .isEqualTo(
                        new Verdict.Refused(
                                "promoting n6 makes 6 voters without a majority: 4 must be up, and there is no answer from n3, n4, n5"));
    }

    @Test
    void requiresForceIfNoFaultToleranceRemains() {
        assertThat(remove("n3", "n1 n2 n3", "n1 n2 n3"))
                .isEqualTo(new Verdict.NeedsForce("removing n3 leaves 2 voters; both must be up"));
        assertThat(remove("n3", "n1 n2 n3", "n1 n2"))
                .isEqualTo(new Verdict.NeedsForce("removing n3 leaves 2 voters; both must be up"));
        assertThat(remove("n2", "n1 n2", "n1 n2"))
                .isEqualTo(new Verdict.NeedsForce("removing n2 leaves 1 voter; it must be up"));
        assertThat(remove("n5", "n1 n2 n3 n4 n5", "n1 n2 n3"))
                .isEqualTo(new Verdict.NeedsForce(
                        "removing n5 leaves 4 voters, of which n1, n2, n3 answer; all 3 of them must stay up"));
    }

    @Test
    void removesANodeIfFaultToleranceRemains() {
        assertThat(remove("n5", "n1 n2 n3 n4 n5", "n1 n2 n3 n4 n5")).isEqualTo(new Verdict.Go(Optional.empty()));
        assertThat(remove("n3", "n1 n2 n3 n4", "n1 n2 n4")).isEqualTo(new Verdict.Go(Optional.empty()));
    }

    @Test
    void refusesARemovalThatLeavesNoMajority() {
        assertThat(remove("n3", "n1 n2 n3", "n1 n3"))
                .isEqualTo(
                        new Verdict.Refused(
                                "removing n3 leaves 2 voters without a majority: 2 must be up, and there is no answer from n2"));
        assertThat(remove("n1", "n1 n2", "n1"))
                .isEqualTo(new Verdict.Refused(
                        "removing n1 leaves 1 voter without a majority: 1 must be up, and there is no answer from n2"));
        assertThat(remove("n1", "n1", "n1")).isEqualTo(new Verdict.Refused("removing n1 leaves no voter"));
    }

    @Test
    void removesALearnerEvenIfNodesAreDown() {
        assertThat(remove("n4", "n1 n2 n3", "n1")).isEqualTo(new Verdict.Go(Optional.empty()));
    }

    private static Verdict promote(String name, String voters, String answering) {
        return MembershipRules.judge(names(voters), names(answering), new MembershipChange.Promote(name));
    }

    private static Verdict remove(String name, String voters, String answering) {
        return MembershipRules.judge(names(voters), names(answering), new MembershipChange.Remove(name));
    }

    private static Set<String> names(String names) {
        return new TreeSet<>(Arrays.asList(names.split(" ")));
    }
}

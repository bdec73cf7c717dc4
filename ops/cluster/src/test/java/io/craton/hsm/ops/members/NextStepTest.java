package io.craton.hsm.ops.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.raft.GroupProgress;
import io.craton.hsm.raft.RaftMember;
import io.craton.hsm.raft.RaftMember.Role;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.membership.MembershipChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NextStepTest {
    private final List<GroupProgress.Member> members = new ArrayList<>();
    private final SortedMap<String, Boolean> leaving = new TreeMap<>();
    private Set<String> wanted = Set.of("n1", "n2", "n3");
    private Predicate<String> caughtUp = _ -> true;
    private Predicate<String> removable = _ -> true;

    @Test
    void doesNothingIfTheMembersAreAsTheyShouldBe() {
        voters("n1", "n2", "n3");
        assertThat(next()).isEqualTo(new NextStep.Answer.Nothing());
    }

    @Test
    void addsMissingMetaMembersAsLearners() {
        voters("n1", "n2", "n3");
        wanted = Set.of("n1", "n2", "n3", "n4");
        assertThat(next()).isEqualTo(change(new MembershipChange.AddLearner(peer("n4"))));
    }

    @Test
    void waitsForTheAddressOfANodeItHasNotHeardOf() {
        voters("n1", "n2", "n3");
        wanted = Set.of("n1", "n2", "n3", "n9");
        assertThat(next()).isEqualTo(new NextStep.Answer.Nothing());
    }

    @Test
    void givesALearnerAVoteOnceItHasCaughtUp() {
        voters("n1", "n2", "n3");
        learner("n4");
        wanted = Set.of("n1", "n2", "n3", "n4");
        caughtUp = _ -> false;
        assertThat(next()).isEqualTo(new NextStep.Answer.Nothing());
        caughtUp = _ -> true;
        assertThat(next()).isEqualTo(change(new MembershipChange.Promote("n4")));
    }

    @Test
    void givesTheNewNodeItsVoteBeforeTheOldOneGoes() {
        voters("n1", "n2", "n3");
        learner("n4");
        wanted = Set.of("n1", "n2", "n3", "n4");
        leaving.put("n1", false);
        assertThat(next()).isEqualTo(change(new MembershipChange.Promote("n4")));
    }

    @Test
    void removesALeavingNodeOnceItHasHandedOver() {
        voters("n1", "n2", "n3", "n4");
        wanted = Set.of("n1", "n2", "n3", "n4");
        leaving.put("n1", false);
        removable = _ -> false;
        assertThat(next()).isEqualTo(new NextStep.Answer.Nothing());
        removable = _ -> true;
        assertThat(next()).isEqualTo(change(new MembershipChange.Remove("n1")));
    }

    @Test
    void neitherAddsNorPromotesALeavingNode() {
        voters("n1", "n2", "n3");
        learner("n4");
        wanted = Set.of("n1", "n2", "n3", "n4");
        leaving.put("n4", false);
        assertThat(next()).isEqualTo(change(new MembershipChange.Remove("n4")));
        members.removeLast();
        assertThat(next()).isEqualTo(new NextStep.Answer.Nothing());
    }

    @Test
    void removesAMemberThatTheMetaGroupDoesNotHave() {
        voters("n1", "n2", "n3");
        learner("n4");
        assertThat(next()).isEqualTo(change(new MembershipChange.Remove("n4")));
    }

    @Test
    void blocksARemovalThatLeavesNoFaultToleranceUnlessForced() {
        voters("n1", "n2", "n3");
        leaving.put("n3", false);
        assertThat(next()).isEqualTo(new NextStep.Answer.Blocked("removing n3 leaves 2 voters; both must be up"));
        leaving.put("n3", true);
        assertThat(next()).isEqualTo(change(new MembershipChange.Remove("n3")));
    }

    @Test
    void neverRemovesANodeNeededForTheMajority() {
        voters("n1", "n3");
        member("n2", Role.VOTER, 60_000);
        leaving.put("n3", true);
        assertThat(next()).isInstanceOf(NextStep.Answer.Blocked.class);
    }

    private NextStep.Answer next() {
        Map<String, RaftPeer> peers =
                Stream.of("n1", "n2", "n3", "n4").collect(Collectors.toMap(Function.identity(), NextStepTest::peer));
        return new NextStep(
                        new GroupProgress(10, members),
                        new TargetMembership(wanted, leaving),
                        peers,
                        caughtUp,
                        removable)
                .answer();
    }

    private void voters(String... names) {
        for (String name : names) {
            member(name, Role.VOTER, 0);
        }
    }

    private void learner(String name) {
        member(name, Role.LEARNER, 0);
    }

    private void member(String name, Role role, long lastContactMillis) {
        members.add(new GroupProgress.Member(new RaftMember(peer(name), role), 10, lastContactMillis));
    }

    private static RaftPeer peer(String name) {
        return new RaftPeer(name, "127.0.0.1", 1, 2);
    }

    private static NextStep.Answer change(MembershipChange change) {
        return new NextStep.Answer.Change(change);
    }
}

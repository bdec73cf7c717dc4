package io.craton.hsm.actors.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.admin.NodeDescription.Group;
import io.craton.hsm.actors.admin.NodeDescription.Member;
import io.craton.hsm.actors.admin.NodeDescription.MemberStatus;
import io.craton.hsm.actors.admin.NodeDescription.Role;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DrainRuleTest {
    private static final long TERM = 3;

    private final List<NodeAnswer> answers = new ArrayList<>();

    @Test
    void letsOneOfThreeDrainWhileTheOthersAreThere() {
        there("n1", "n2", "n3");
        assertThat(DrainRule.refusal("n3", answers)).isEmpty();
    }

    @Test
    void reportsWhoIsMissingAndHowManyAreNeeded() {
        there("n1", "n3");
        silent("n2");
        assertThat(DrainRule.refusal("n3", answers))
                .contains("draining n3 leaves 1 of 3 voters, but 2 are needed: n2 does not answer");
    }

    @Test
    void letsASecondOfFiveDrainButNotAThird() {
        there("n1", "n2", "n3", "n4");
        node("n5", true, Role.FOLLOWER);
        assertThat(DrainRule.refusal("n4", answers)).isEmpty();
        answers.removeIf(answer -> answer.node().equals("n1"));
        silent("n1");
        assertThat(DrainRule.refusal("n4", answers))
                .contains("draining n4 leaves 2 of 5 voters, but 3 are needed: n1 does not answer, n5 is draining");
    }

    @Test
    void doesNotCountANodeThatLostItsDisk() {
        there("n1", "n2");
        node("n3", false, Role.RECOVERING);
        assertThat(DrainRule.refusal("n1", answers))
                .contains("draining n1 leaves 1 of 3 voters, but 2 are needed: n3 is recovering");
    }

    @Test
    void countsVotersReportedByTheLeaderButNotLearners() {
        there("n2", "n3", "n4");
        node("n1", false, Role.LEADER, voter("n1"), voter("n2"), learner("n3"), learner("n4"));
        assertThat(DrainRule.refusal("n2", answers)).contains("draining n2 leaves 1 of 2 voters, but 2 are needed");
        assertThat(DrainRule.refusal("n4", answers)).isEmpty();
    }

    @Test
    void aSingleNodeCannotBeDrained() {
        there("n1");
        assertThat(DrainRule.refusal("n1", answers)).contains("draining n1 leaves 0 of 1 voter, but 1 is needed");
    }

    private void there(String... names) {
        Arrays.stream(names).forEach(name -> node(name, false, Role.FOLLOWER));
    }

    private void silent(String name) {
        answers.add(new NodeAnswer.Silent(name, Optional.empty()));
    }

    private static Member voter(String name) {
        return new Member(name, true, MemberStatus.STAYS, 0, 0);
    }

    private static Member learner(String name) {
        return new Member(name, false, MemberStatus.STAYS, 0, 0);
    }

    private void node(String name, boolean draining, Role role, Member... members) {
        answers.add(new NodeAnswer.Described(
                new NodeDescription(
                        name,
                        "1",
                        new NodeDescription.Levels(2, 2),
                        1,
                        true,
                        draining,
                        List.of(new Group("g1", role, TERM, Optional.empty(), 1, 1, true, List.of(members))),
                        List.of(),
                        List.of(),
                        List.of()),
                Instant.EPOCH));
    }
}

package io.craton.hsm.ops.route.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.admin.NodeDescription.Group;
import io.craton.hsm.actors.admin.NodeDescription.Member;
import io.craton.hsm.actors.admin.NodeDescription.MemberStatus;
import io.craton.hsm.actors.admin.NodeDescription.Role;
import io.craton.hsm.core.admin.NodeCondition;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConditionCheckTest {
    private static final long COMMITTED = 5_000;

    private long nanos;
    private int asked;
    private NodeAnswer n3 = node("n3", COMMITTED);
    private final ConditionCheck check = new ConditionCheck(NodeCondition.SAFE_TO_STOP, () -> nanos);

    @Test
    void measuresTheLagAgainstTheHighestCommittedIndex() {
        assertThat(check.isMetIn("n2", ask())).isTrue();
        n3 = node("n3", 10);
        assertThat(check.isMetIn("n2", ask())).isFalse();
        assertThat(check.isMetIn("n3", ask())).isTrue();
    }

    @Test
    void asksTheOtherNodesAtABoundedRate() {
        assertThat(check.isMetNow("n2", this::ask)).isTrue();
        n3 = new NodeAnswer.Silent("n3", Optional.empty());
        nanos += ConditionCheck.REUSE.toNanos() - 1;
        assertThat(check.isMetNow("n2", this::ask)).isTrue();
        assertThat(asked).isOne();
        nanos++;
        assertThat(check.isMetNow("n2", this::ask)).isFalse();
    }

    private List<NodeAnswer> ask() {
        asked++;
        return List.of(node("n1", COMMITTED), node("n2", COMMITTED), n3);
    }

    private static NodeAnswer node(String name, long index) {
        boolean leads = name.equals("n1");
        List<Member> members = Stream.of("n1", "n2", "n3")
                .filter(_ -> leads)
                .map(it -> new Member(it, true, MemberStatus.STAYS, 0, 0))
                .toList();
        Group group =
                new Group("g1", leads ? Role.LEADER : Role.FOLLOWER, 1, Optional.of("n1"), index, index, true, members);
        NodeDescription.Levels levels = new NodeDescription.Levels(2, 2);
        return new NodeAnswer.Described(
                new NodeDescription(name, "1", levels, 1, true, false, List.of(group), List.of(), List.of(), List.of()),
                Instant.EPOCH);
    }
}

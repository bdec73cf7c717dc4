package io.craton.hsm.ops.node.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.raft.GroupId;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LeadershipHandOverTest {
    private static final List<String> OTHERS = List.of("n1", "n3");

    @Test
    void spreadsTheGroupsOverTheOtherNodes() {
        assertThat(LeadershipHandOver.inTurn(new GroupId(1), OTHERS, Set.of())).containsExactly("n3", "n1");
        assertThat(LeadershipHandOver.inTurn(new GroupId(2), OTHERS, Set.of())).containsExactly("n1", "n3");
    }

    @Test
    void offersAGroupLastToANodeThatHasJustStarted() {
        assertThat(List.of(new GroupId(1), new GroupId(2)))
                .map(group -> LeadershipHandOver.inTurn(group, OTHERS, Set.of("n1")))
                .containsOnly(List.of("n3", "n1"));
    }
}

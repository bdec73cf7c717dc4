package io.craton.hsm.ops.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.raft.GroupId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MajorityTest {
    private static final GroupId TOKENS = new GroupId(1);
    private static final Optional<String> NOBODY = Optional.empty();

    private long now = Long.MAX_VALUE - 5; // the clock may overflow
    private final Majority majority = new Majority(List.of(GroupId.META, TOKENS), () -> now);

    @Test
    void isNotLostWhileAnElectionMayContinue() {
        lead("n1");
        majority.leaderChanged(TOKENS, NOBODY);
        pass(Majority.ELECTION.minusNanos(1));
        assertThat(majority.isLost(TOKENS)).isFalse();
        majority.leaderChanged(TOKENS, Optional.of("n2"));
        pass(Duration.ofHours(1));
        assertThat(majority.isLost()).isFalse();
    }

    @Test
    void isLostForEachGroupAfterThatAndBackWithTheNextLeader() {
        lead("n1");
        majority.leaderChanged(TOKENS, NOBODY);
        pass(Majority.ELECTION);
        assertThat(majority.isLost(TOKENS)).isTrue();
        assertThat(majority.isLost(GroupId.META)).isFalse();
        assertThat(majority.isLost()).isTrue();
        majority.leaderChanged(TOKENS, Optional.of("n1"));
        assertThat(majority.isLost()).isFalse();
    }

    @Test
    void waitsLongerForTheFirstLeader() {
        pass(Majority.START.minusNanos(1));
        assertThat(majority.isLost()).isFalse();
        pass(Duration.ofNanos(1));
        assertThat(majority.isLost(TOKENS)).isTrue();
    }

    private void lead(String node) {
        majority.leaderChanged(GroupId.META, Optional.of(node));
        majority.leaderChanged(TOKENS, Optional.of(node));
    }

    private void pass(Duration time) {
        now += time.toNanos();
    }
}

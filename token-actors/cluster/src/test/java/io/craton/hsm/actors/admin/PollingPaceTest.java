package io.craton.hsm.actors.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.admin.NodeDescription.Group;
import io.craton.hsm.actors.admin.NodeDescription.Levels;
import io.craton.hsm.actors.admin.NodeDescription.Member;
import io.craton.hsm.actors.admin.NodeDescription.MemberStatus;
import io.craton.hsm.actors.admin.NodeDescription.Role;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PollingPaceTest {
    private final PollingPace pace = new PollingPace();

    @BeforeEach
    void becomeIdle() {
        assertThat(pace.observe(node(1, false, 10, 20))).isTrue();
        assertThat(polls(PollingPace.ACTIVE_ROUNDS)).isEqualTo(PollingPace.ACTIVE_ROUNDS);
    }

    @Test
    void asksRarelyWhileOnlyTimePasses() {
        assertThat(pace.observe(node(99, false, PollingPace.INDEX_STEP - 1, PollingPace.AWAY_MILLIS)))
                .isFalse();

        assertThat(polls(3 * PollingPace.IDLE_ROUNDS)).isEqualTo(3);
    }

    @Test
    void asksInEveryRoundAfterANotice() {
        pace.changed();

        assertThat(polls(PollingPace.ACTIVE_ROUNDS)).isEqualTo(PollingPace.ACTIVE_ROUNDS);
        assertThat(pace.nextRound()).isFalse();
    }

    @Test
    void noticesThatTheNodeDrains() {
        assertThat(pace.observe(node(1, true, 10, 20))).isTrue();
        assertThat(pace.nextRound()).isTrue();
    }

    @Test
    void noticesThatAFollowerStopsAnswering() {
        assertThat(pace.observe(node(1, false, 10, PollingPace.AWAY_MILLIS + 1)))
                .isTrue();
    }

    @Test
    void noticesThatTheLogGrows() {
        assertThat(pace.observe(node(1, false, PollingPace.INDEX_STEP, 20))).isTrue();
    }

    private long polls(int rounds) {
        return IntStream.range(0, rounds).filter(_ -> pace.nextRound()).count();
    }

    private static NodeDescription node(long uptimeSeconds, boolean draining, long index, long contactMillis) {
        Member follower = new Member("n2", true, MemberStatus.STAYS, 0, contactMillis);
        Group group = new Group("g1", Role.LEADER, 1, Optional.of("n1"), index, index, true, List.of(follower));
        return new NodeDescription(
                "n1",
                "1",
                new Levels(5, 5),
                uptimeSeconds,
                true,
                draining,
                List.of(group),
                List.of(),
                List.of(),
                List.of());
    }
}

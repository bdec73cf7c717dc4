package io.craton.hsm.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.raft.GroupProgress;
import io.craton.hsm.raft.RaftMember;
import io.craton.hsm.raft.RaftPeer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class IdleLimitTest {
    private static final GroupProgress ALL_THERE =
            progress(RaftMember.Role.VOTER, 0, RaftMember.Role.VOTER, IdleLimit.AWAY_MILLIS);

    private final IdleLimit limit = new IdleLimit();

    private static GroupProgress progress(
            RaftMember.Role second, long secondMillis, RaftMember.Role third, long thirdMillis) {
        return new GroupProgress(
                7,
                List.of(
                        member("n1", RaftMember.Role.VOTER, 0),
                        member("n2", second, secondMillis),
                        member("n3", third, thirdMillis)));
    }

    private static GroupProgress.Member member(String name, RaftMember.Role role, long lastContactMillis) {
        return new GroupProgress.Member(
                new RaftMember(new RaftPeer(name, "127.0.0.1", 1, 2), role), 7, lastContactMillis);
    }

    private Duration after(GroupProgress progress, Duration time) {
        // Times of System.nanoTime may be negative.
        return limit.after(progress, time.toNanos() - Long.MAX_VALUE / 2);
    }

    private void settle() {
        after(ALL_THERE, Duration.ZERO);
        assertThat(after(ALL_THERE, IdleLimit.SETTLING)).isEqualTo(IdleLimit.SETTLED);
    }

    @Test
    void isLongOnlyOnceAllMembersHaveBeenThereForAWhile() {
        assertThat(after(ALL_THERE, Duration.ZERO)).isEqualTo(IdleLimit.UNSETTLED);
        assertThat(after(ALL_THERE, IdleLimit.SETTLING.minusNanos(1))).isEqualTo(IdleLimit.UNSETTLED);
        assertThat(after(ALL_THERE, IdleLimit.SETTLING)).isEqualTo(IdleLimit.SETTLED);
    }

    @Test
    void isShortAgainForAWhileAfterAMemberWasAway() {
        settle();
        Duration away = IdleLimit.SETTLING.plusSeconds(5);
        GroupProgress gap = progress(RaftMember.Role.VOTER, 0, RaftMember.Role.VOTER, IdleLimit.AWAY_MILLIS + 1);
        assertThat(after(gap, away)).isEqualTo(IdleLimit.UNSETTLED);
        assertThat(after(ALL_THERE, away.plusSeconds(1))).isEqualTo(IdleLimit.UNSETTLED);
        assertThat(after(ALL_THERE, away.plusSeconds(1).plus(IdleLimit.SETTLING)))
                .isEqualTo(IdleLimit.SETTLED);
    }

    @Test
    void isShortWhileAMemberHasNeverAnsweredOrHasNoVote() {
        settle();
        Duration later = IdleLimit.SETTLING.multipliedBy(2);
        assertThat(after(progress(RaftMember.Role.VOTER, -1, RaftMember.Role.VOTER, 0), later))
                .isEqualTo(IdleLimit.UNSETTLED);
        settle();
        assertThat(after(progress(RaftMember.Role.VOTER, 0, RaftMember.Role.LEARNER, 0), later))
                .isEqualTo(IdleLimit.UNSETTLED);
    }

    @Test
    void isShortForANewLeader() {
        settle();
        limit.reset();
        assertThat(after(ALL_THERE, IdleLimit.SETTLING.multipliedBy(2))).isEqualTo(IdleLimit.UNSETTLED);
    }
}

package io.craton.hsm.raft.election;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RecoveryTest {
    private static final long SETTLE = 100;

    private final Recovery recovery = new Recovery(SETTLE);

    @Test
    void isNotOverBeforeALeaderWasHeard() {
        assertThat(recovery.isComplete(Long.MAX_VALUE)).isFalse();
    }

    @Test
    void isOverWithWhatALeaderCommitsAfterEverythingEarlierHasSettled() {
        recovery.onLeaderCommit(3, 10, 0);
        recovery.onLeaderCommit(3, 20, SETTLE);
        recovery.onLeaderCommit(3, 21, SETTLE + 1);
        assertThat(recovery.isComplete(20)).isFalse();
        assertThat(recovery.isComplete(21)).isTrue();
    }

    @Test
    void doesNotTreatAsNewWhatCommittedDuringSettlement() {
        recovery.onLeaderCommit(3, 10, 0);
        recovery.onLeaderCommit(3, 30, SETTLE - 1);
        assertThat(recovery.isComplete(30)).isFalse();
        recovery.onLeaderCommit(3, 30, SETTLE);
        recovery.onLeaderCommit(3, 30, SETTLE + 1);
        assertThat(recovery.isComplete(30)).isFalse();
    }

    @Test
    void doesNotTreatAsNewWhatMayHaveCommittedWhileTheLeaderWasUnreachable() {
        recovery.onLeaderCommit(3, 10, 0);
        recovery.onLeaderCommit(3, 30, 10 * SETTLE);
        assertThat(recovery.isComplete(30)).isFalse();
        recovery.onLeaderCommit(3, 31, 10 * SETTLE + 1);
        assertThat(recovery.isComplete(31)).isTrue();
    }

    @Test
    void comparesALeaderWithItselfOnly() {
        recovery.onLeaderCommit(3, 10, 0);
        recovery.onLeaderCommit(3, 20, SETTLE);
        recovery.onLeaderCommit(4, 25, SETTLE + 1);
        assertThat(recovery.isComplete(25)).isFalse();
        recovery.onLeaderCommit(3, 90, SETTLE + 2);
        assertThat(recovery.isComplete(90)).isFalse();
        recovery.onLeaderCommit(4, 26, SETTLE + 3);
        assertThat(recovery.isComplete(25)).isFalse();
        assertThat(recovery.isComplete(26)).isTrue();
    }

    @Test
    void doesNotMoveItsEnd() {
        recovery.onLeaderCommit(3, 10, 0);
        recovery.onLeaderCommit(3, 20, SETTLE);
        recovery.onLeaderCommit(3, 21, SETTLE + 1);
        recovery.onLeaderCommit(5, 80, SETTLE + 2);
        recovery.onLeaderCommit(5, 90, SETTLE + 3);
        assertThat(recovery.isComplete(21)).isTrue();
    }
}

package io.craton.hsm.raft.election;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LeaderRejectionTest {
    private static final long ATTEMPT = LeaderRejection.ATTEMPT.toNanos();
    private static final long INTERVAL = LeaderRejection.INTERVAL.toNanos();

    private final LeaderRejection deposition = new LeaderRejection();

    @Test
    void refusesOnlyTheLeaderAndOnlyDuringTheAttempt() {
        assertThat(deposition.refuses("n1", 0)).isFalse();
        assertThat(deposition.begin("n1", 0)).isTrue();

        assertThat(deposition.refuses("n1", ATTEMPT - 1)).isTrue();
        assertThat(deposition.refuses("n2", ATTEMPT - 1)).isFalse();
        assertThat(deposition.refuses("n1", ATTEMPT)).isFalse();
    }

    @Test
    void letsTheLeaderReplicateBetweenTwoAttempts() {
        assertThat(deposition.begin("n1", 0)).isTrue();

        assertThat(deposition.begin("n1", INTERVAL - 1)).isFalse();
        assertThat(deposition.refuses("n1", INTERVAL - 1)).isFalse();
        assertThat(deposition.begin("n1", INTERVAL)).isTrue();
    }

    @Test
    void turnsAgainstTheNextUnhealthyLeaderAtOnce() {
        assertThat(deposition.begin("n1", 0)).isTrue();
        assertThat(deposition.begin("n2", 1)).isTrue();
    }
}

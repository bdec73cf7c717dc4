package io.craton.hsm.raft.election;

import static io.craton.hsm.raft.election.HeartbeatSuppression.COVERED_SLEEP_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.raft.replica.CountedReplication;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class HeartbeatSuppressionTest {
    private static final long INTERVAL = 150;
    private static final long VALID = HeartbeatSuppression.VALID_INTERVALS * INTERVAL;
    private static final long USUAL = 100;

    private final CountedReplication replication = new CountedReplication();
    private final HeartbeatSuppression cover =
            new HeartbeatSuppression(new SharedHeartbeat.Term(new UUID(1, 1), 7), replication, INTERVAL);

    @Test
    void leavesTheHeartbeatsToRatisUntilTheFollowerAcknowledges() {
        assertThat(cover.claim(true, 0)).isTrue();
        cover.received(false, 1);

        assertThat(cover.sleepMillis(USUAL)).isEqualTo(USUAL);
        assertThat(replication.answers).hasValue(0);
        assertThat(replication.heartbeats).hasValue(0);
    }

    @Test
    void standsInWhileTheFollowerAcknowledges() {
        fallAsleep();
        for (long now = INTERVAL; now <= 10 * INTERVAL; now += INTERVAL) {
            assertThat(cover.claim(true, now)).isTrue();
            cover.received(true, now + 1);
        }

        assertThat(replication.answers).hasValue(11);
        assertThat(replication.heartbeats).hasValue(0);
    }

    @Test
    void neverDelaysWhatIsDue() {
        fallAsleep();

        assertThat(cover.sleepMillis(0)).isZero();
    }

    @Test
    void endsWhenTheLatestAcknowledgementIsTooOld() {
        fallAsleep();
        assertThat(cover.claim(true, VALID)).isTrue();
        assertThat(replication.heartbeats).hasValue(0);

        assertThat(cover.claim(true, VALID + 1)).isTrue();
        assertEnded();
    }

    @Test
    void endsWhenTheFollowerNoLongerAcknowledges() {
        fallAsleep();
        cover.received(false, 1);

        assertEnded();
    }

    @Test
    void endsWhenTheConnectionFails() {
        fallAsleep();

        assertThat(cover.claim(false, 1)).isFalse();
        assertEnded();
    }

    @Test
    void endsWhenTheFollowerLacksAnEntryAndIgnoresALateAcknowledgement() {
        fallAsleep();
        replication.upToDate = false;

        assertThat(cover.claim(true, 1)).isFalse();
        assertEnded();
        cover.received(true, 2);
        assertThat(replication.answers).hasValue(1);
        assertThat(cover.sleepMillis(USUAL)).isEqualTo(USUAL);
    }

    @Test
    void wakesTheThreadAgainUntilItHasWokenUp() {
        fallAsleep();
        assertThat(cover.claim(false, 1)).isFalse();
        assertThat(cover.claim(false, 2)).isFalse();
        assertThat(replication.heartbeats).hasValue(2);

        assertThat(cover.sleepMillis(USUAL)).isEqualTo(USUAL);
        assertThat(cover.claim(false, 3)).isFalse();
        assertThat(replication.heartbeats).hasValue(2);
    }

    private void fallAsleep() {
        assertThat(cover.claim(true, 0)).isTrue();
        cover.received(true, 0);
        assertThat(cover.sleepMillis(USUAL)).isEqualTo(COVERED_SLEEP_MILLIS);
    }

    private void assertEnded() {
        assertThat(replication.heartbeats).hasValue(1);
        assertThat(cover.sleepMillis(USUAL)).isEqualTo(USUAL);
    }
}

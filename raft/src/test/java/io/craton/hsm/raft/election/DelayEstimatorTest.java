package io.craton.hsm.raft.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.RaftGroupId;
import org.junit.jupiter.api.Test;

class DelayEstimatorTest {
    private static final long MILLI = 1_000_000;
    private static final long HALF_LIFE = DelayEstimator.HALF_LIFE.toNanos();
    private static final long TICK = DelayEstimator.TICK.toNanos();

    /** {@link System#nanoTime} may be anything. */
    private long now = Long.MAX_VALUE - HALF_LIFE;

    private final DelayEstimator delays = new DelayEstimator(now);

    @Test
    void tellNoDelayWhileThisProcessRunsOnTime() {
        for (int i = 0; i < 100; i++) {
            pass(TICK);
            assertThat(delays.delayNanos(now)).isZero();
        }
    }

    @Test
    void tellHowLateThisProcessRanUntilThatIsForgotten() {
        pass(TICK + 400 * MILLI);
        assertThat(delays.delayNanos(now)).isEqualTo(400 * MILLI);

        runOnTime(DelayEstimator.HALF_LIFE);
        assertThat(delays.delayNanos(now)).isEqualTo(200 * MILLI);

        runOnTime(Duration.ofMinutes(1));
        assertThat(delays.delayNanos(now)).isLessThan(4 * MILLI);
    }

    @Test
    void countADelayThatLasts() {
        now += TICK + 700 * MILLI;
        assertThat(delays.delayNanos(now)).isEqualTo(700 * MILLI);
    }

    @Test
    void keepTheLongestOfSeveralDelays() {
        delays.recordOwnDelay(300 * MILLI, now);
        delays.recordOwnDelay(500 * MILLI, now);
        delays.recordOwnDelay(100 * MILLI, now);
        assertThat(delays.delayNanos(now)).isEqualTo(500 * MILLI);
    }

    @Test
    void countHeartbeatsThatComeLateFromALeaderThatContinues() {
        LeaderHeartbeats leaders = new LeaderHeartbeats(delays, 150 * MILLI);
        RaftGroupId group = RaftGroupId.randomId();
        leaders.add(group, () -> 7);
        leaders.onHeartbeat(group, 7, now);
        leaders.onHeartbeat(group, 7, now + 150 * MILLI);
        assertThat(delays.delayNanos(now)).isZero();

        leaders.onHeartbeat(group, 7, now + 450 * MILLI);
        assertThat(delays.delayNanos(now + 450 * MILLI)).isGreaterThanOrEqualTo(150 * MILLI);
    }

    @Test
    void doNotRememberGroupsThatThisNodeDoesNotHave() {
        LeaderHeartbeats leaders = new LeaderHeartbeats(delays, 150 * MILLI);
        RaftGroupId unknown = RaftGroupId.randomId();
        leaders.onHeartbeat(unknown, 7, now);
        leaders.onHeartbeat(unknown, 7, now + 900 * MILLI);
        assertThat(delays.delayNanos(now)).isZero();
    }

    @Test
    void doNotCountTheSilenceOfALeaderThatFailed() {
        LeaderHeartbeats leaders = new LeaderHeartbeats(delays, 150 * MILLI);
        RaftGroupId group = RaftGroupId.randomId();
        leaders.add(group, () -> 7);
        leaders.onHeartbeat(group, 7, now);
        leaders.onHeartbeat(RaftGroupId.randomId(), 7, now + 500 * MILLI);
        leaders.onHeartbeat(group, 8, now + 900 * MILLI);
        assertThat(delays.delayNanos(now)).isZero();
    }

    @Test
    void doNotCountThePauseOfALeaderThatThisNodeHasReplaced() {
        LeaderHeartbeats leaders = new LeaderHeartbeats(delays, 150 * MILLI);
        RaftGroupId group = RaftGroupId.randomId();
        AtomicLong term = new AtomicLong(7);
        leaders.add(group, term::get);
        leaders.onHeartbeat(group, 7, now);

        term.set(8);
        leaders.onHeartbeat(group, 7, now + 2_000 * MILLI);

        assertThat(delays.delayNanos(now)).isZero();
    }

    @Test
    void showContactOnlyWithALeaderOfTheCurrentTerm() {
        LeaderHeartbeats leaders = new LeaderHeartbeats(delays, 150 * MILLI);
        RaftGroupId group = RaftGroupId.randomId();
        Duration limit = Duration.ofMillis(650);
        leaders.add(group, () -> 7);
        assertThat(leaders.hasHeardWithin(group, limit, now)).isFalse();

        leaders.onHeartbeat(group, 7, now);
        leaders.onHeartbeat(group, 6, now + 600 * MILLI);

        assertThat(leaders.hasHeardWithin(group, limit, now + 649 * MILLI)).isTrue();
        assertThat(leaders.hasHeardWithin(group, limit, now + 650 * MILLI)).isFalse();
    }

    @Test
    void countOnlyAPartOfTheGapsOfABadLink() {
        delays.recordMessageDelay(2_000 * MILLI, now);

        assertThat(delays.delayNanos(now)).isEqualTo(DelayEstimator.MAX_MESSAGE_DELAY.toNanos());
    }

    @Test
    void countLongerGapsWhileThisProcessIsLateToo() {
        pass(TICK + 200 * MILLI);
        delays.recordMessageDelay(2_000 * MILLI, now);

        assertThat(delays.delayNanos(now)).isEqualTo(DelayEstimator.MESSAGE_DELAY_FACTOR * 200 * MILLI);
    }

    @Test
    void forgetAtOnceAPauseThatWasAFailure() {
        pass(TICK + ElectionTimeouts.LONGEST.toNanos() + 1);

        assertThat(delays.delayNanos(now)).isZero();
    }

    private void runOnTime(Duration time) {
        for (long i = 0; i < time.toNanos() / TICK; i++) {
            pass(TICK);
        }
        pass(time.toNanos() % TICK);
    }

    private void pass(long nanos) {
        now += nanos;
        delays.tick(now);
    }
}

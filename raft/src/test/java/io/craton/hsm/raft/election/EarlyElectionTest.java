package io.craton.hsm.raft.election;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EarlyElectionTest {
    private static final ElectionTimeouts BASE = new ElectionTimeouts(300, 600);

    /** A follower whose pre-votes are refused at once. */
    private static final class Replica implements EarlyElection.Follower {
        private Duration idle = ZERO;
        private boolean voted;
        private boolean knowsLeader = true;
        private int preVotes;

        @Override
        public boolean isIdleFor(Duration time) {
            return idle.compareTo(time) >= 0;
        }

        @Override
        public boolean hasJustVoted() {
            return voted;
        }

        @Override
        public void forgetLeader() {
            knowsLeader = false;
        }

        @Override
        public boolean startPreVoteIfIdleFor(Duration time) {
            boolean stands = isIdleFor(time);
            if (stands) {
                preVotes++;
                idle = ZERO;
            }
            return stands;
        }
    }

    private final Replica replica = new Replica();
    private final Set<String> behind = new HashSet<>();
    private final Set<String> last = new HashSet<>();

    private EarlyElection on(String self) {
        return new EarlyElection(replica, self, "n3", List.of("n5", "n1", "n3", "n2", "n4"), last, behind::contains);
    }

    @ParameterizedTest
    @CsvSource({"n4, 0", "n5, 100", "n1, 200", "n2, 300"})
    void followersGrantVotesAtOnceAndStandInTurnAfterAnExit(String self, long turnMillis) {
        EarlyElection election = on(self);

        election.afterExit(ofMillis(turnMillis - 1));
        assertThat(replica.knowsLeader).isFalse();
        assertThat(replica.preVotes).isZero();

        election.afterExit(ofMillis(turnMillis));
        assertThat(replica.preVotes).isOne();
    }

    @ParameterizedTest
    @CsvSource({"n5, 0", "n2, 100", "n4, 200", "n1, 300"})
    void followersThatHaveJustStartedStandLast(String self, long turnMillis) {
        last.addAll(List.of("n1", "n4"));

        followersGrantVotesAtOnceAndStandInTurnAfterAnExit(self, turnMillis);
    }

    @Test
    void doesNotWaitForACandidateWithAShorterLog() {
        EarlyElection election = on("n5");
        behind.add("n4");

        election.afterExit(ZERO);

        assertThat(replica.preVotes).isOne();
    }

    @Test
    void aFollowerThatHasJustVotedDoesNotStand() {
        replica.voted = true;

        on("n5").afterExit(EarlyElection.TURN);
        replica.idle = ofMillis(5_000);
        assertThat(on("n5").duringSilence(BASE, ZERO)).isTrue();

        assertThat(replica.preVotes).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 1})
    void oneOfTwoCandidatesRefusesTheOtherForAMoment(int logOrder) {
        assertThat(EarlyElection.outranks("n1", ZERO, "n2", logOrder)).isEqualTo(logOrder >= 0);
        assertThat(EarlyElection.outranks("n2", ZERO, "n1", -logOrder)).isEqualTo(logOrder < 0);
        assertThat(EarlyElection.outranks("n1", ofMillis(300), "n2", logOrder)).isFalse();
    }

    @Test
    void repeatsARefusedPreVoteAfterGrowingPauses() {
        EarlyElection election = on("n4");
        election.afterExit(ZERO);
        election.afterExit(ZERO);
        assertThat(replica.preVotes).isOne();

        for (int retries : new int[] {1, 1, 2, 2, 3}) {
            replica.idle = EarlyElection.RETRY.multipliedBy(retries);
            election.afterExit(ZERO);
        }

        assertThat(replica.preVotes).isEqualTo(4);
    }

    @ParameterizedTest
    @CsvSource({"n4, 0, 650", "n5, 75, 750", "n4, 150, 1000"})
    void standsAfterASilenceThatGrowsWithTheLoad(String self, long delayMillis, long limitMillis) {
        replica.idle = ofMillis(limitMillis - 1);
        assertThat(on(self).duringSilence(BASE, ofMillis(delayMillis))).isTrue();
        assertThat(replica.preVotes).isZero();

        replica.idle = ofMillis(limitMillis);
        assertThat(on(self).duringSilence(BASE, ofMillis(delayMillis))).isFalse();
        assertThat(replica.preVotes).isOne();
    }

    @ParameterizedTest
    @ValueSource(longs = {350, 700, 3_000, 60_000})
    void doesNotTakeItsOwnPauseForSilence(long pauseMillis) {
        replica.idle = ofMillis(pauseMillis + BASE.heartbeatMillis());
        long delayNanos = new DelayEstimator(0).delayNanos(ofMillis(pauseMillis).toNanos());

        on("n4").duringSilence(BASE, Duration.ofNanos(delayNanos));

        assertThat(replica.preVotes).isZero();
    }

    @Test
    void endsWhenTheLeaderIsHeardAgain() {
        assertThat(on("n4").duringSilence(BASE, ZERO)).isFalse();
        assertThat(replica.knowsLeader).isTrue();
        assertThat(replica.preVotes).isZero();
    }
}

package io.craton.hsm.core.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.lease.TermRound.Verdict;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class TermRoundTest {
    private final TermRound round = new TermRound(7, Set.of("n1", "n2", "n3"));

    @Test
    void isDecidedOnceByTheFirstMajority() {
        assertThat(round.report("n1", in(7))).isFalse();
        assertThat(round.report("n2", in(7))).isTrue();
        assertThat(round.report("n3", in(8))).isFalse();
        assertThat(round.verdict()).isEqualTo(Verdict.CONFIRMED);
    }

    @Test
    void countsEachVoterOnceAndNobodyElse() {
        assertThat(round.report("n1", in(7))).isFalse();
        assertThat(round.report("n1", in(7))).isFalse();
        assertThat(round.report("learner", in(7))).isFalse();
        assertThat(round.verdict()).isEqualTo(Verdict.OPEN);
    }

    @Test
    void endsAsSoonAsNoMajorityIsPossible() {
        assertThat(round.report("n2", in(8))).isFalse();
        assertThat(round.report("n3", in(TermRound.NO_TERM))).isTrue();
        assertThat(round.verdict()).isEqualTo(Verdict.UNCONFIRMED);
    }

    @Test
    void needsMoreThanHalfOfAnEvenNumberOfVoters() {
        TermRound ofFour = new TermRound(7, Set.of("n1", "n2", "n3", "n4"));
        assertThat(ofFour.report("n1", in(7))).isFalse();
        assertThat(ofFour.report("n2", in(7))).isFalse();
        assertThat(ofFour.report("n3", in(7))).isTrue();
    }

    @Test
    void takesTheLatestSupportForAnEarlierLeaderInItsMajority() {
        assertThat(round.report("n3", new TermRound.Answer(6, 0))).isFalse();
        assertThat(round.report("n1", new TermRound.Answer(7, 300))).isFalse();
        assertThat(round.report("n2", new TermRound.Answer(7, 800))).isTrue();
        assertThat(round.sinceEarlierTermsNanos()).isEqualTo(300);
    }

    private static TermRound.Answer in(long term) {
        return new TermRound.Answer(term, 0);
    }
}

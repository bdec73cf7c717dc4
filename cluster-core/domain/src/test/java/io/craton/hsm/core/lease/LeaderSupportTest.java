package io.craton.hsm.core.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

final class LeaderSupportTest {
    private final LeaderSupport support = new LeaderSupport(100);

    @Test
    void mayHaveSupportedAnyLeaderUntilItStarted() {
        assertThat(support.answer(() -> 7, 130)).isEqualTo(new TermRound.Answer(7, 30));
    }

    @Test
    void countsEntriesAndAnswersOfEarlierTermsOnly() {
        support.give(7, 200);
        assertThat(support.answer(() -> 8, 500).sinceEarlierTermsNanos()).isEqualTo(300);
        support.give(8, 600);
        assertThat(support.answer(() -> 8, 700).sinceEarlierTermsNanos()).isEqualTo(500);
        assertThat(support.answer(() -> 9, 750).sinceEarlierTermsNanos()).isEqualTo(50);
    }

    @Test
    void countsSupportThatIsRecordedOutOfOrder() {
        support.give(8, 200);
        support.give(7, 400);
        support.give(7, 300);
        assertThat(support.answer(() -> 9, 450).sinceEarlierTermsNanos()).isEqualTo(50);
        assertThat(support.answer(() -> 9, 350).sinceEarlierTermsNanos()).isZero();
    }

    @Test
    void countsAChangeOfTheVoters() {
        support.refreshVoters(Set.of("n1", "n2", "n3"), 200);
        support.refreshVoters(Set.of("n1", "n2", "n3"), 300);
        assertThat(support.answer(() -> 7, 400).sinceEarlierTermsNanos()).isEqualTo(200);
        support.refreshVoters(Set.of("n1", "n2", "n4"), 500);
        assertThat(support.answer(() -> 7, 600).sinceEarlierTermsNanos()).isEqualTo(100);
    }
}

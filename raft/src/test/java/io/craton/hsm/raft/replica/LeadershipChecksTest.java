package io.craton.hsm.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.lease.TermRound;
import io.craton.hsm.raft.RaftPeer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LeadershipChecksTest {
    private static final long TERM = 7;

    private final List<Consumer<TermRound.Answer>> asked = new ArrayList<>();
    private Optional<LeadershipChecks.Electorate> electorate = Optional.of(new LeadershipChecks.Electorate(
            TERM,
            "n2",
            Stream.of("n1", "n2", "n3")
                    .map(name -> new RaftPeer(name, "localhost", 1, 2))
                    .toList()));
    private final LeadershipChecks checks = new LeadershipChecks(() -> electorate, (_, answer) -> asked.add(answer));

    @Test
    void requestsThatArriveDuringARoundShareTheNextOne() {
        CompletableFuture<Long> first = checks.confirmedTerm();
        List<CompletableFuture<Long>> later = List.of(checks.confirmedTerm(), checks.confirmedTerm());
        assertThat(asked).hasSize(3);

        List.copyOf(asked).forEach(answer -> answer.accept(new TermRound.Answer(TERM, 0)));
        assertThat(first).isCompletedWithValue(TERM);
        assertThat(later).noneMatch(CompletableFuture::isDone);
        assertThat(asked).hasSize(6);

        asked.get(3).accept(new TermRound.Answer(TERM, 0));
        asked.get(5).accept(new TermRound.Answer(TERM, 0));
        assertThat(later).allSatisfy(result -> assertThat(result).isCompletedWithValue(TERM));
        assertThat(asked).hasSize(6);
    }

    @Test
    void learnsFromTheFirstMajorityWhenTheEarlierTermsEnded() {
        long minute = TimeUnit.MINUTES.toNanos(1);
        var _ = checks.confirmedTerm();
        asked.get(0).accept(new TermRound.Answer(TERM, 9 * minute));
        assertThat(checks.earlierTermsEndedNanos(TERM)).isEmpty();

        long before = System.nanoTime();
        asked.get(1).accept(new TermRound.Answer(TERM, minute));
        assertThat(checks.earlierTermsEndedNanos(TERM).orElseThrow() + minute).isBetween(before, System.nanoTime());
        assertThat(checks.earlierTermsEndedNanos(TERM + 1)).isEmpty();
    }

    @Test
    void keepsTheEarliestBoundThatARoundHasProved() {
        long minute = TimeUnit.MINUTES.toNanos(1);
        long before = System.nanoTime();

        for (long minutes : new long[] {1, 3, 2}) {
            asked.clear();
            var _ = checks.confirmedTerm();
            asked.forEach(voter -> voter.accept(new TermRound.Answer(TERM, minutes * minute)));
        }

        assertThat(checks.earlierTermsEndedNanos(TERM).orElseThrow() + 3 * minute)
                .isBetween(before, System.nanoTime());
    }

    @Test
    void confirmsNothingWithoutAMajority() {
        CompletableFuture<Long> result = checks.confirmedTerm();
        asked.get(0).accept(new TermRound.Answer(TERM, 0));
        asked.get(1).accept(new TermRound.Answer(TERM + 1, 0));
        asked.get(2).accept(TermRound.Answer.NONE);
        assertThat(result).isCompletedWithValue(TermRound.NO_TERM);
    }

    @Test
    void asksNobodyWhileTheMembersChange() {
        electorate = Optional.empty();
        assertThat(checks.confirmedTerm()).isCompletedWithValue(TermRound.NO_TERM);
        assertThat(checks.confirmedTerm()).isCompletedWithValue(TermRound.NO_TERM);
        assertThat(asked).isEmpty();
    }
}

package io.craton.hsm.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.lease.TermRound;
import io.craton.hsm.raft.RaftPeer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LeadershipChecksTest {
    private static final long TERM = 7;

    private final List<LongConsumer> asked = new ArrayList<>();
    private Optional<LeadershipChecks.Electorate> electorate = Optional.of(new LeadershipChecks.Electorate(
            TERM,
            Stream.of("n1", "n2", "n3")
                    .map(name -> new RaftPeer(name, "localhost", 1, 2))
                    .toList()));
    private final LeadershipChecks checks = new LeadershipChecks(() -> electorate, (_, answer) -> asked.add(answer));

    @Test
    void requestsThatArriveDuringARoundShareTheNextOne() {
        CompletableFuture<Long> first = checks.confirmedTerm();
        List<CompletableFuture<Long>> later = List.of(checks.confirmedTerm(), checks.confirmedTerm());
        assertThat(asked).hasSize(3);

        List.copyOf(asked).forEach(answer -> answer.accept(TERM));
        assertThat(first).isCompletedWithValue(TERM);
        assertThat(later).noneMatch(CompletableFuture::isDone);
        assertThat(asked).hasSize(6);

        asked.get(3).accept(TERM);
        asked.get(5).accept(TERM);
        assertThat(later).allSatisfy(result -> assertThat(result).isCompletedWithValue(TERM));
        assertThat(asked).hasSize(6);
    }

    @Test
    void confirmsNothingWithoutAMajority() {
        CompletableFuture<Long> result = checks.confirmedTerm();
        asked.get(0).accept(TERM);
        asked.get(1).accept(TERM + 1);
        asked.get(2).accept(TermRound.NO_TERM);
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

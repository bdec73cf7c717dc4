package io.craton.hsm.core.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClockVoteTest {
    private static final long NOW = 1_800_000_000_000L;
    private static final long YEAR = Duration.ofDays(365).toMillis();
    private static final OptionalLong NOTHING = OptionalLong.empty();

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void ignoresOneWrongClockAmongThreeOrMore(int direction) {
        for (int correct = 2; correct <= 6; correct++) {
            List<Long> clocks = new ArrayList<>(List.of(NOW + direction * YEAR));
            LongStream.range(NOW, NOW + correct).forEach(clocks::add);

            assertThat(ClockVote.decide(clocks, NOTHING).orElseThrow()).isBetween(NOW, NOW + correct);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void letsTheCarriedTimeDecideBetweenTwoClocks(int direction) {
        List<Long> clocks = List.of(NOW, NOW + direction * YEAR);

        assertThat(ClockVote.decide(clocks, OptionalLong.of(NOW + 5)).orElseThrow())
                .isBetween(NOW, NOW + 5);
        assertThat(ClockVote.decide(clocks, NOTHING)).isEmpty();
    }

    @Test
    void acceptsTwoClocksUpToTheTolerance() {
        long tolerance = ClockVote.TOLERANCE.toMillis();

        assertThat(ClockVote.decide(List.of(NOW, NOW + tolerance), NOTHING)).isPresent();
        assertThat(ClockVote.decide(List.of(NOW, NOW + tolerance + 1), NOTHING)).isEmpty();
    }

    @Test
    void neverTrustsASingleClock() {
        assertThat(ClockVote.decide(List.of(NOW + YEAR), OptionalLong.of(NOW))).hasValue(NOW);
        assertThat(ClockVote.decide(List.of(NOW + YEAR), NOTHING)).isEmpty();
    }

    @Test
    void correctsACarriedTimeThatStoodStillWhileTheMachineWasSuspended() {
        assertThat(ClockVote.decide(List.of(NOW, NOW), OptionalLong.of(NOW - YEAR)))
                .hasValue(NOW);
    }
}

package io.craton.hsm.core.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HandshakeBudgetTest {
    private static final long STEP_NANOS = Duration.ofMillis(5).toNanos();

    private long nowNanos = -Duration.ofSeconds(1).toNanos();
    private final HandshakeBudget budget = new HandshakeBudget(nowNanos);

    @ParameterizedTest
    @ValueSource(ints = {5, 200})
    void givesAFloodAQuarterOfTheTimeHoweverSlowTheMachineIs(int stepMillis) {
        long stepNanos = Duration.ofMillis(stepMillis).toNanos();
        for (int i = 0; i < 1_000 && budget.allows(false, nowNanos); i++) {
            step(stepNanos);
        }

        for (int i = 0; i < 100; i++) {
            nowNanos += budget.waitNanos(nowNanos);
            step(stepNanos);

            assertThat(budget.waitNanos(nowNanos)).isEqualTo(3 * stepNanos);
        }
    }

    @Test
    void savesOnlyOneBurstDuringAQuietTime() {
        nowNanos += Duration.ofDays(1).toNanos();

        assertThat(workWhileAllowed(false)).isBetween(HandshakeBudget.BURST, Duration.ofMillis(700));
    }

    @Test
    void letsHandshakesThatHaveBegunGoOnForAShortTime() {
        workWhileAllowed(false);

        assertThat(workWhileAllowed(true)).isBetween(Duration.ofMillis(250), Duration.ofMillis(350));
    }

    @Test
    void doesNotChargeAPauseOfTheProcess() {
        step(Duration.ofMinutes(1).toNanos());

        assertThat(budget.waitNanos(nowNanos)).isZero();
    }

    private Duration workWhileAllowed(boolean hasBegun) {
        long startNanos = nowNanos;
        for (int i = 0; i < 1_000 && budget.allows(hasBegun, nowNanos); i++) {
            step(STEP_NANOS);
        }
        return Duration.ofNanos(nowNanos - startNanos);
    }

    private void step(long nanos) {
        budget.spend(nowNanos, nowNanos + nanos);
        nowNanos += nanos;
    }
}

package io.craton.hsm.ops.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.time.ClusterTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

class ClockCheckTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    private static final ClusterTime TIME = ClusterTime.of(InstantSource.fixed(NOW));

    @Test
    void reportsAClockBeyondTheLimitInEitherDirection() {
        Duration tooMuch = ClockCheck.MAX_SKEW.plusSeconds(1);

        assertThat(ClockCheck.of("n1", TIME, NOW.plus(ClockCheck.MAX_SKEW), true))
                .isEmpty();
        assertThat(ClockCheck.of("n1", TIME, NOW.plus(tooMuch), true)
                        .orElseThrow()
                        .detail())
                .contains("31 seconds ahead");
        assertThat(ClockCheck.of("n1", TIME, NOW.minus(tooMuch), true)
                        .orElseThrow()
                        .detail())
                .contains("31 seconds behind");
    }
}

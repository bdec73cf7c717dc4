package io.craton.hsm.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.access.Denial;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class DenialLimiterTest {
    private static final Instant NOW = Instant.EPOCH;
    private static final Denial REASON = Denial.OBJECT_NOT_GRANTED;

    private final DenialLimiter limiter = new DenialLimiter();

    private void flood(String application) {
        for (int i = 0; i < DenialLimiter.MAX_RECORDS; i++) {
            assertThat(limiter.admit(application, REASON, NOW)).hasValue(0);
        }
        assertThat(limiter.admit(application, REASON, NOW)).isEmpty();
    }

    @Test
    void reportsSuppressedDenialsWithTheNextRecord() {
        flood("web");

        assertThat(limiter.admit("web", REASON, NOW.plus(DenialLimiter.WINDOW).minusMillis(1)))
                .isEmpty();
        assertThat(limiter.admit("web", REASON, NOW.plus(DenialLimiter.WINDOW))).hasValue(2);
        assertThat(limiter.admit("web", REASON, NOW.plus(DenialLimiter.WINDOW))).hasValue(0);
    }

    @Test
    void recordsOtherApplicationsAndReasonsDuringAFlood() {
        flood("web");

        assertThat(limiter.admit("mail", REASON, NOW)).isPresent();
        assertThat(limiter.admit("web", Denial.SO_NOT_GRANTED, NOW)).isPresent();
    }

    @Test
    void forgetsTheOldestApplicationWhenItIsFull() {
        flood("oldest");
        flood("second");
        for (int i = 1; i < DenialLimiter.MAX_WINDOWS; i++) {
            limiter.admit("application " + i, REASON, NOW);
        }

        assertThat(limiter.admit("second", REASON, NOW)).isEmpty();
        assertThat(limiter.admit("oldest", REASON, NOW)).isPresent();
    }
}

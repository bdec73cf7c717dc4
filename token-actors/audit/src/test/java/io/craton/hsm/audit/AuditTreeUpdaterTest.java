package io.craton.hsm.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuditTreeUpdaterTest {
    @ParameterizedTest
    @CsvSource({"0, 1000", "50, 1000", "100, 2000", "10000, 3000"})
    void pausesLongerAfterASlowStepButNeverMoreThanThreeSeconds(long stepMillis, long pauseMillis) {
        assertThat(AuditTreeUpdater.pauseAfter(Duration.ofMillis(stepMillis))).hasMillis(pauseMillis);
    }
}

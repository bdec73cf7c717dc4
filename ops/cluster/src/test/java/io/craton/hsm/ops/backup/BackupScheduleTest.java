package io.craton.hsm.ops.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class BackupScheduleTest {
    private static final BackupSchedule DAILY = new BackupSchedule(86_400, 7_200, 24, 14);

    @Test
    void survivesEncoding() {
        assertThat(BackupSchedule.decode(DAILY.encode())).isEqualTo(DAILY);
    }

    @Test
    void periodsBeginAtTheOffset() {
        assertThat(DAILY.periodMillis(Instant.parse("2026-03-20T01:59:59Z").toEpochMilli()))
                .isEqualTo(Instant.parse("2026-03-19T02:00:00Z").toEpochMilli());
    }

    @Test
    void refusesValuesOutOfRange() {
        assertThatThrownBy(() -> new BackupSchedule(9, 0, 0, 0)).hasMessageContaining("interval");
        assertThatThrownBy(() -> new BackupSchedule(10, -1, 0, 0)).hasMessageContaining("offset");
        assertThatThrownBy(() -> new BackupSchedule(10, 0, 10_001, 0)).hasMessageContaining("to keep");
    }
}

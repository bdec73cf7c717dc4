package io.craton.hsm.ops.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class BackupScheduleTest {
    private static final BackupSchedule FILE = new BackupSchedule(false, 86_400, 7_200, 24, 14);

    @Test
    void theFileAppliesOnlyUntilTheClusterHasASchedule() {
        BackupSchedule turnedOff =
                BackupSchedule.decode(BackupSchedule.NONE.stored().encode());

        assertThat(BackupSchedule.decode(BackupSchedule.NONE.encode()).or(FILE)).isEqualTo(FILE);
        assertThat(turnedOff.or(FILE).isOn()).isFalse();
        assertThat(BackupSchedule.decode(FILE.stored().encode())).isEqualTo(FILE.stored());
    }

    @Test
    void periodsBeginAtTheOffset() {
        assertThat(FILE.periodMillis(Instant.parse("2026-03-20T01:59:59Z").toEpochMilli()))
                .isEqualTo(Instant.parse("2026-03-19T02:00:00Z").toEpochMilli());
    }

    @Test
    void refusesWhatTheFileRefuses() {
        assertThatThrownBy(() -> new BackupSchedule(true, 9, 0, 0, 0)).hasMessageContaining("interval");
        assertThatThrownBy(() -> new BackupSchedule(true, 10, -1, 0, 0)).hasMessageContaining("offset");
        assertThatThrownBy(() -> new BackupSchedule(true, 10, 0, 10_001, 0)).hasMessageContaining("to keep");
    }
}

package io.craton.hsm.ops.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class BackupRunsTest {
    private static final Duration INTERVAL = Duration.ofHours(1);
    private static final long HOUR = INTERVAL.toMillis();
    private static final long START = 1_000 * HOUR;
    private static final BackupRuns RUNNING = BackupRuns.NONE.started("n1", "key", START, START);

    private static boolean isDue(BackupRuns runs, String node, long now) {
        return runs.isDue(node, "key", now - now % HOUR, INTERVAL, now);
    }

    @Test
    void eachPeriodHasOneBackupWhicheverNodeLeads() {
        BackupRuns done = RUNNING.done(START + 1, "");

        assertThat(isDue(BackupRuns.NONE, "n1", START + 5)).isTrue();
        assertThat(isDue(done, "n1", START + HOUR - 1)).isFalse();
        assertThat(isDue(done, "n2", START + HOUR - 1)).isFalse();
        assertThat(isDue(done, "n2", START + HOUR)).isTrue();
    }

    @Test
    void anInterruptedAttemptIsRepeatedByItsNodeAtOnceAndByAnotherLater() {
        long takeOver = START + BackupRuns.TAKE_OVER.toMillis();

        assertThat(isDue(RUNNING, "n1", START + 1)).isTrue();
        assertThat(isDue(RUNNING, "n2", takeOver - 1)).isFalse();
        assertThat(isDue(RUNNING, "n2", takeOver)).isTrue();
    }

    @Test
    void onlyAnAttemptThatStoredItsBackupIsCompleted() {
        assertThat(BackupRuns.NONE.completed()).isEmpty();
        assertThat(RUNNING.completed()).isEmpty();
        assertThat(RUNNING.failed(START, "no space").completed()).isEmpty();
        assertThat(RUNNING.done(START, "").completed()).isPresent();
    }

    @Test
    void retriesWithAGrowingDelay() {
        BackupRuns runs = RUNNING;
        for (long seconds : new long[] {10, 20, 40, 80, 160, 320, 640, 900, 900}) {
            runs = runs.failed(START, "no space");
            assertThat(isDue(runs, "n2", START + seconds * 1_000 - 1)).isFalse();
            assertThat(isDue(runs, "n2", START + seconds * 1_000)).isTrue();
        }
        assertThat(runs.started("n2", "key", START, START).problem()).isEqualTo("no space");
        assertThat(runs.done(START, "").failures()).isZero();
    }

    @Test
    void aWrongClockNeitherRepeatsNorStopsBackups() {
        BackupRuns done = RUNNING.done(START + 1, "");

        assertThat(isDue(done, "n2", START - 1)).isFalse();
        assertThat(isDue(done, "n2", START - 365 * 24 * HOUR)).isTrue();
    }

    @Test
    void aNewClusterKeyGetsABackupAtOnce() {
        assertThat(RUNNING.done(START, "").isDue("n1", "next", START, INTERVAL, START + 1))
                .isTrue();
    }

    @Test
    void keepsItsPersistedForm() {
        BackupRuns runs = new BackupRuns(1, "k", "n1", BackupRuns.Phase.FAILED, 2, 3, "p");
        String persisted = "01000000000000000100016b00026e3100064641494c4544000000000000000200000003000170";

        assertThat(HexFormat.of().formatHex(runs.encode())).isEqualTo(persisted);
        assertThat(BackupRuns.decode(HexFormat.of().parseHex(persisted))).isEqualTo(runs);
    }

    @Test
    void aHealthyFollowerRepeatsTheFailedAttemptOfADamagedLeader() {
        BackupRuns failed = BackupRuns.NONE.started("n1", "", 0, 0).failed(1, "damaged");

        assertThat(BackupRuns.NONE.isOpenTo(false, false)).isFalse();
        assertThat(BackupRuns.NONE.isOpenTo(true, true)).isTrue();
        assertThat(failed.isOpenTo(true, true)).isFalse();
        assertThat(failed.isOpenTo(false, false)).isTrue();
    }
}

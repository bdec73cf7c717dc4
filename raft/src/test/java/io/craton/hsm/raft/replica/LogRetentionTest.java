package io.craton.hsm.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class LogRetentionTest {
    private static final long BYTES = 1 << 30;
    private static final long SILENT = LogRetention.SILENCE.toMillis();

    private static LogRetention of(long entries, long bytes, long nextIndex, long silentMillis) {
        return LogRetention.of(
                new LogRetention.Log(100, entries, bytes),
                LogRetention.MAX_ENTRIES,
                BYTES,
                List.of(new LogRetention.Follower(nextIndex, nextIndex - 1, silentMillis)));
    }

    @Test
    void keepsTheLogForAnAbsentFollowerWhileThatIsCheaperThanASnapshot() {
        assertThat(of(LogRetention.MAX_ENTRIES, BYTES, 101, SILENT)).isEqualTo(new LogRetention(101, false));
        assertThat(of(LogRetention.MAX_ENTRIES + 1, BYTES, 101, SILENT)).isEqualTo(LogRetention.NONE);
        assertThat(of(LogRetention.MAX_ENTRIES, BYTES + 1, 101, SILENT)).isEqualTo(LogRetention.NONE);
    }

    @Test
    void keepsTheSnapshotOnlyWhileItsReceiverAnswers() {
        assertThat(of(2 * LogRetention.MAX_ENTRIES, 2 * BYTES, 100, SILENT - 1).isSending())
                .isTrue();
        assertThat(of(2 * LogRetention.MAX_ENTRIES + 1, BYTES, 100, 0)).isEqualTo(LogRetention.NONE);
        assertThat(of(10, 2 * BYTES + 1, 100, 0)).isEqualTo(LogRetention.NONE);
        assertThat(of(10, 10, 100, SILENT)).isEqualTo(LogRetention.NONE);
    }

    @Test
    void keepsLessOnASmallHeapWithManyGroups() {
        long heap = 512L << 20;
        int groups = 17;
        long limit = LogRetention.maxEntries(heap, groups);
        var log = new LogRetention.Log(100, 2 * limit + 1, BYTES);
        var slow = List.of(new LogRetention.Follower(101, 100, 0));

        assertThat(groups * 2 * limit * LogRetention.ENTRY_HEAP_BYTES).isBetween(heap / 9, heap / 8);
        assertThat(LogRetention.of(log, limit, BYTES, slow)).isEqualTo(LogRetention.NONE);
        assertThat(LogRetention.maxEntries(3L << 30, 4)).isEqualTo(LogRetention.MAX_ENTRIES);
    }

    @Test
    void keepsWhatWasSentButNotConfirmed() {
        var log = new LogRetention.Log(100, 900, BYTES);
        var absent = List.of(new LogRetention.Follower(1000, 200, SILENT));
        var unknown = List.of(new LogRetention.Follower(1000, -1, SILENT));

        assertThat(LogRetention.of(log, 900, BYTES, absent)).isEqualTo(new LogRetention(201, false));
        assertThat(LogRetention.of(log, 900, BYTES, unknown)).isEqualTo(new LogRetention(101, false));
    }
}

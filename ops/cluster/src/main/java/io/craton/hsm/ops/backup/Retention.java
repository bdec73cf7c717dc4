package io.craton.hsm.ops.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Which backups are kept: the newest {@code count}, and all that are younger than {@code age}.
 *
 * @param count 0 if only the age matters
 * @param age zero if only the count matters
 */
public record Retention(int count, Duration age) {
    /** Whether nothing ever expires. */
    public boolean keepsAll() {
        return count == 0 && age.isZero();
    }

    /**
     * Also keeps everything from the periods that {@code count} stands for. Otherwise, whoever may create backups or
     * write to the store could get all earlier ones deleted by adding {@code count} files.
     */
    Retention scheduledEvery(Duration interval) {
        Duration periods = interval.multipliedBy(count - 1L);
        return periods.compareTo(age) > 0 ? new Retention(count, periods) : this;
    }

    /**
     * The backups that have expired. Counting starts at the newest intact backup, which never expires. Newer files are
     * kept but not counted, so that damaged or forged ones cannot displace others.
     *
     * @param intact the position of the newest intact backup in the list
     */
    List<BackupStore.Entry> expired(List<BackupStore.Entry> newestFirst, int intact, Instant now) {
        return keepsAll()
                ? List.of()
                : newestFirst.stream()
                        .skip((long) intact + Math.max(1, count))
                        .filter(entry -> age.isZero() || entry.name().created().isBefore(now.minus(age)))
                        .toList();
    }
}

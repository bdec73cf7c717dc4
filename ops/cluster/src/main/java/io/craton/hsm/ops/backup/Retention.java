package io.craton.hsm.ops.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Which backups are kept: the newest {@code count} intact ones, and all that are younger than {@code age}.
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

    /** How many intact backups are kept whatever their age. */
    int intactCount() {
        return Math.max(1, count);
    }

    /**
     * The backups that have expired.
     *
     * @param counted how many of the newest files it takes to have {@link #intactCount} intact backups
     */
    List<BackupStore.Entry> expired(List<BackupStore.Entry> newestFirst, int counted, Instant now) {
        return keepsAll()
                ? List.of()
                : newestFirst.stream()
                        .skip(counted)
                        .filter(entry -> age.isZero() || entry.name().created().isBefore(now.minus(age)))
                        .toList();
    }
}

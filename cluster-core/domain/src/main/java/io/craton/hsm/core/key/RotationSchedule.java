package io.craton.hsm.core.key;

import java.time.Duration;

/**
 * When a key is rotated without an operator.
 *
 * @param overlapMillis how long the previous version stays active
 * @param isStaged whether every successor waits for an operator, even if the key has no certificate
 * @param dueMillis the cluster time of the next rotation
 */
public record RotationSchedule(long everyMillis, long overlapMillis, boolean isStaged, long dueMillis) {
    /** Ten years, for the interval and the overlap. */
    public static final long MAX_MILLIS = Duration.ofDays(3_660).toMillis();

    /** The overlap for protocols whose clients expect a previous version to stay active until they end that. */
    public static final Duration LONGEST_OVERLAP = Duration.ofMillis(MAX_MILLIS);

    /** For operators and applications. A key has a limited number of versions, which shorter intervals would use up. */
    public static final Duration MIN_INTERVAL = Duration.ofHours(1);

    /** The interval starts again, so a key that was overdue for long is rotated only once. */
    public RotationSchedule restartedAt(long nowMillis) {
        return new RotationSchedule(everyMillis, overlapMillis, isStaged, nowMillis + everyMillis);
    }
}

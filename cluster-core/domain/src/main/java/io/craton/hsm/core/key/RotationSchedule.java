package io.craton.hsm.core.key;

import io.craton.hsm.core.usage.KeyUser;
import java.time.Duration;
import java.util.Optional;

/**
 * When a key is rotated without an operator.
 *
 * @param overlapMillis how long the previous version stays active
 * @param isOverlapChosen see {@link Overlap}
 * @param isStaged whether every successor waits for an operator, even if the key has no certificate
 * @param dueMillis the cluster time of the next rotation
 * @param author empty if the token does not know who has set it
 */
public record RotationSchedule(
        long everyMillis,
        long overlapMillis,
        boolean isOverlapChosen,
        boolean isStaged,
        long dueMillis,
        Optional<KeyUser> author) {
    /** Ten years, for the interval and the overlap. */
    public static final long MAX_MILLIS = Duration.ofDays(3_660).toMillis();

    /** The overlap for protocols whose clients expect a previous version to stay active until they end that. */
    public static final Duration LONGEST_OVERLAP = Duration.ofMillis(MAX_MILLIS);

    /** For operators and applications. A key has a limited number of versions, which shorter intervals would use up. */
    public static final Duration MIN_INTERVAL = Duration.ofHours(1);

    /** The interval starts again, so a key that was overdue for long is rotated only once. */
    public RotationSchedule restartedAt(long nowMillis) {
        return new RotationSchedule(
                everyMillis, overlapMillis, isOverlapChosen, isStaged, nowMillis + everyMillis, author);
    }
}

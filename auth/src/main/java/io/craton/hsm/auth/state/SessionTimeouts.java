package io.craton.hsm.auth.state;

import java.time.Duration;

/**
 * The timeouts of a session. A session keeps the timeouts with which it was opened.
 *
 * @param idleMillis idle timeout: 2 minutes to 12 hours, with a granularity of one minute
 * @param absoluteMillis maximum lifetime: from {@code idleMillis} to 24 hours
 */
public record SessionTimeouts(long idleMillis, long absoluteMillis) {
    static final long MIN_IDLE_MILLIS = Duration.ofMinutes(2).toMillis();
    static final long MAX_IDLE_MILLIS = Duration.ofHours(12).toMillis();
    static final long MAX_ABSOLUTE_MILLIS = Duration.ofHours(24).toMillis();

    public static final SessionTimeouts DEFAULT = new SessionTimeouts(
            Duration.ofMinutes(15).toMillis(), Duration.ofHours(8).toMillis());

    public SessionTimeouts {
        if (!isValid(idleMillis, absoluteMillis)) {
            throw new IllegalArgumentException("sessions: expected an idle time of 2 minutes to 12 hours, and an"
                    + " absolute time between the idle time and 24 hours");
        }
    }

    static boolean isValid(long idleMillis, long absoluteMillis) {
        return idleMillis >= MIN_IDLE_MILLIS
                && idleMillis <= MAX_IDLE_MILLIS
                && absoluteMillis >= idleMillis
                && absoluteMillis <= MAX_ABSOLUTE_MILLIS;
    }
}

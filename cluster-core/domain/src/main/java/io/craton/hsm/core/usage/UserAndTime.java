package io.craton.hsm.core.usage;

import java.util.concurrent.TimeUnit;

/**
 * Who did something with a key, and when.
 *
 * @param atMillis since the epoch, on the clock of the node that served the request
 */
public record UserAndTime(KeyUser user, long atMillis) {
    public UserAndTime {
        atMillis = Math.clamp(atMillis, 0, UsageLimits.MAX_MILLIS);
    }

    /** The day in UTC, counted from the epoch. */
    public int day() {
        return (int) TimeUnit.MILLISECONDS.toDays(atMillis);
    }

    UserAndTime orLater(UserAndTime other) {
        return other.atMillis >= atMillis ? other : this;
    }
}

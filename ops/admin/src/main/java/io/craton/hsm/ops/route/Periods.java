package io.craton.hsm.ops.route;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.api.PeriodText;
import java.time.Duration;
import java.time.Instant;

/** Periods and times in requests and responses. */
public final class Periods {
    private Periods() {}

    /** @throws Refusal if the text is malformed or out of range */
    public static Duration parse(String what, String text, Duration min, Duration max) {
        long millis = PeriodText.parse(text).map(Duration::toMillis).orElse(-1L);
        if (millis < min.toMillis() || millis > max.toMillis()) {
            throw Refusal.malformed("The " + what + " must be a number with the unit d, h, m or s, from "
                    + PeriodText.of(min.toMillis()) + " to " + PeriodText.of(max.toMillis()) + ".");
        }
        return Duration.ofMillis(millis);
    }

    /** A time in ISO 8601, to the second. */
    public static String time(long millis) {
        return instant(millis).toString();
    }

    /** The time, to the second. */
    public static Instant instant(long millis) {
        return Instant.ofEpochSecond(Math.floorDiv(millis, 1_000L));
    }
}

package io.craton.hsm.ops.route;

import io.craton.hsm.core.fault.Refusal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Periods as operators write them: a number and a unit, such as {@code 90d}. */
public final class Periods {
    private static final List<TimeUnit> UNITS =
            List.of(TimeUnit.DAYS, TimeUnit.HOURS, TimeUnit.MINUTES, TimeUnit.SECONDS);
    private static final String LETTERS = "dhms";

    private Periods() {}

    /** @throws Refusal if the text is malformed or out of range */
    public static Duration parse(String what, String text, Duration min, Duration max) {
        long millis = text.matches("\\d{1,9}[dhms]")
                ? UNITS.get(LETTERS.indexOf(text.charAt(text.length() - 1)))
                        .toMillis(Long.parseLong(text.substring(0, text.length() - 1)))
                : text.equals("0") ? 0 : -1;
        if (millis < min.toMillis() || millis > max.toMillis()) {
            throw Refusal.malformed("The " + what + " must be a number with the unit d, h, m or s, from "
                    + text(min.toMillis()) + " to " + text(max.toMillis()) + ".");
        }
        return Duration.ofMillis(millis);
    }

    /** In the largest unit that divides it. */
    public static String text(long millis) {
        TimeUnit unit = UNITS.stream()
                .filter(it -> millis > 0 && millis % it.toMillis(1) == 0)
                .findFirst()
                .orElse(TimeUnit.SECONDS);
        return millis / unit.toMillis(1) + String.valueOf(LETTERS.charAt(UNITS.indexOf(unit)));
    }

    /** A time in ISO 8601, to the second. */
    public static String time(long millis) {
        return Instant.ofEpochSecond(millis / 1_000).toString();
    }
}

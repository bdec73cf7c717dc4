package io.craton.hsm.ops.api;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Periods as operators write them: a number with the unit d, h, m or s, such as {@code 90d}, or {@code 0}. */
public final class PeriodText {
    private static final List<TimeUnit> UNITS =
            List.of(TimeUnit.DAYS, TimeUnit.HOURS, TimeUnit.MINUTES, TimeUnit.SECONDS);
    private static final String LETTERS = "dhms";

    private PeriodText() {}

    /** Empty if the text is malformed. */
    public static Optional<Duration> parse(String text) {
        if (!text.matches("\\d{1,9}[dhms]")) {
            return text.equals("0") ? Optional.of(Duration.ZERO) : Optional.empty();
        }
        int last = text.length() - 1;
        TimeUnit unit = UNITS.get(LETTERS.indexOf(text.charAt(last)));
        return Optional.of(Duration.of(Long.parseLong(text.substring(0, last)), unit.toChronoUnit()));
    }

    /** In the largest unit that divides it. */
    public static String of(long millis) {
        TimeUnit unit = UNITS.stream()
                .filter(it -> millis > 0 && millis % it.toMillis(1) == 0)
                .findFirst()
                .orElse(TimeUnit.SECONDS);
        return millis / unit.toMillis(1) + String.valueOf(LETTERS.charAt(UNITS.indexOf(unit)));
    }
}

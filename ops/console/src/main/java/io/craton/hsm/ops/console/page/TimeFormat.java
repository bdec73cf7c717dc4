package io.craton.hsm.ops.console.page;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Formats and parses times in the operator's time zone. */
public record TimeFormat(ZoneId zone) {
    public static final TimeFormat UTC = new TimeFormat(ZoneId.of("UTC"));

    private static final Pattern INSTANT = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z");

    /** Uses UTC if the zone is unknown. */
    public static TimeFormat in(String zone) {
        try {
            return new TimeFormat(ZoneId.of(zone));
        } catch (DateTimeException e) {
            return UTC;
        }
    }

    public String date(Instant instant) {
        return format(instant, "uuuu-MM-dd");
    }

    public String minute(Instant instant) {
        return format(instant, "uuuu-MM-dd HH:mm");
    }

    public String second(Instant instant) {
        return format(instant, "uuuu-MM-dd HH:mm:ss");
    }

    /** To the second, with the name of the zone. */
    public String full(Instant instant) {
        return second(instant) + " " + zone.getId();
    }

    /** Replaces the instants in a sentence of the API. */
    public String within(String sentence) {
        return INSTANT.matcher(sentence).replaceAll(found -> {
            try {
                return second(Instant.parse(found.group()));
            } catch (DateTimeException e) {
                return found.group();
            }
        });
    }

    /** The value of a {@code datetime-local} field. */
    public String field(Instant instant) {
        return format(instant, "uuuu-MM-dd'T'HH:mm");
    }

    String format(Instant instant, String pattern) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).format(instant.atZone(zone));
    }

    /** Parses the value of a {@code datetime-local} or {@code date} field. Returns empty if it is malformed. */
    public Optional<Instant> parse(String field) {
        try {
            LocalDateTime local = field.contains("T")
                    ? LocalDateTime.parse(field)
                    : LocalDate.parse(field).atStartOfDay();
            return Optional.of(local.atZone(zone).toInstant());
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }
}

package io.craton.hsm.core.lifecycle;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.rules.KeyRule;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.format.DateTimeFormatter;
import java.util.Optional;

/**
 * The active period of a key. CKA_START_DATE and CKA_END_DATE are days in UTC, and both belong to it.
 * CKA_VENDOR_START_TIME and CKA_VENDOR_END_TIME narrow it further, and also apply to data and certificates.
 */
public final class KeyDates {
    /** The start time of a key that waits for its activation, and the end time of one without an end. */
    public static final long NEVER = Long.MAX_VALUE;

    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

    private KeyDates() {}

    /**
     * Applications may shorten the active period of a key. They can extend only its times, and only on the original token
     * object, where that takes the right to manage its lifecycle.
     */
    public static Optional<KeyRule> checkChange(Attributes before, Attributes after) {
        // A copy has no unique ID yet.
        boolean isOriginal = after.flag(AttributeType.TOKEN)
                && after.has(AttributeType.UNIQUE_ID)
                && !after.has(AttributeType.VENDOR_COPY_OF);
        boolean isExtended = firstDayMillis(after) < firstDayMillis(before)
                || afterLastDayMillis(after) > afterLastDayMillis(before)
                || (!isOriginal && (startMillis(after) < startMillis(before) || endMillis(after) > endMillis(before)));
        return isExtended ? Optional.of(KeyRule.KEY_DATES_EXTENDED) : Optional.empty();
    }

    static long startMillis(Attributes key) {
        return Math.max(
                firstDayMillis(key), key.number(AttributeType.VENDOR_START_TIME).orElse(Long.MIN_VALUE));
    }

    /** The first millisecond after the active period. */
    static long endMillis(Attributes key) {
        return Math.min(
                afterLastDayMillis(key),
                key.number(AttributeType.VENDOR_END_TIME).orElse(NEVER));
    }

    /** The attributes of a key that was activated early. It gets no start time, which a slower clock would still await. */
    static Attributes startedAt(Attributes key, long millis) {
        Attributes.Builder started = key.toBuilder().remove(AttributeType.VENDOR_START_TIME);
        return (millis < firstDayMillis(key) ? started.put(AttributeType.START_DATE, dateOf(millis)) : started).build();
    }

    private static long firstDayMillis(Attributes key) {
        return millis(key, AttributeType.START_DATE).orElse(Long.MIN_VALUE);
    }

    private static long afterLastDayMillis(Attributes key) {
        return millis(key, AttributeType.END_DATE).map(day -> day + DAY_MILLIS).orElse(Long.MAX_VALUE);
    }

    /** A CK_DATE may name a day that its month does not have, which means the last day of the month. */
    public static Optional<LocalDate> date(Attributes object, AttributeType type) {
        return object.bytes(type).filter(date -> !date.isEmpty()).map(date -> {
            int digits = Integer.parseInt(new String(date.toByteArray(), StandardCharsets.US_ASCII));
            YearMonth month = YearMonth.of(digits / 10_000, digits / 100 % 100);
            return month.atDay(Math.min(digits % 100, month.lengthOfMonth()));
        });
    }

    /** The dates of certificates are only information. */
    private static Optional<Long> millis(Attributes key, AttributeType type) {
        return date(key, type)
                .filter(_ -> key.objectClass().filter(ObjectClass::isKey).isPresent())
                .map(date -> date.toEpochDay() * DAY_MILLIS);
    }

    static Octets dateOf(long millis) {
        return encode(LocalDate.ofEpochDay(millis / DAY_MILLIS));
    }

    /** A CK_DATE has four digits for the year, so later dates become the last day of 9999. */
    public static Octets encode(LocalDate date) {
        LocalDate limited = date.getYear() > 9_999 ? LocalDate.of(9_999, 12, 31) : date;
        return Octets.wrap(limited.format(DateTimeFormatter.BASIC_ISO_DATE).getBytes(StandardCharsets.US_ASCII));
    }
}

package io.craton.hsm.ops.cli.command;

import io.craton.hsm.ops.api.PeriodText;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select a period. Dates and months are in UTC, like the times in the audit log. */
public final class PeriodOptions {

    /** A null bound is open. */
    public record Period(@Nullable Instant since, @Nullable Instant until) {}

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Start time: an age (30d, 12h, 15m), a date in UTC (2026-12-18) or 2026-12-18T19:00:00Z.")
    private @Nullable String since;

    @Option(names = "--until", paramLabel = "TIME", description = "End time, exclusive.")
    private @Nullable String until;

    @Option(names = "--month", paramLabel = "MONTH", description = "A month in UTC, such as 2026-11 or 'last'.")
    private @Nullable String month;

    public Period period(Instant now) throws CliException {
        if (month == null) {
            return new Period(time(since, now), time(until, now));
        }
        if (since != null || until != null) {
            throw new CliException(ExitCode.USAGE, "specify either --month, or --since and --until");
        }
        try {
            YearMonth wanted = month.equals("last")
                    ? YearMonth.from(now.atOffset(ZoneOffset.UTC)).minusMonths(1)
                    : YearMonth.parse(month);
            return new Period(start(wanted.atDay(1)), start(wanted.plusMonths(1).atDay(1)));
        } catch (DateTimeException e) {
            throw new CliException(ExitCode.USAGE, "invalid month; use the format 2026-11, or 'last'");
        }
    }

    private static Instant start(LocalDate day) {
        return day.atStartOfDay(ZoneOffset.UTC).toInstant();
    }

    private static @Nullable Instant time(@Nullable String text, Instant now) throws CliException {
        if (text == null) {
            return null;
        }
        Optional<Duration> ago = PeriodText.parse(text);
        if (ago.isPresent()) {
            return now.minus(ago.get());
        }
        try {
            return text.contains("T") ? OffsetDateTime.parse(text).toInstant() : start(LocalDate.parse(text));
        } catch (DateTimeException e) {
            throw new CliException(
                    ExitCode.USAGE, "invalid time; use the format 2026-12-18T19:00:00Z, 2026-12-18, 30d, 12h or 15m");
        }
    }
}

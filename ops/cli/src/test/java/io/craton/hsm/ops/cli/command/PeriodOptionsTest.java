package io.craton.hsm.ops.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class PeriodOptionsTest {
    private static PeriodOptions.Period period(String arguments) throws CliException {
        return CommandLine.populateCommand(new PeriodOptions(), arguments.split(" "))
                .period(Instant.parse("2027-01-15T12:00:00Z"));
    }

    @ParameterizedTest
    @CsvSource({
        "--month last, 2026-12-01T00:00:00Z, 2027-01-01T00:00:00Z",
        "--month 2026-02, 2026-02-01T00:00:00Z, 2026-03-01T00:00:00Z",
        "--since 30d --until 15m, 2026-12-16T12:00:00Z, 2027-01-15T11:45:00Z",
        "--since 2026-12-18, 2026-12-18T00:00:00Z,",
        "--until 2026-12-18T19:00:00+01:00, , 2026-12-18T18:00:00Z"
    })
    void readsMonthsDatesTimesAndDurations(String arguments, @Nullable Instant since, @Nullable Instant until)
            throws CliException {
        assertThat(period(arguments)).isEqualTo(new PeriodOptions.Period(since, until));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--month 13", "--month last --since 1d", "--since yesterday", "--until 3w"})
    void rejectsAnythingElse(String arguments) {
        assertThatExceptionOfType(CliException.class)
                .isThrownBy(() -> period(arguments))
                .matches(e -> e.exitCode() == ExitCode.USAGE);
    }
}

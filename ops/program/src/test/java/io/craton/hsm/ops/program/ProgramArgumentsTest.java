package io.craton.hsm.ops.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class ProgramArgumentsTest {
    @Test
    void refusesAnArgumentThatTheLocaleCouldNotDecode() {
        StringWriter errors = new StringWriter();
        Runnable nothing = () -> {};
        CommandLine program = new CommandLine(CommandSpec.wrapWithoutInspection(nothing))
                .setUnmatchedArgumentsAllowed(true)
                .setErr(new PrintWriter(errors));

        assertThat(ProgramArguments.execute(program, "O=Bäckerei")).isEqualTo(ExitCode.OK);
        assertThat(ProgramArguments.execute(program, "O=B\uFFFD\uFFFDckerei")).isEqualTo(ExitCode.USAGE);
        assertThat(errors.toString()).contains("LC_ALL=C.UTF-8");
    }
}

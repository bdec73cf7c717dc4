package io.craton.hsm.ops.program;

import io.craton.hsm.core.UnknownArguments;
import java.util.Arrays;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** How all programs treat their arguments. */
public final class ProgramArguments {
    /** The JVM puts this in place of bytes that the locale cannot decode: in the C locale, all that are not ASCII. */
    private static final int REPLACEMENT = 0xfffd;

    private ProgramArguments() {}

    /**
     * Keeps secrets out of the errors of a program that has all its commands and handlers. An argument that begins with
     * {@code @} is taken literally, where picocli would put the content of that file in its place.
     */
    public static CommandLine guarded(CommandLine program) {
        IParameterExceptionHandler handler = program.getParameterExceptionHandler();
        return program.setExpandAtFiles(false)
                .setParameterExceptionHandler(
                        (failure, arguments) -> handler.handleParseException(masked(failure), arguments));
    }

    private static ParameterException masked(ParameterException failure) {
        CommandLine command = failure.getCommandLine();
        return failure instanceof UnmatchedArgumentException unmatched
                        && !unmatched.getUnmatched().isEmpty()
                ? new UnmatchedArgumentException(
                        command,
                        UnknownArguments.masked(
                                unmatched.getUnmatched(),
                                !command.getSubcommands().isEmpty()))
                : failure;
    }

    /** Runs a command, and returns the exit code. A damaged name must not be stored or signed. */
    public static int execute(CommandLine program, String... arguments) {
        if (Arrays.stream(arguments).allMatch(argument -> argument.indexOf(REPLACEMENT) < 0)) {
            return program.execute(arguments);
        }
        program.getErr()
                .println(program.getCommandName() + ": an argument is not valid text in this locale ("
                        + System.getProperty("native.encoding") + "); use UTF-8, and set LC_ALL=C.UTF-8");
        program.getErr().flush();
        return ExitCode.USAGE;
    }
}

package io.craton.hsm.ops.program;

import java.util.Arrays;
import picocli.CommandLine;

/** Runs a command, unless its arguments were damaged before the program received them. */
public final class ProgramArguments {
    /** The JVM puts this in place of bytes that the locale cannot decode: in the C locale, all that are not ASCII. */
    private static final int REPLACEMENT = 0xfffd;

    private ProgramArguments() {}

    /** Returns the exit code. A damaged name must not be stored or signed. */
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

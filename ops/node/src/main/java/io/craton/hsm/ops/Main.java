package io.craton.hsm.ops;

import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.ProgramArguments;
import io.craton.hsm.ops.program.ProgramVersion;
import java.io.IOException;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Entry point of the node program. */
@Command(
        name = "craton-hsm",
        mixinStandardHelpOptions = true,
        versionProvider = ProgramVersion.class,
        description = "Craton HSM, a clustered software HSM.",
        subcommands = {NodeCommand.class, StatusCommand.class, RecoverCommand.class, RestoreCommand.class})
public final class Main {
    private Main() {}

    public static void main(String[] arguments) {
        ProcessEnvironment.prepare();
        System.exit(execute(arguments));
    }

    /** Runs one command and returns its exit code. */
    static int execute(String... arguments) {
        CommandLine program = new CommandLine(new Main()).setExecutionExceptionHandler((failure, command, parsed) -> {
            // Our I/O errors have self-contained messages; for other exceptions, print the type too.
            command.getErr().println("craton: " + (failure instanceof IOException ? failure.getMessage() : failure));
            return ExitCode.FAILED;
        });
        return ProgramArguments.execute(ProgramArguments.guarded(program), arguments);
    }
}

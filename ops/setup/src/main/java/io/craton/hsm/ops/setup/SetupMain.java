package io.craton.hsm.ops.setup;

import io.craton.hsm.ops.program.ProgramVersion;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Entry point of the setup program. */
@Command(
        name = "craton-hsm",
        mixinStandardHelpOptions = true,
        versionProvider = ProgramVersion.class,
        description = "Creates and extends a Craton HSM cluster.")
public final class SetupMain {
    private SetupMain() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new SetupMain()).execute(arguments));
    }
}

package io.craton.hsm.ops.cert;

import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.ProgramArguments;
import io.craton.hsm.ops.program.ProgramVersion;
import picocli.AutoComplete.GenerateCompletion;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Entry point of {@code craton-cert}, which produces readiness evidence. */
@Command(
        name = "craton-cert",
        mixinStandardHelpOptions = true,
        versionProvider = ProgramVersion.class,
        scope = CommandLine.ScopeType.INHERIT,
        description = "Test, sign and describe the cryptographic module, and produce readiness evidence for a testing"
                + " laboratory. Readiness evidence is not a certificate.",
        subcommands = {
            AcvpCommands.class,
            Harness.class,
            StateMachine.class,
            PolicyCommand.class,
            EvidenceCommand.class,
            PackageCommand.class,
            EntropyCommand.class,
            SignCommand.class,
            VerifyCommand.class,
            ReproduceCommand.class
        },
        footerHeading = "%n",
        footer = {"Exit codes: 0 success; 1 failure; 2 usage error; 6 vectors not ready yet; 7 vectors expired."})
public final class CertCli {
    private CertCli() {}

    public static void main(String[] arguments) {
        System.exit(execute(arguments));
    }

    static int execute(String... arguments) {
        return ProgramArguments.execute(program(), arguments);
    }

    public static CommandLine program() {
        return ProgramArguments.guarded(
                        new CommandLine(new CertCli()).addSubcommand("completion", new GenerateCompletion()))
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExecutionExceptionHandler((failure, command, _) -> {
                    // Our own errors have self-contained messages; for other exceptions, print the type too.
                    command.getErr()
                            .println("craton-cert: "
                                    + (failure instanceof CertException ? failure.getMessage() : failure));
                    command.getErr().flush();
                    return ExitCode.FAILED;
                });
    }
}

package io.craton.hsm.ops.dev;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.ProcessEnvironment;
import io.craton.hsm.ops.config.ConfigurationException;
import io.craton.hsm.ops.node.NodeStartException;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.ProgramArguments;
import io.craton.hsm.ops.program.ProgramVersion;
import io.craton.hsm.ops.setup.files.SetupException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Entry point of {@code craton-hsm dev}. */
@Command(
        name = "craton-hsm dev",
        mixinStandardHelpOptions = true,
        versionProvider = ProgramVersion.class,
        sortOptions = false,
        abbreviateSynopsis = true,
        usageHelpWidth = 100,
        description = {
            "Run a development server, to test applications against Craton HSM.",
            "Its credentials are publicly known, so never use it for real keys. When it is ready, it"
                    + " prints the settings for PKCS#11, Vault, AWS, Azure and KMIP clients.",
            ""
        },
        footer = {
            "",
            "Each option has an environment variable, such as CRATON_DEV_API_TOKEN for --api-token.",
            "",
            "Examples:",
            "  craton-hsm dev --plain-http               # replaces vault server -dev",
            "  craton-hsm dev --plain-http --port 4566   # replaces LocalStack's KMS"
        })
public final class DevMain implements Callable<Integer> {
    /** Longer than a start and a stop together, on any machine that is not stuck. */
    private static final Duration EXIT_TIMEOUT = Duration.ofMinutes(1);

    @Mixin
    private DevOptions options = new DevOptions();

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    private DevMain() {}

    public static void main(String[] arguments) {
        ProcessEnvironment.prepare();
        System.exit(ProgramArguments.execute(commandLine(System.getenv()), arguments));
    }

    static CommandLine commandLine(Map<String, String> environment) {
        CommandLine line = new CommandLine(new DevMain())
                .setDefaultValueProvider(argument -> argument instanceof OptionSpec option
                        ? Optional.ofNullable(environment.get(DevOptions.variable(option.longestName())))
                                .filter(value -> !value.isEmpty() && !option.usageHelp() && !option.versionHelp())
                                .map(value -> option.type() == boolean.class && value.matches("[01]")
                                        ? String.valueOf(value.equals("1"))
                                        : value)
                                .orElse(null)
                        : null)
                .setParameterExceptionHandler((failure, _) -> report(failure, failure.getCommandLine()))
                .setExecutionExceptionHandler((failure, command, _) -> report(failure, command));
        return ProgramArguments.guarded(line);
    }

    @Override
    public Integer call() throws Exception {
        try {
            options.check();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage());
        }
        ProcessEnvironment.requireExecutable(Path.of(System.getProperty("java.io.tmpdir", "/tmp")));
        DevServer server = new DevServer(
                options, spec.commandLine().getOut(), spec.commandLine().getErr());
        configureLog();
        CompletableFuture<Boolean> stop = new CompletableFuture<>();
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        Runtime.getRuntime()
                .addShutdownHook(Thread.ofPlatform().name("craton-stop").unstarted(() -> {
                    stop.complete(true);
                    ended.completeOnTimeout(false, EXIT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                            .join();
                }));
        try {
            server.run(stop);
            return ExitCode.OK;
        } finally {
            ended.complete(true);
        }
    }

    private void configureLog() {
        // The log is written to standard output, which belongs to the settings for clients here.
        System.setOut(System.err);
        if (!options.verbose) {
            ((Logger) LoggerFactory.getLogger("io.craton")).setLevel(Level.WARN);
            // It warns that a source tree has no integrity files.
            ((Logger) LoggerFactory.getLogger("io.craton.hsm.crypto")).setLevel(Level.ERROR);
        }
    }

    private static int report(Exception failure, CommandLine command) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        String message = switch (cause) {
            case ParameterException _ -> cause.getMessage() + " (see --help)";
            case ConfigurationException invalid -> String.join("\n", invalid.problems());
            case SetupException _, NodeStartException _, CliException _, Refusal _ -> cause.getMessage();
            default -> String.valueOf(cause);
        };
        command.getErr().println("craton-hsm dev: " + message);
        command.getErr().flush();
        return cause instanceof ParameterException ? ExitCode.USAGE : ExitCode.FAILED;
    }
}

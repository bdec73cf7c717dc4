package io.craton.hsm.ops.setup;

import com.typesafe.config.ConfigException;
import io.craton.hsm.core.tls.TlsFilesException;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.ProgramArguments;
import io.craton.hsm.ops.program.ProgramVersion;
import io.craton.hsm.ops.program.UnknownCommand;
import io.craton.hsm.ops.setup.commands.CaCommands;
import io.craton.hsm.ops.setup.commands.CertificateCommands;
import io.craton.hsm.ops.setup.commands.HomeCommand;
import io.craton.hsm.ops.setup.commands.InitCommand;
import io.craton.hsm.ops.setup.commands.InstallCommand;
import io.craton.hsm.ops.setup.commands.OperatorCertificateCommand;
import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.guided.JoinCommand;
import io.craton.hsm.ops.setup.guided.JoinTokenCommands;
import io.craton.hsm.ops.setup.guided.SetupCommand;
import io.craton.hsm.ops.setup.kubernetes.PodCommand;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;

/** Entry point of the setup program. The system property {@code craton.command} is its name in messages. */
@Command(
        name = "craton-hsm",
        mixinStandardHelpOptions = true,
        versionProvider = ProgramVersion.class,
        scope = ScopeType.INHERIT,
        description = "Set up, run and repair the nodes of a Craton HSM cluster.")
public final class SetupMain {
    /** The commands that the script craton-hsm does not pass to this program. */
    private static final List<String> LAUNCHER_COMMANDS =
            List.of("status", "node", "dev", "demo", "recover", "restore", "train");

    private SetupMain() {}

    /** The commands by name, in the order shown in the help. */
    private static Map<String, Class<?>> commands() {
        Map<String, Class<?>> commands = new LinkedHashMap<>();
        commands.put("setup", SetupCommand.class);
        commands.put("join", JoinCommand.class);
        commands.put("join-token", JoinTokenCommands.class);
        commands.put("init", InitCommand.class);
        commands.put("install", InstallCommand.class);
        commands.put("operator-certificate", OperatorCertificateCommand.class);
        commands.put("certificate", CertificateCommands.class);
        commands.put("ca", CaCommands.class);
        commands.put("pod", PodCommand.class);
        commands.put("home", HomeCommand.class);
        return commands;
    }

    public static void main(String[] arguments) {
        System.exit(ProgramArguments.execute(commandLine(arguments), arguments));
    }

    /** Builds only the command that {@code arguments} name, or all if they name none, because building takes time. */
    public static CommandLine commandLine(String... arguments) {
        CommandLine line = new CommandLine(new SetupMain());
        line.setCommandName(System.getProperty("craton.command", line.getCommandName()));
        Map<String, Class<?>> commands = commands();
        Class<?> named = arguments.length == 0 ? null : commands.get(arguments[0]);
        commands.values().stream()
                .filter(type -> named == null || type == named)
                .forEach(line::addSubcommand);
        line.setCaseInsensitiveEnumValuesAllowed(true)
                .setParameterExceptionHandler((failure, _) -> report(failure, failure.getCommandLine()))
                .setExecutionExceptionHandler((failure, command, _) -> report(failure, command));
        return ProgramArguments.guarded(line);
    }

    private static int report(Exception failure, CommandLine command) {
        String message = switch (failure) {
            case ParameterException invalid ->
                UnknownCommand.message(invalid, LAUNCHER_COMMANDS).orElse(String.valueOf(failure.getMessage()))
                        + " (see " + command.getCommandSpec().qualifiedName() + " --help)";
            case SetupException _, TlsFilesException _, ConfigException _, CliException _ ->
                String.valueOf(failure.getMessage());
            default -> failure.toString();
        };
        String program = command.getCommandSpec().root().name();
        command.getErr().println(program.substring(program.lastIndexOf('/') + 1) + ": " + message);
        command.getErr().flush();
        return switch (failure) {
            case ParameterException _ -> ExitCode.USAGE;
            case CliException refused -> refused.exitCode();
            default -> ExitCode.FAILED;
        };
    }
}

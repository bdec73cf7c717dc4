package io.craton.hsm.ops.cli;

import io.craton.hsm.ops.cli.application.ApplicationCommands;
import io.craton.hsm.ops.cli.application.SessionCommands;
import io.craton.hsm.ops.cli.apply.ApplyCommand;
import io.craton.hsm.ops.cli.audit.AuditCommands;
import io.craton.hsm.ops.cli.client.ConnectionSettings;
import io.craton.hsm.ops.cli.client.ConnectionSettings.Key;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.client.Profile;
import io.craton.hsm.ops.cli.client.Profiles;
import io.craton.hsm.ops.cli.cluster.AlertsCommand;
import io.craton.hsm.ops.cli.cluster.BackupCommands;
import io.craton.hsm.ops.cli.cluster.CeremonyCommands;
import io.craton.hsm.ops.cli.cluster.ClusterCommands;
import io.craton.hsm.ops.cli.cluster.FipsCommands;
import io.craton.hsm.ops.cli.cluster.LogCommands;
import io.craton.hsm.ops.cli.cluster.MechanismCommands;
import io.craton.hsm.ops.cli.cluster.NodeCommands;
import io.craton.hsm.ops.cli.cluster.OverviewCommand;
import io.craton.hsm.ops.cli.cluster.SupportBundleCommand;
import io.craton.hsm.ops.cli.cluster.UnsealCommand;
import io.craton.hsm.ops.cli.command.GlobalOptions;
import io.craton.hsm.ops.cli.command.OutputFormat;
import io.craton.hsm.ops.cli.key.AccessCommands;
import io.craton.hsm.ops.cli.key.AttestCommands;
import io.craton.hsm.ops.cli.key.KeyCommands;
import io.craton.hsm.ops.cli.key.SecretCommands;
import io.craton.hsm.ops.cli.key.TransferCommands;
import io.craton.hsm.ops.cli.operator.ApprovalCommands;
import io.craton.hsm.ops.cli.operator.LoginCommand;
import io.craton.hsm.ops.cli.operator.LogoutCommand;
import io.craton.hsm.ops.cli.operator.OperatorCommands;
import io.craton.hsm.ops.cli.operator.ProfileCommands;
import io.craton.hsm.ops.cli.token.DeviceCommands;
import io.craton.hsm.ops.cli.token.PinCommands;
import io.craton.hsm.ops.cli.token.TokenCommands;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.ProgramArguments;
import io.craton.hsm.ops.program.ProgramVersion;
import io.craton.hsm.ops.program.UnknownCommand;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.AutoComplete.GenerateCompletion;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.UnmatchedArgumentException;

/** Entry point of {@code craton-admin}, the operators' command line. */
@Command(
        name = "craton-admin",
        mixinStandardHelpOptions = true,
        versionProvider = ProgramVersion.class,
        scope = ScopeType.INHERIT,
        description = {
            "Manage a Craton HSM cluster: its nodes, tokens, keys, applications and operators.",
            "Start with 'craton-admin login'. Options that read a PIN or password from FILE also accept -"
                    + " for standard input, and fd:N for a file descriptor."
        },
        footerHeading = "%n",
        footer = {
            "Exit codes: 0 success; 1 failed; 2 usage error; 3 denied; 4 no quorum or no node reachable; 5 approval"
                    + " pending; 8 warning alert; 9 critical alert; 10 policy finding; 11 migration incomplete; 12"
                    + " difference found."
        })
public final class AdminCli implements GlobalOptions {
    private static final String PROFILE_VARIABLE = "CRATON_ADMIN_PROFILE";

    @Option(
            names = "--profile",
            scope = ScopeType.INHERIT,
            paramLabel = "NAME",
            description = "Saved connection to use (default: " + PROFILE_VARIABLE + ", or the current profile).")
    private @Nullable String profile;

    @Option(
            names = "--endpoint",
            scope = ScopeType.INHERIT,
            paramLabel = "URL",
            description = "Addresses of the nodes (https://HOST:PORT), separated by commas and tried in order.")
    private @Nullable String endpoint;

    @Option(
            names = "--ca",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            description = "CA certificate used to verify the nodes (PEM).")
    private @Nullable String ca;

    @Option(
            names = "--certificate",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            description = "Your client certificate (PEM).")
    private @Nullable String certificate;

    @Option(
            names = "--private-key",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            description = "Private key of the client certificate (PEM, PKCS#8).")
    private @Nullable String privateKey;

    @Option(
            names = "--config",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            description = "Settings file to use (default: ~/.config/craton/admin.conf). The CRATON_ADMIN_*"
                    + " variables are then ignored.")
    private @Nullable Path config;

    @Option(
            names = {"-o", "--output"},
            scope = ScopeType.INHERIT,
            paramLabel = "FORMAT",
            description = "Output format: ${COMPLETION-CANDIDATES} (default: table).")
    private OutputFormat output = OutputFormat.table;

    private static final String COMPLETION = "completion";

    /** Top-level commands by name, in the order shown in the help. */
    private static final Map<String, Class<?>> COMMANDS = commands();

    private static final Set<String> NEED_ALL_COMMANDS = Set.of("-h", "--help", "-V", "--version", COMPLETION);

    private final Map<String, String> environment;

    private AdminCli(Map<String, String> environment) {
        this.environment = environment;
    }

    private static Map<String, Class<?>> commands() {
        Map<String, Class<?>> commands = new LinkedHashMap<>();
        commands.put("login", LoginCommand.class);
        commands.put("logout", LogoutCommand.class);
        commands.put("profile", ProfileCommands.class);
        commands.put("status", OverviewCommand.class);
        commands.put("alerts", AlertsCommand.class);
        commands.put("unseal", UnsealCommand.class);
        commands.put("cluster", ClusterCommands.class);
        commands.put("ceremony", CeremonyCommands.class);
        commands.put("node", NodeCommands.class);
        commands.put("token", TokenCommands.class);
        commands.put("device", DeviceCommands.class);
        commands.put("key", KeyCommands.class);
        commands.put("secret", SecretCommands.class);
        commands.put("attest", AttestCommands.class);
        commands.put("transfer", TransferCommands.class);
        commands.put("application", ApplicationCommands.class);
        commands.put("apply", ApplyCommand.class);
        commands.put("session", SessionCommands.class);
        commands.put("pin", PinCommands.class);
        commands.put("operator", OperatorCommands.class);
        commands.put("approval", ApprovalCommands.class);
        commands.put("access", AccessCommands.class);
        commands.put("mechanism", MechanismCommands.class);
        commands.put("fips", FipsCommands.class);
        commands.put("log", LogCommands.class);
        commands.put("backup", BackupCommands.class);
        commands.put("audit", AuditCommands.class);
        commands.put("support-bundle", SupportBundleCommand.class);
        return commands;
    }

    public static void main(String[] arguments) {
        prepareHandshake();
        System.exit(ProgramArguments.execute(commandLine(List.of(arguments)), arguments));
    }

    /**
     * The JDK computes a table when it first uses the curve P-256, which takes a quarter of the time of a command. This lets
     * another processor do it while the arguments are parsed.
     */
    static void prepareHandshake() {
        Thread.ofPlatform().daemon().start(() -> {
            try {
                KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
                generator.initialize(256);
                generator.generateKeyPair();
            } catch (NoSuchAlgorithmException e) {
                // The handshake fails too, and reports it.
            }
        });
    }

    /** The complete picocli command tree, for parsing a command without running it. */
    public static CommandLine commandLine() {
        return commandLine(List.of());
    }

    /**
     * Builds only the commands named in {@code arguments}, because building all of them takes longer than most commands
     * run. An option value that equals a command name builds that command too, which is harmless. All commands are
     * built if none is named, or for help, version and completion.
     */
    public static CommandLine commandLine(List<String> arguments) {
        return commandLine(arguments, System.getenv());
    }

    static CommandLine commandLine(List<String> arguments, Map<String, String> environment) {
        AdminCli options = new AdminCli(environment);
        CommandLine line = new CommandLine(options);
        boolean all = arguments.stream().anyMatch(NEED_ALL_COMMANDS::contains)
                || COMMANDS.keySet().stream().noneMatch(arguments::contains);
        COMMANDS.forEach((name, type) -> {
            if (all || arguments.contains(name)) {
                line.addSubcommand(type);
            }
        });
        if (all) {
            line.addSubcommand(new CommandLine(new GenerateCompletion()).setCommandName(COMPLETION));
        }
        line.setParameterExceptionHandler(briefErrors(line.getParameterExceptionHandler()));
        ProgramArguments.guarded(line);
        return line.setCaseInsensitiveEnumValuesAllowed(true).setExecutionExceptionHandler((failure, command, _) -> {
            // A refused sign-in has not used the saved credentials.
            String advice = command.getCommand() instanceof LoginCommand ? "" : options.adviceOnDenial(failure);
            command.getErr().println("craton-admin: " + messageOf(failure) + advice);
            command.getErr().flush();
            return failure instanceof CliException refused ? refused.exitCode() : ExitCode.FAILED;
        });
    }

    /** The whole help would scroll the error away. Only a group without a command shows it, as a list of commands. */
    private static IParameterExceptionHandler briefErrors(IParameterExceptionHandler standard) {
        return (failure, arguments) -> {
            String error = String.valueOf(failure.getMessage());
            if (error.startsWith("Missing required subcommand")) {
                return standard.handleParseException(failure, arguments);
            }
            Optional<String> unknown = UnknownCommand.message(failure, COMMANDS.keySet());
            CommandLine command = failure.getCommandLine();
            command.getErr()
                    .println("craton-admin: " + unknown.orElse(error) + " (see "
                            + command.getCommandSpec().qualifiedName() + " --help)");
            if (unknown.isEmpty()) {
                UnmatchedArgumentException.printSuggestions(failure, command.getErr());
            }
            command.getErr().flush();
            return ExitCode.USAGE;
        };
    }

    /** If the operator lacks a permission, says which credentials were used and how to use others. */
    public String adviceOnDenial(Exception failure) {
        if (!(failure instanceof CliException refused && refused.hasKind("not-allowed"))) {
            return "";
        }
        try {
            ConnectionSettings settings = connection();
            Profile own = profile();
            String used = settings.key()
                    .map(key -> "the certificate " + key.certificate())
                    .orElse("the sign-in of the profile " + own.name());
            List<Profile> others = profiles().list().stream()
                    .filter(other -> other.settings()
                            .filter(saved -> !Collections.disjoint(saved.endpoints(), settings.endpoints()))
                            .filter(saved -> saved.key().isEmpty()
                                    ? !other.equals(own)
                                    : !saved.key().equals(settings.key()))
                            .isPresent())
                    .toList();
            return PlainText.of(" You used " + used + ". To act as another operator, add --profile NAME ("
                    + (others.isEmpty()
                            ? "see 'craton-admin login --help'"
                            : "for this cluster: " + Profiles.names(others))
                    + ").");
        } catch (CliException e) {
            // The settings file has changed since the request.
            return "";
        }
    }

    /** Includes the exception class, except for a {@link CliException}. */
    private static String messageOf(Exception failure) {
        return PlainText.of(String.valueOf(failure instanceof CliException ? failure.getMessage() : failure));
    }

    @Override
    public OutputFormat output() {
        return output;
    }

    @Override
    public Profiles profiles() {
        return new Profiles(config == null ? ConnectionSettings.defaultFile(environment) : config);
    }

    @Override
    public Profile profile() throws CliException {
        String name = profile == null ? variables().get(PROFILE_VARIABLE) : profile;
        return name == null ? profiles().current() : profiles().named(name);
    }

    @Override
    public List<String> overridingVariables() {
        return variables().keySet().stream().sorted().toList();
    }

    /** The variables that apply. Those for another cluster must not redirect a named profile or file, or mix into it. */
    private Map<String, String> variables() {
        if (profile != null || config != null) {
            return Map.of();
        }
        String name = environment.getOrDefault(PROFILE_VARIABLE, "");
        return name.isEmpty() ? ConnectionSettings.variablesIn(environment) : Map.of(PROFILE_VARIABLE, name);
    }

    @Override
    public ConnectionSettings connection(Profile saved) throws CliException {
        Map<Key, String> options = new EnumMap<>(Key.class);
        put(options, Key.ENDPOINT, endpoint);
        put(options, Key.CA, ca);
        put(options, Key.CERTIFICATE, certificate);
        put(options, Key.PRIVATE_KEY, privateKey);
        return ConnectionSettings.resolve(options, variables(), saved.file());
    }

    private static void put(Map<Key, String> options, Key key, @Nullable String value) {
        if (value != null) {
            options.put(key, value);
        }
    }
}

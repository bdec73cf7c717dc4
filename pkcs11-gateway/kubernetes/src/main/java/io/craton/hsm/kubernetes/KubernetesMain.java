package io.craton.hsm.kubernetes;

import io.craton.hsm.core.UnknownArguments;
import io.grpc.BindableService;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.logging.Logger;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.UnmatchedArgumentException;

/** The command line of craton-kubernetes. Each command serves one socket until the process is stopped. */
@Command(
        name = KubernetesMain.NAME,
        mixinStandardHelpOptions = true,
        scope = ScopeType.INHERIT,
        abbreviateSynopsis = true,
        description = "Connect Kubernetes to keys in Craton HSM.",
        footer = {
            "",
            "You can also set options with the environment variables in parentheses. Certificates and API"
                    + " tokens can be replaced without a restart.",
            "",
            "Example:",
            "  export CRATON_KMS_NODES=hsm1:7110,hsm2:7110,hsm3:7110 CRATON_KMS_CA=ca.pem",
            "  craton-kubernetes kms-plugin --token prod --api-token-file api.token",
            "",
            "See docs/integrate/kubernetes.md."
        })
public final class KubernetesMain {
    static final String NAME = "craton-kubernetes";

    private static final String SOCKET = "The socket to listen on. Default: ${DEFAULT-VALUE}";

    private KubernetesMain() {}

    public static void main(String[] arguments) {
        System.setProperty("java.util.logging.SimpleFormatter.format", "%1$tFT%1$tT%1$tz %4$s %5$s%6$s%n");
        System.exit(commandLine().execute(arguments));
    }

    /** Its exit code is 2 for wrong settings, and 1 for other failures. */
    public static CommandLine commandLine() {
        CommandLine program = new CommandLine(new KubernetesMain()).setExpandAtFiles(false);
        String version = "Craton HSM " + version();
        program.getCommandSpec().version(version);
        program.getSubcommands().values().forEach(it -> it.getCommandSpec().version(version));
        IParameterExceptionHandler standard = program.getParameterExceptionHandler();
        program.setParameterExceptionHandler(
                (failure, arguments) -> standard.handleParseException(masked(failure), arguments));
        return program.setExecutionExceptionHandler((failure, command, _) -> {
            String reason = switch (failure) {
                case StatusRuntimeException refusal -> refusal.getStatus().getDescription();
                case AccessDeniedException denied -> "permission denied: " + denied.getFile();
                default -> failure.getMessage();
            };
            command.getErr().println(NAME + ": " + reason);
            return failure instanceof IOException ? CommandLine.ExitCode.SOFTWARE : CommandLine.ExitCode.USAGE;
        });
    }

    /** An argument that is too many may be an API token. */
    private static ParameterException masked(ParameterException failure) {
        CommandLine command = failure.getCommandLine();
        return failure instanceof UnmatchedArgumentException unmatched
                        && !unmatched.getUnmatched().isEmpty()
                ? new UnmatchedArgumentException(
                        command, UnknownArguments.masked(unmatched.getUnmatched(), command.getParent() == null))
                : failure;
    }

    static String version() {
        return Objects.requireNonNullElse(KubernetesMain.class.getPackage().getImplementationVersion(), "development");
    }

    @Command(name = "kms-plugin", description = "Encrypt the API server's data at rest (KMS v2).")
    void kmsPlugin(
            @Mixin ApplicationOptions application,
            @Option(
                            names = "--key",
                            paramLabel = "LABEL",
                            defaultValue = "${env:CRATON_ENCRYPTION_KEY:-kubernetes-secrets}",
                            description = "An AES key (CRATON_ENCRYPTION_KEY). Default: ${DEFAULT-VALUE}")
                    String key,
            @Option(
                            names = "--socket",
                            paramLabel = "FILE",
                            defaultValue = "/run/craton-kubernetes/kms.sock",
                            description = SOCKET)
                    Path socket)
            throws IOException, InterruptedException {
        serve(socket, new KmsPlugin(checked(application.key(key)), System::nanoTime));
    }

    @Command(name = "token-signer", description = "Sign Kubernetes service-account tokens (JWTs).")
    void tokenSigner(
            @Mixin ApplicationOptions application,
            @Option(
                            names = "--key",
                            paramLabel = "LABEL",
                            defaultValue = "${env:CRATON_SIGNING_KEY:-kubernetes-tokens}",
                            description = "An EC or RSA key (CRATON_SIGNING_KEY). Default: ${DEFAULT-VALUE}")
                    String key,
            @Option(
                            names = "--socket",
                            paramLabel = "FILE",
                            defaultValue = "/run/craton-kubernetes/signer.sock",
                            description = SOCKET)
                    Path socket)
            throws IOException, InterruptedException {
        serve(socket, new TokenSigner(checked(application.key(key))));
    }

    @Command(name = "csi-provider", description = "Deliver secrets, certificates and public keys to pods.")
    void csiProvider(
            @Mixin ClusterOptions cluster,
            @Option(
                            names = "--audience",
                            paramLabel = "TEXT",
                            defaultValue = "craton",
                            description = "The audience of the pods' JWTs. Default: ${DEFAULT-VALUE}")
                    String audience,
            @Option(
                            names = "--socket",
                            paramLabel = "FILE",
                            defaultValue = "/var/run/secrets-store-csi-providers/craton.sock",
                            description = SOCKET)
                    Path socket)
            throws IOException, InterruptedException {
        serve(socket, new CsiProvider(cluster.client(null), audience));
    }

    /** Logs a wrong setting before the API server depends on it. The program starts anyway: the cluster may be down. */
    private static RemoteKey checked(RemoteKey key) {
        Thread.startVirtualThread(() -> {
            try {
                log().info("The key " + key.name() + " is " + RemoteKey.availability(key.describe()) + ".");
            } catch (StatusRuntimeException e) {
                log().warning("Cannot read the key " + key.name() + ": " + e.getMessage());
            }
        });
        return key;
    }

    /** Not a constant, because {@link #main} first sets the format. */
    private static Logger log() {
        return Logger.getLogger(KubernetesMain.class.getName());
    }

    private static void serve(Path socket, BindableService service) throws IOException, InterruptedException {
        SocketServer server = new SocketServer(socket, service);
        Runtime.getRuntime().addShutdownHook(new Thread(server::close));
        log().info("Listening on " + socket);
        server.awaitClosed();
    }
}

package io.craton.hsm.ops.dev;

import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.ops.setup.cluster.Node;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code craton-hsm dev}. The secrets among them protect nothing, so they may be arguments. */
final class DevOptions {
    static final String LOOPBACK = "127.0.0.1";

    /** The listeners after the first have the following ports. */
    private static final int FURTHER_PORTS = 4;

    /** Safe in a header, in a signature of AWS, and in a shell without quotes. */
    private static final Pattern SECRET = Pattern.compile("[\\w.+=@:/-]{1,128}");

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "8200",
            description = "Port of the Vault, AWS, Azure and native APIs (default: ${DEFAULT-VALUE}). 0 picks free"
                    + " ports for everything.")
    int port;

    @Option(names = "--console-port", paramLabel = "PORT", description = "Port of the web console (default: PORT + 1).")
    @Nullable
    Integer consolePort;

    @Option(names = "--admin-port", paramLabel = "PORT", description = "Port for craton-admin (default: PORT + 2).")
    @Nullable
    Integer adminPort;

    @Option(names = "--kmip-port", paramLabel = "PORT", description = "Port of KMIP (default: PORT + 3).")
    @Nullable
    Integer kmipPort;

    @Option(
            names = "--pkcs11-port",
            paramLabel = "PORT",
            description = "Port for PKCS#11 programs on other machines (default: PORT + 4).")
    @Nullable
    Integer pkcs11Port;

    @Option(
            names = "--host",
            paramLabel = "ADDRESS",
            defaultValue = LOOPBACK,
            description = "Address to listen on (default: ${DEFAULT-VALUE}). 0.0.0.0 means all.")
    String host = LOOPBACK;

    @Option(
            names = "--tls-name",
            paramLabel = "HOST",
            split = ",",
            description = "An extra host name of the server, for the TLS certificate and for --plain-http.")
    List<String> tlsNames = new ArrayList<>();

    @Option(names = "--plain-http", description = "Also accept HTTP without TLS on PORT, and print http:// addresses.")
    boolean plainHttp;

    @Option(
            names = "--api-token",
            paramLabel = "TOKEN",
            defaultValue = "root",
            description = "API token for the Vault, Azure and native APIs (default: ${DEFAULT-VALUE}).")
    String apiToken = "";

    @Option(
            names = "--access-key",
            paramLabel = "ID",
            defaultValue = "test",
            description = "AWS access key ID (default: ${DEFAULT-VALUE}).")
    String accessKey = "";

    @Option(
            names = "--secret-key",
            paramLabel = "SECRET",
            defaultValue = "test",
            description = "AWS secret access key (default: ${DEFAULT-VALUE}).")
    String secretKey = "";

    @Option(
            names = "--token-label",
            paramLabel = "LABEL",
            defaultValue = "dev",
            description = "Label of the PKCS#11 token (default: ${DEFAULT-VALUE}).")
    String tokenLabel = "";

    @Option(
            names = "--pin",
            paramLabel = "PIN",
            defaultValue = "123456",
            description = "User PIN, of at least 6 characters (default: ${DEFAULT-VALUE}).")
    String pin = "";

    @Option(
            names = "--so-pin",
            paramLabel = "PIN",
            defaultValue = "12345678",
            description = "Security officer's PIN (default: ${DEFAULT-VALUE}).")
    String soPin = "";

    @Option(
            names = "--apply",
            paramLabel = "FILE",
            description = "Create tokens, keys and applications from this YAML file, as craton-admin apply does.")
    @Nullable
    Path apply;

    @Option(
            names = "--data",
            paramLabel = "DIRECTORY",
            description = "Keep the keys in this directory. Without it, they are lost when the server stops.")
    @Nullable
    Path data;

    @Option(
            names = "--env-file",
            paramLabel = "FILE",
            description = "Write the client settings to this file when the server is ready. It is deleted on exit.")
    @Nullable
    Path envFile;

    @Option(names = "--verbose", description = "Print the whole log instead of only warnings.")
    boolean verbose;

    /** The environment variable that replaces the default of an option, such as CRATON_DEV_API_TOKEN. */
    static String variable(String option) {
        return "CRATON_DEV_"
                + option.substring("--".length()).toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /** The ports by the name of their setting in the node's configuration. Those that are missing are chosen freely. */
    Map<String, Integer> ports() {
        List<String> settings =
                List.of("kms.port", "admin.console.port", "admin.port", "kmip.port", "gateway.tls.port");
        List<@Nullable Integer> given = Arrays.asList(null, consolePort, adminPort, kmipPort, pkcs11Port);
        Map<String, Integer> ports = new LinkedHashMap<>();
        for (int i = 0; i < settings.size(); i++) {
            int chosen = Objects.requireNonNullElse(given.get(i), port == 0 ? 0 : port + i);
            if (chosen != 0) {
                ports.put(settings.get(i), chosen);
            }
        }
        return ports;
    }

    /** @throws IllegalArgumentException with a message for the user */
    void check() {
        require(
                port <= 65_535 - FURTHER_PORTS && ports().values().stream().allMatch(it -> it > 0 && it <= 65_535),
                "a port must be between 0 and 65535, and --port must leave room for " + FURTHER_PORTS + " more");
        require(Set.copyOf(ports().values()).size() == ports().size(), "two listeners have the same port");
        require(
                Stream.concat(Stream.of(host), tlsNames.stream()).allMatch(Node::isHost),
                "--host and --tls-name take an IPv4 address or a host name");
        require(
                Stream.of(apiToken, accessKey, secretKey).allMatch(SECRET.asMatchPredicate())
                        && !accessKey.contains("/"),
                "--api-token, --access-key and --secret-key take 1 to 128 letters, digits and . _ - + = @ :");
        require(!apiToken.startsWith("craton_"), "--api-token must not begin with craton_");
        require(
                Stream.of(pin, soPin)
                        .allMatch(it -> it.matches(
                                "[!-~]{" + TokenLimits.MIN_PIN_BYTES + "," + TokenLimits.MAX_PIN_BYTES + "}")),
                "a PIN has " + TokenLimits.MIN_PIN_BYTES + " to " + TokenLimits.MAX_PIN_BYTES
                        + " ASCII characters, and no spaces");
        require(tokenLabel.matches("[!-~]([ -~]{0,30}[!-~])?"), "--token-label takes 1 to 32 ASCII characters");
    }

    private static void require(boolean holds, String message) {
        if (!holds) {
            throw new IllegalArgumentException(message);
        }
    }
}

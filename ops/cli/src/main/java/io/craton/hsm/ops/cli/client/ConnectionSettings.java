package io.craton.hsm.ops.cli.client;

import io.craton.hsm.core.file.TextInput;
import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.FileErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Endpoints and credentials for connecting to the cluster. Options override environment variables, which override the
 * settings file.
 *
 * @param endpoints {@code https://HOST:PORT} of one or more nodes, in order of preference
 * @param authorities PEM file with the CA certificates that verify the nodes
 * @param key empty if the operator signs in without a client certificate
 */
public record ConnectionSettings(List<String> endpoints, Path authorities, Optional<ClientKey> key) {
    /**
     * @param certificate the operator's certificate (PEM)
     * @param privateKey its private key (PEM, PKCS#8)
     */
    public record ClientKey(Path certificate, Path privateKey) {}

    private static final int MAX_FILE_CHARS = 64 * 1024;
    private static final int MAX_ENDPOINTS = 16;

    /** A setting, with its file key, environment variable and option. */
    public enum Key {
        ENDPOINT("endpoint", "CRATON_ADMIN_ENDPOINT", "--endpoint"),
        CA("ca", "CRATON_ADMIN_CA", "--ca"),
        CERTIFICATE("certificate", "CRATON_ADMIN_CERTIFICATE", "--certificate"),
        PRIVATE_KEY("private-key", "CRATON_ADMIN_KEY", "--private-key");

        private final String fileKey;
        private final String variable;
        private final String option;

        Key(String fileKey, String variable, String option) {
            this.fileKey = fileKey;
            this.variable = variable;
            this.option = option;
        }

        private static Optional<Key> named(String fileKey) {
            return Arrays.stream(values())
                    .filter(key -> key.fileKey.equals(fileKey))
                    .findFirst();
        }
    }

    public ConnectionSettings {
        endpoints = List.copyOf(endpoints);
    }

    /** The same credentials for a single endpoint. */
    public ConnectionSettings only(String endpoint) {
        return new ConnectionSettings(List.of(endpoint), authorities, key);
    }

    /** The settings file to use if {@code --config} is absent. */
    public static Path defaultFile(Map<String, String> environment) {
        String named = environment.get("CRATON_ADMIN_CONFIG");
        if (named != null) {
            return Path.of(named);
        }
        String base = environment.get("XDG_CONFIG_HOME");
        return (base == null ? home().resolve(".config") : Path.of(base))
                .resolve("craton")
                .resolve("admin.conf");
    }

    /** For a user without a home directory, Java reports "?", which would be a directory in the current one. */
    private static Path home() {
        Path home = Path.of(System.getProperty("user.home"));
        return home.isAbsolute() ? home : Path.of("/nonexistent");
    }

    /** @param options settings from the command line */
    public static ConnectionSettings resolve(Map<Key, String> options, Map<String, String> environment, Path file)
            throws CliException {
        Map<Key, String> values = new EnumMap<>(Key.class);
        if (Files.exists(file)) {
            values.putAll(read(file));
        }
        for (Key key : Key.values()) {
            String set = environment.get(key.variable);
            if (set != null && !set.isBlank()) {
                values.put(key, set);
            }
        }
        values.putAll(options);
        List<String> endpoints = new ArrayList<>();
        for (String endpoint : required(values, Key.ENDPOINT, file).split(",")) {
            endpoints.add(checked(endpoint.strip()));
        }
        if (endpoints.size() > MAX_ENDPOINTS) {
            throw new CliException(ExitCode.USAGE, "too many endpoints; the maximum is " + MAX_ENDPOINTS);
        }
        return new ConnectionSettings(endpoints, Path.of(required(values, Key.CA, file)), clientKey(values, file));
    }

    /** The variables of {@code environment} that override a setting. */
    public static Map<String, String> variablesIn(Map<String, String> environment) {
        return Arrays.stream(Key.values())
                .map(key -> key.variable)
                .filter(variable -> !environment.getOrDefault(variable, "").isBlank())
                .collect(Collectors.toMap(variable -> variable, environment::get));
    }

    /** The client certificate that a settings file names, if the file is valid. */
    public static Optional<Path> savedCertificate(Path file) {
        try {
            return Optional.ofNullable(read(file).get(Key.CERTIFICATE)).map(Path::of);
        } catch (CliException e) {
            return Optional.empty();
        }
    }

    /** Certificate and private key must be set together. */
    private static Optional<ClientKey> clientKey(Map<Key, String> values, Path file) throws CliException {
        if (!values.containsKey(Key.CERTIFICATE) && !values.containsKey(Key.PRIVATE_KEY)) {
            return Optional.empty();
        }
        return Optional.of(new ClientKey(
                Path.of(required(values, Key.CERTIFICATE, file)), Path.of(required(values, Key.PRIVATE_KEY, file))));
    }

    private static String checked(String endpoint) throws CliException {
        if (!endpoint.matches("https://[A-Za-z0-9.\\[\\]:_-]{1,255}/?")) {
            throw new CliException(ExitCode.USAGE, "invalid endpoint; expected https://HOST:PORT");
        }
        return endpoint.endsWith("/") ? endpoint.substring(0, endpoint.length() - 1) : endpoint;
    }

    private static String required(Map<Key, String> values, Key key, Path file) throws CliException {
        @Nullable String value = values.get(key);
        if (value == null || value.isBlank()) {
            throw new CliException(
                    ExitCode.USAGE,
                    key.option + " is missing: specify the option, set " + key.variable
                            + " (not with --profile or --config), or add '" + key.fileKey
                            + " = ...' to " + file
                            + ". See 'craton-admin login --help'."
                            + (key == Key.ENDPOINT
                                    ? " On the machine where 'craton-hsm setup' ran, use 'sudo craton-admin'."
                                    : ""));
        }
        return value;
    }

    /** Parses {@code key = value} lines. Only {@code endpoint} may be repeated. */
    private static Map<Key, String> read(Path file) throws CliException {
        Map<Key, String> values = new EnumMap<>(Key.class);
        int number = 0;
        for (String line : lines(file)) {
            number++;
            String text = line.strip();
            if (text.isEmpty() || text.startsWith("#")) {
                continue;
            }
            int equals = text.indexOf('=');
            Optional<Key> key = equals < 0
                    ? Optional.empty()
                    : Key.named(text.substring(0, equals).strip());
            if (key.isEmpty()) {
                throw new CliException(
                        ExitCode.USAGE,
                        file + ":" + number
                                + ": expected KEY = VALUE, where KEY is endpoint, ca, certificate or private-key");
            }
            String value = text.substring(equals + 1).strip();
            String before = values.put(key.get(), value);
            if (before != null && key.get() == Key.ENDPOINT) {
                values.put(Key.ENDPOINT, before + "," + value);
            } else if (before != null) {
                throw new CliException(
                        ExitCode.USAGE, file + ":" + number + ": " + key.get().fileKey + " is set twice");
            }
        }
        return values;
    }

    private static List<String> lines(Path file) throws CliException {
        try {
            return TextInput.read(file, MAX_FILE_CHARS).lines().toList();
        } catch (IOException e) {
            throw new CliException(ExitCode.USAGE, file + " cannot be read: " + FileErrors.reason(e));
        }
    }

    /** Saves the settings in a file that only the owner can read. It contains file names, but no secrets. */
    public void save(Path file) throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add("# Written by craton-admin login.");
        endpoints.forEach(endpoint -> lines.add("endpoint = " + endpoint));
        lines.add("ca = " + authorities.toAbsolutePath());
        key.ifPresent(files -> {
            lines.add("certificate = " + files.certificate().toAbsolutePath());
            lines.add("private-key = " + files.privateKey().toAbsolutePath());
        });
        String text = String.join(System.lineSeparator(), lines) + System.lineSeparator();
        PrivateFile.replace(file, text.getBytes(StandardCharsets.UTF_8));
    }
}

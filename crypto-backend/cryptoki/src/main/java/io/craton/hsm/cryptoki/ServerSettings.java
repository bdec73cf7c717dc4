package io.craton.hsm.cryptoki;

import io.craton.hsm.core.file.SettingName;
import io.craton.hsm.core.file.TextInput;
import io.craton.hsm.core.tls.TlsFiles;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The configuration file of {@code craton-device}, in the format of {@link Properties}.
 *
 * @param clients a client's certificate needs one of these DNS names or IP addresses as a subject alternative name
 */
record ServerSettings(InetSocketAddress address, TlsFiles tls, List<String> clients, DeviceSettings.Local device) {
    private static final String ENVIRONMENT = "environment.";
    private static final int MAX_CHARS = 64 * 1024;

    /** @throws IllegalArgumentException with a message for operators, if a setting is wrong */
    static ServerSettings read(Path file) throws IOException {
        Values values = new Values(file.toAbsolutePath(), new Properties());
        values.unread.load(new StringReader(TextInput.read(file, MAX_CHARS)));
        List<Path> revocationLists = words(values.text("revocation-lists", "")).stream()
                .map(file::resolveSibling)
                .toList();
        ServerSettings settings = new ServerSettings(
                new InetSocketAddress(values.text("host"), values.number("port", 0xffff, 0)),
                new TlsFiles(
                        values.path("ca"), values.path("certificate"), values.secret("private-key"), revocationLists),
                words(values.text("clients")),
                device(values));
        if (!values.unread.isEmpty()) {
            // A line without a value could be a PIN that is in the wrong file.
            throw new IllegalArgumentException(
                    values.unread.containsValue("")
                            ? "a line does not have the form KEY = VALUE"
                            : "unknown settings "
                                    + values.unread.stringPropertyNames().stream()
                                            .map(SettingName::printable)
                                            .sorted()
                                            .toList());
        }
        return settings;
    }

    private static DeviceSettings.Local device(Values values) throws IOException {
        DeviceProfile profile = DeviceProfile.named(values.text("profile", "generic"))
                .orElseThrow(() -> wrong(
                        "profile",
                        "one of "
                                + Stream.of(DeviceProfile.values())
                                        .map(DeviceProfile::word)
                                        .toList()));
        Map<String, String> environment = values.unread.stringPropertyNames().stream()
                .filter(key -> key.startsWith(ENVIRONMENT))
                .collect(Collectors.toMap(key -> key.substring(ENVIRONMENT.length()), values::text));
        List<KeySlots> slots = words(values.text("key-slots", "")).stream()
                .map(it -> KeySlots.parse(it).orElseThrow(() -> wrong("key-slots", "ranges such as ec:2:0-7")))
                .toList();
        return new DeviceSettings.Local(
                values.path("module"),
                values.text("token"),
                values.secret("pin-file"),
                profile,
                environment,
                slots,
                values.number("sessions", DeviceSettings.MAX_SESSIONS, profile.sessions()),
                Duration.ofSeconds(values.number(
                        "timeout-seconds",
                        DeviceSettings.MAX_TIMEOUT_SECONDS,
                        DeviceSettings.DEFAULT_TIMEOUT.toSeconds())));
    }

    private static List<String> words(String text) {
        return Stream.of(text.split("[,\\s]+")).filter(word -> !word.isEmpty()).toList();
    }

    private static IllegalArgumentException wrong(String key, String expected) {
        return new IllegalArgumentException(key + ": expected " + expected);
    }

    private record Values(Path file, Properties unread) {
        String text(String key, String whenAbsent) {
            return unread.remove(key) instanceof String value ? value.strip() : whenAbsent;
        }

        String text(String key) {
            return Optional.of(text(key, "")).filter(it -> !it.isEmpty()).orElseThrow(() -> wrong(key, "a value"));
        }

        int number(String key, int max, long whenAbsent) {
            String text = text(key, Long.toString(whenAbsent));
            if (!text.matches("[1-9]\\d{0,5}") || Integer.parseInt(text) > max) {
                throw wrong(key, "a whole number from 1 to " + max);
            }
            return Integer.parseInt(text);
        }

        Path path(String key) {
            return Optional.of(file.resolveSibling(text(key)))
                    .filter(Files::isReadable)
                    .orElseThrow(() -> wrong(key, "a readable file"));
        }

        Path secret(String key) throws IOException {
            Path path = path(key);
            if (!PosixFilePermissions.toString(Files.getPosixFilePermissions(path))
                    .endsWith("------")) {
                throw wrong(key, "a file with mode 0600");
            }
            return path;
        }
    }
}

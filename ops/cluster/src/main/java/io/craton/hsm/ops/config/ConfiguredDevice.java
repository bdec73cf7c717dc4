package io.craton.hsm.ops.config;

import io.craton.hsm.core.device.Arrangement;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.tls.TlsFiles;
import io.craton.hsm.cryptoki.DeviceProfile;
import io.craton.hsm.cryptoki.DeviceSettings;
import io.craton.hsm.cryptoki.KeySlots;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An entry of the section {@code devices}.
 *
 * @param wrappingKey the label of the AES key that replicated devices share
 */
public record ConfiguredDevice(DeviceBinding binding, Optional<String> wrappingKey, DeviceSettings settings) {

    /** Each device has a process and threads of its own. */
    static final int MAX_DEVICES = 16;

    private static final List<String> OF_MODULE =
            List.of("module", "token", "pin-file", "profile", "environment", "key-slots");

    static List<ConfiguredDevice> readAll(Section devices) {
        List<ConfiguredDevice> all = new ArrayList<>();
        for (String name : devices.keys()) {
            if (!DeviceBinding.NAME.matcher(name).matches()) {
                devices.refuse(name, "expected a name of at most 64 letters, digits, hyphens and underscores");
            } else if (all.size() == MAX_DEVICES) {
                devices.refuse(name, "expected at most " + MAX_DEVICES + " devices");
            } else {
                all.add(read(name, devices.section(name)));
            }
        }
        return List.copyOf(all);
    }

    private static ConfiguredDevice read(String name, Section section) {
        List<String> words =
                Stream.of(Arrangement.values()).map(Arrangement::word).toList();
        if (!section.has("arrangement")) {
            section.refuse("arrangement", "missing; expected one of " + String.join(", ", words));
        }
        int chosen = words.indexOf(section.word("arrangement", words, ""));
        Arrangement arrangement = Arrangement.values()[Math.max(0, chosen)];
        Optional<String> wrappingKey = Optional.empty();
        if (arrangement == Arrangement.REPLICATED) {
            wrappingKey =
                    Optional.of(section.string("wrapping-key", "the label of the AES key that all devices share"));
        } else if (section.has("wrapping-key") && chosen >= 0) {
            section.refuse("wrapping-key", "only the arrangement replicated has a wrapping key");
        }
        DeviceSettings settings = settings(section, DeviceSettings.DEFAULT_TIMEOUT);
        section.refuseUnknownKeys();
        return new ConfiguredDevice(new DeviceBinding(name, arrangement), wrappingKey, settings);
    }

    /** Reads how a device is reached. The device of the cluster key has the same settings. */
    static DeviceSettings settings(Section section, Duration defaultTimeout) {
        Duration timeout = Duration.ofSeconds(
                Math.max(1, section.integer("timeout-seconds", 1, DeviceSettings.MAX_TIMEOUT_SECONDS, (int)
                        defaultTimeout.toSeconds())));
        if (section.has("helper")) {
            OF_MODULE.stream()
                    .filter(section::has)
                    .forEach(key ->
                            section.refuse(key, "cannot be combined with helper; set it on the helper's machine"));
            return remote(section.section("helper"), sessions(section, DeviceProfile.GENERIC), timeout);
        }
        List<String> profiles =
                Stream.of(DeviceProfile.values()).map(DeviceProfile::word).toList();
        DeviceProfile profile = DeviceProfile.named(section.word("profile", profiles, DeviceProfile.GENERIC.word()))
                .orElse(DeviceProfile.GENERIC);
        Section environment = section.optionalSection("environment");
        return new DeviceSettings.Local(
                file(section, "module", FileChecks::file),
                section.string("token", "the label of a token"),
                file(section, "pin-file", FileChecks::secretOfSetting),
                profile,
                environment.keys().stream()
                        .collect(Collectors.toMap(
                                key -> key, key -> environment.string(key, "a text in quotation marks"))),
                section.has("key-slots") ? keySlots(section) : List.of(),
                sessions(section, profile),
                timeout);
    }

    private static DeviceSettings remote(Section helper, int sessions, Duration timeout) {
        DeviceSettings remote = new DeviceSettings.Remote(
                helper.string("host", "a host name or an address"),
                helper.integer("port", 1, 65_535),
                new TlsFiles(
                        file(helper, "ca", FileChecks::certificate),
                        file(helper, "certificate", FileChecks::certificate),
                        file(helper, "private-key", FileChecks::privateKey)),
                sessions,
                timeout);
        helper.refuseUnknownKeys();
        return remote;
    }

    private static int sessions(Section section, DeviceProfile profile) {
        return Math.max(1, section.integer("sessions", 1, DeviceSettings.MAX_SESSIONS, profile.sessions()));
    }

    private static List<KeySlots> keySlots(Section section) {
        String expected = "a list such as [\"ec:2:0-7\"]";
        List<KeySlots> slots = new ArrayList<>();
        for (String text : section.strings("key-slots", expected)) {
            KeySlots.parse(text)
                    .ifPresentOrElse(
                            slots::add, () -> section.refuse("key-slots", "expected " + expected + ", found " + text));
        }
        return slots;
    }

    private static Path file(Section section, String key, Function<Path, Optional<String>> check) {
        return NodeConfigurationReader.checked(section, key, section.path(key), check);
    }
}

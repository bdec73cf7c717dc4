package io.craton.hsm.ops.config;

import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.crypto.BackendChoice;
import io.craton.hsm.crypto.libcrypto.LibcryptoSettings;
import io.craton.hsm.crypto.seal.PinWrap;
import io.craton.hsm.ops.config.NodeConfiguration.Crypto;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reads the {@code crypto} section. */
final class CryptoSection {
    static final int MAX_THREADS = 256;
    static final int MAX_SELF_TEST_HOURS = 720;

    private static final String FIPS = "fips";
    private static final String AUTO = "auto";
    private static final String AWSLC = "awslc";
    private static final String BCFIPS = "bcfips";
    private static final String LIBCRYPTO = "libcrypto";

    private CryptoSection() {}

    static Crypto read(Section section) {
        int cores = Math.clamp(Runtime.getRuntime().availableProcessors(), 1, MAX_THREADS);
        Path backends = Path.of(System.getProperty(NodeConfiguration.BACKENDS_PROPERTY, "backends"));
        String profile = section.word("profile", List.of("default", FIPS), "default");
        boolean approvedOnly = profile.equals(FIPS);
        BackendChoice backend = backend(section, approvedOnly);
        Crypto crypto = new Crypto(
                section.integer("threads", 1, MAX_THREADS, cores),
                section.integer(
                        "pin-iterations", PinWrap.MIN_ITERATIONS, PinWrap.MAX_ITERATIONS, PinWrap.DEFAULT_ITERATIONS),
                backends.toAbsolutePath().normalize(),
                requireIntegrity(section, approvedOnly),
                signingKey(section),
                Duration.ofHours(section.integer("self-test-hours", 1, MAX_SELF_TEST_HOURS, 24)),
                backend,
                new LibcryptoSettings(
                        libcryptoFile(section, "libcrypto-library", backend),
                        libcryptoFile(section, "libcrypto-config", backend)),
                mechanisms(section, approvedOnly),
                allowUnlockedMemory(section, approvedOnly));
        section.refuseUnknownKeys();
        return crypto;
    }

    private static boolean requireIntegrity(Section section, boolean approvedOnly) {
        boolean required = section.flag("require-integrity", approvedOnly);
        if (approvedOnly && !required) {
            section.refuse("require-integrity", "expected true; approved mode requires the integrity check");
        }
        return required;
    }

    private static Optional<Path> signingKey(Section section) {
        return section.has("signing-key")
                ? Optional.of(NodeConfigurationReader.checked(
                        section, "signing-key", section.path("signing-key"), FileChecks::secretOfSetting))
                : Optional.empty();
    }

    private static Optional<Path> libcryptoFile(Section section, String key, BackendChoice backend) {
        if (!section.has(key)) {
            return Optional.empty();
        }
        if (backend != BackendChoice.LIBCRYPTO) {
            section.refuse(key, "has no effect; expected backend = " + LIBCRYPTO);
        }
        return Optional.of(NodeConfigurationReader.checked(section, key, section.path(key), FileChecks::file));
    }

    private static boolean allowUnlockedMemory(Section section, boolean approvedOnly) {
        boolean allowed = section.flag("allow-unlocked-memory", false);
        if (approvedOnly && allowed) {
            section.refuse("allow-unlocked-memory", "expected false; approved mode requires locked memory");
        }
        return allowed;
    }

    private static BackendChoice backend(Section section, boolean approvedOnly) {
        BackendChoice backend = switch (section.word("backend", List.of(AUTO, AWSLC, BCFIPS, LIBCRYPTO), AUTO)) {
            case AWSLC -> BackendChoice.AWSLC;
            case BCFIPS -> BackendChoice.BCFIPS;
            case LIBCRYPTO -> BackendChoice.LIBCRYPTO;
            default -> BackendChoice.AUTO;
        };
        if (backend == BackendChoice.AWSLC && approvedOnly) {
            section.refuse("backend", "the bundled AWS-LC is not validated; expected " + BCFIPS + " or " + LIBCRYPTO);
        }
        if (backend == BackendChoice.BCFIPS && !approvedOnly) {
            section.refuse("backend", BCFIPS + " runs only in approved mode; expected profile = " + FIPS);
        }
        return backend;
    }

    /** Whether a supplied hash is signed in approved mode is left to the policy of each token. */
    private static MechanismPolicy mechanisms(Section section, boolean approvedOnly) {
        return new MechanismPolicy(approvedOnly, section.flag("enable-pqc", true), true);
    }
}

package io.craton.hsm.crypto;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.crypto.libcrypto.LibcryptoSettings;
import io.craton.hsm.crypto.selftest.BackendStatus;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Modules for tests: one with all backends, and one for each single backend. They share the process-wide secret memory
 * and are never closed.
 */
public final class Modules {
    public static final CryptoSettings SETTINGS = new CryptoSettings(Optional.of(Repository.BACKENDS));

    private static final CryptoModule ALL = CryptoModule.open(SETTINGS);
    private static final CryptoModule JDK = only(BackendLoader.Known.JDK);
    private static final CryptoModule AWSLC = only(BackendLoader.Known.AWSLC);

    /** The system's OpenSSL, unless properties name another library (CONTRIBUTING.md). */
    public static final LibcryptoSettings LIBRARY =
            new LibcryptoSettings(path("craton.libcrypto"), path("craton.libcrypto-config"));

    private static final CryptoModule LIBCRYPTO = CryptoModule.open(onLibcrypto(LIBRARY, MechanismPolicy.STANDARD));
    private static final CryptoModule APPROVED = CryptoModule.open(approvedSettings(MechanismPolicy.APPROVED));

    private Modules() {}

    private static Optional<Path> path(String property) {
        return Optional.ofNullable(System.getProperty(property)).map(Path::of);
    }

    public static CryptoSettings onLibcrypto(LibcryptoSettings library, MechanismPolicy policy) {
        return new CryptoSettings(
                SETTINGS.backendsDirectory(), false, Optional.empty(), BackendChoice.LIBCRYPTO, library, policy);
    }

    /** Selects BC-FIPS or, if a property says that it is in FIPS mode, {@link #LIBRARY}. */
    public static CryptoSettings approvedSettings(MechanismPolicy policy) {
        return Boolean.getBoolean("craton.libcrypto-fips")
                ? onLibcrypto(LIBRARY, policy)
                : new CryptoSettings(SETTINGS.backendsDirectory(), false, BackendChoice.AUTO, policy);
    }

    public static CryptoModule libcrypto() {
        return LIBCRYPTO;
    }

    /** The modules that have every symmetric mechanism and every curve. */
    public static List<CryptoModule> complete() {
        return List.of(ALL, LIBCRYPTO);
    }

    public static CryptoModule all() {
        return ALL;
    }

    public static CryptoModule jdk() {
        return JDK;
    }

    public static CryptoModule awslc() {
        return AWSLC;
    }

    /** On the validated module, in approved mode. */
    public static CryptoModule approved() {
        return APPROVED;
    }

    /** The single-backend modules that implement the classical algorithms. */
    public static Stream<CryptoModule> each() {
        return Stream.of(JDK, AWSLC, LIBCRYPTO);
    }

    /** The single-backend modules that implement the mechanism; at least one. */
    public static List<CryptoModule> having(Mechanism mechanism) {
        return Stream.concat(each(), Stream.of(APPROVED))
                .filter(module -> module.mechanisms().stream().anyMatch(it -> it.mechanism() == mechanism))
                .toList();
    }

    /** The names of the module's backends. */
    public static String name(CryptoModule module) {
        return module.backends().stream().map(BackendStatus::name).collect(Collectors.joining(" or "));
    }

    /** Whether the module serves the mechanism. */
    public static boolean has(CryptoModule module, Mechanism mechanism) {
        return module.mechanisms().stream().anyMatch(served -> served.mechanism() == mechanism);
    }

    /** Whether the catalogue lists one of the named backends for the mechanism. */
    public static boolean has(List<String> names, Mechanism mechanism) {
        return mechanism.backends().stream().anyMatch(names::contains)
                && mechanism.hash().stream()
                        .allMatch(hash -> hash.backends().stream().anyMatch(names::contains));
    }

    private static CryptoModule only(BackendLoader.Known backend) {
        return CryptoStart.open(SETTINGS, CryptoStart.Choices.only(backend));
    }

    public static <T> T done(Outcome<T> outcome) {
        return switch (outcome) {
            case Outcome.Done<T>(T value) -> value;
            case Outcome.Refused<T>(Fault fault, var _) -> throw new AssertionError("refused: " + fault);
        };
    }
}

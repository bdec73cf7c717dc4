package io.craton.hsm.core;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** A token of tpm2-pkcs11 on a {@link SoftwareTpm}. A resource manager on a private bus stands in for the kernel's. */
public final class TpmToken implements AutoCloseable {

    public static final Path MODULE = Path.of("/usr/lib/x86_64-linux-gnu/libtpm2_pkcs11.so.1");
    public static final String LABEL = "tpm";
    public static final String PIN = "tpm-user";

    private static final String MANAGER = "/usr/sbin/tpm2-abrmd";
    private static final String TCTI = "tabrmd:bus_type=session";
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    private final Path directory;
    private final List<Runnable> stops = new ArrayList<>();

    private TpmToken(Path directory) {
        this.directory = directory;
    }

    public static TpmToken create(Path directory) throws IOException {
        assumeTrue(
                Stream.of(MODULE.toString(), MANAGER, "/usr/bin/dbus-daemon")
                        .map(Path::of)
                        .allMatch(Files::exists),
                "needs the packages libtpm2-pkcs11-1, tpm2-abrmd and dbus-daemon");
        TpmToken token = new TpmToken(Files.createDirectories(directory));
        try {
            token.start();
            String tool = "pkcs11-tool --module " + MODULE + " --so-pin tpm-so";
            Shell.run(
                    token.environment(),
                    "sh",
                    "-ec",
                    "%1$s --init-token --label %2$s; %1$s --token-label %2$s --login --init-pin --pin %3$s"
                            .formatted(tool, LABEL, PIN));
            Files.setPosixFilePermissions(
                    Files.writeString(token.pinFile(), PIN + "\n"), PosixFilePermissions.fromString("rw-------"));
            return token;
        } catch (IOException | RuntimeException | AssertionError e) {
            token.stop();
            throw e;
        }
    }

    public Path pinFile() {
        return directory.resolve("tpm.pin");
    }

    public Map<String, String> environment() {
        return Map.of(
                "TPM2_PKCS11_STORE",
                directory.toString(),
                "TPM2_PKCS11_TCTI",
                TCTI,
                "TPM2_PKCS11_BACKEND",
                "esysdb",
                "TPM2_PKCS11_LOG_LEVEL",
                "0",
                "TSS2_LOG",
                "all+none",
                "DBUS_SESSION_BUS_ADDRESS",
                "unix:path=" + bus());
    }

    private Path bus() {
        return directory.resolve("bus");
    }

    /** Starts the TPM again after {@link #stop}, with its keys. */
    public void start() throws IOException {
        SoftwareTpm tpm = new SoftwareTpm(directory);
        stops.add(tpm::close);
        Files.deleteIfExists(bus());
        launch("dbus-daemon", "--session", "--address=unix:path=" + bus());
        Awaitility.await().atMost(DEADLINE).until(() -> Files.exists(bus()));
        launch(MANAGER, "--session", "--allow-root", "--tcti=" + tpm.tcti());
        // A TPM counts every loss of power as a wrong password.
        Awaitility.await()
                .atMost(DEADLINE)
                .untilAsserted(() ->
                        Shell.run(environment(), "tpm2", "dictionarylockout", "--clear-lockout", "--tcti=" + TCTI));
    }

    private void launch(String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("manager.log").toFile()));
        builder.environment().putAll(environment());
        Process process = builder.start();
        stops.add(() -> process.destroyForcibly().onExit().join());
    }

    /** Kills the TPM and its resource manager. */
    public void stop() {
        stops.forEach(Runnable::run);
        stops.clear();
    }

    @Override
    public void close() {
        stop();
    }
}

package io.craton.hsm.core;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;

/** A SoftHSM2 store with one token, in a directory of a test. */
public record SoftHsm(Path directory) {
    public static final Path MODULE = Path.of("/usr/lib/softhsm/libsofthsm2.so");
    public static final String LABEL = "old";
    public static final String PIN = "softhsm-user";

    public static SoftHsm create(Path directory) throws IOException, InterruptedException {
        assumeTrue(Files.exists(MODULE), "needs the package softhsm2");
        SoftHsm store = new SoftHsm(directory);
        Files.createDirectories(store.tokens());
        Files.writeString(store.configuration(), "directories.tokendir = " + store.tokens() + "\nlog.level = ERROR\n");
        store.run("softhsm2-util --init-token --free --label " + LABEL + " --so-pin softhsm-so --pin " + PIN);
        Files.setPosixFilePermissions(
                Files.writeString(store.pinFile(), PIN + "\n"), PosixFilePermissions.fromString("rw-------"));
        return store;
    }

    public Path pinFile() {
        return directory.resolve("softhsm.pin");
    }

    public Path tokens() {
        return directory.resolve("tokens");
    }

    private Path configuration() {
        return directory.resolve("softhsm2.conf");
    }

    public Map<String, String> environment() {
        return Map.of("SOFTHSM2_CONF", configuration().toString());
    }

    /** Runs a script in the directory. Its function {@code p11} is {@code pkcs11-tool} with a login to the token. */
    public String run(String script) throws IOException, InterruptedException {
        String p11 = "p11() { pkcs11-tool --module %s --token-label %s --login --pin %s \"$@\"; }\n"
                .formatted(MODULE, LABEL, PIN);
        ProcessBuilder builder = new ProcessBuilder("bash", "-ec", p11 + script)
                .directory(directory.toFile())
                .redirectErrorStream(true);
        builder.environment().putAll(environment());
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    /** Makes the next {@code C_Initialize} in this process use this store. */
    @SuppressWarnings("restricted")
    public void useInThisProcess() {
        Linker linker = Linker.nativeLinker();
        try (Arena arena = Arena.ofConfined()) {
            Object result = linker.downcallHandle(
                            linker.defaultLookup().findOrThrow("setenv"),
                            FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, JAVA_INT))
                    .invoke(
                            arena.allocateFrom("SOFTHSM2_CONF"),
                            arena.allocateFrom(configuration().toString()),
                            1);
            assertThat(result).isEqualTo(0);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}

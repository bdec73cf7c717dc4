package io.craton.hsm.ops;

import io.craton.hsm.core.FreePorts;
import io.craton.hsm.core.Shell;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** A real Vault server in development mode: HTTP on loopback, with {@code transit/} and KV 2 at {@code secret/}. */
public final class DevVault implements AutoCloseable {
    /** The root token. */
    public static final String TOKEN = "root";

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Path program = CondaProgram.VAULT.path();
    private final URI address = URI.create("http://127.0.0.1:" + FreePorts.take());
    private final Path directory;
    private final Process process;

    private DevVault(Path directory) throws IOException {
        this.directory = directory;
        ProcessBuilder server = new ProcessBuilder(
                        program.toString(),
                        "server",
                        "-dev",
                        "-dev-root-token-id=" + TOKEN,
                        "-dev-no-store-token",
                        "-dev-listen-address=" + address.getAuthority())
                .redirectErrorStream(true)
                .redirectOutput(log().toFile());
        server.environment().putAll(environment());
        process = server.start();
    }

    /**
     * Starts a server and waits until it is ready. Skips the test if Vault is not installed.
     *
     * @param directory gets the server's log
     */
    public static DevVault start(Path directory) throws IOException {
        DevVault vault = new DevVault(directory);
        try {
            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> !vault.process.isAlive()
                            || Files.readString(vault.log()).contains("Root Token:"));
            vault.run("secrets", "enable", "transit");
            return vault;
        } catch (RuntimeException | AssertionError e) {
            vault.close();
            throw new AssertionError("Vault did not start: " + Files.readString(vault.log()), e);
        }
    }

    /** The server's URL, without a path. */
    public URI address() {
        return address;
    }

    /** Runs the vault command as root on this server, and returns its output. It must succeed. */
    public String run(String... arguments) {
        return Shell.run(
                environment(),
                Stream.concat(Stream.of(program.toString()), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    private Map<String, String> environment() {
        return Map.of("VAULT_ADDR", address.toString(), "VAULT_TOKEN", TOKEN, "HOME", directory.toString());
    }

    private Path log() {
        return directory.resolve("vault.log");
    }

    @Override
    public void close() {
        process.destroyForcibly();
        Awaitility.await().atMost(PATIENCE).until(() -> !process.isAlive());
    }
}

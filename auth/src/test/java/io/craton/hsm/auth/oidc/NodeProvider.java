package io.craton.hsm.auth.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The npm package oidc-provider as a process of its own. */
public final class NodeProvider implements AutoCloseable {
    private static final Path HOME = Path.of("target", "oidc-provider").toAbsolutePath();

    private final Process process;

    /** Installs the package in the target directory once. Skips the test with a message if that fails. */
    public static void install() throws Exception {
        NpmPackages.install(HOME, NodeProvider.class, "", "provider.mjs");
    }

    public NodeProvider(int port, String keyId, String secret, URI callback, URI logout) throws Exception {
        this(port, keyId, secret, callback, logout, Map.of());
    }

    /**
     * @param environment variables for the process, for example {@code NODE_EXTRA_CA_CERTS} with the CAs that it trusts
     *     when it posts logouts
     */
    public NodeProvider(
            int port, String keyId, String secret, URI callback, URI logout, Map<String, String> environment)
            throws Exception {
        Path log = HOME.resolve("provider-" + keyId + ".log");
        ProcessBuilder builder = new ProcessBuilder(Arrays.asList(
                        "node",
                        "provider.mjs",
                        String.valueOf(port),
                        keyId,
                        secret,
                        callback.toString(),
                        logout.toString()))
                .directory(HOME.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putAll(environment);
        process = builder.start();
        await().atMost(Duration.ofSeconds(30))
                .until(() -> !process.isAlive() || read(log).contains("ready"));
        assertThat(process.isAlive()).as("%s", read(log)).isTrue();
    }

    private static String read(Path file) throws IOException {
        return Files.readString(file);
    }

    @Override
    public void close() throws InterruptedException {
        process.destroy();
        if (!process.waitFor(10, TimeUnit.SECONDS)) {
            process.destroyForcibly().waitFor();
        }
    }
}

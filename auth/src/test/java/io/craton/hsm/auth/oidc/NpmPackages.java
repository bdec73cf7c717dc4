package io.craton.hsm.auth.oidc;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Installs the npm packages that tests run. */
public final class NpmPackages {
    private NpmPackages() {}

    /** Installs once what the lock file in a folder of resources names, and copies the scripts there. Skips the test with a message if that fails. */
    public static void install(Path home, Class<?> owner, String folder, String... scripts)
            throws IOException, InterruptedException {
        assumeTrue(isOnPath("npm"), "skipped: install Node.js 26 with npm");
        Files.createDirectories(home);
        for (String file : Stream.concat(Stream.of("package.json", "package-lock.json"), Stream.of(scripts))
                .toList()) {
            try (InputStream in = Objects.requireNonNull(owner.getResourceAsStream(folder + file))) {
                Files.copy(in, home.resolve(file), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        if (Files.exists(home.resolve("node_modules/.package-lock.json"))) {
            return;
        }
        Path log = home.resolve("npm.log");
        Process npm = new ProcessBuilder("npm", "ci", "--engine-strict", "--no-audit", "--no-fund", "--ignore-scripts")
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        boolean ended = npm.waitFor(120, TimeUnit.SECONDS);
        if (!ended) {
            npm.destroyForcibly().waitFor();
        }
        assumeTrue(ended && npm.exitValue() == 0, () -> "skipped: npm cannot install the packages, see " + log);
    }

    private static boolean isOnPath(String program) {
        return Stream.of(System.getenv("PATH").split(":"))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
    }
}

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
    /** Downloaded because Debian's npm package has 300 dependencies. */
    private static final String NPM = "https://registry.npmjs.org/npm/-/npm-10.9.4.tgz";

    private static final String NPM_SHA256 = "4bfba8a0c823024d1926ec9d97a37a00eb60fd2adf44b3d34a686fc32e8f51e4";

    private NpmPackages() {}

    /** Installs once what the lock file in a folder of resources names, and copies the scripts there. Skips the test with a message if that fails. */
    public static void install(Path home, Class<?> owner, String folder, String... scripts)
            throws IOException, InterruptedException {
        assumeTrue(isOnPath("node"), "skipped: node is not on PATH");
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
        Process npm = new ProcessBuilder("bash", "-euo", "pipefail", "-c", """
                        curl -fsSL -o npm.tgz "$0"
                        echo "$1  npm.tgz" | sha256sum -c
                        tar -xzf npm.tgz
                        node package/bin/npm-cli.js ci --no-audit --no-fund --ignore-scripts
                        """, NPM, NPM_SHA256)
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

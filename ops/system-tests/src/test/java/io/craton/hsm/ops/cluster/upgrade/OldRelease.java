package io.craton.hsm.ops.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.Shell;
import io.craton.hsm.formats.file.Directories;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Release 1.0.0, built from the history of this repository. The build is kept in {@code ~/.cache/craton-hsm/releases},
 * or in the directory {@code -Dcraton.release-cache}.
 */
record OldRelease(Path tree) {
    static final String COMMIT = "0d6bd6240b8131e5c906a06f88afa155b60c2ad9";

    /** Generous, because Maven may have to download the libraries of that release while other tests run. */
    private static final Duration BUILD_DEADLINE = Duration.ofMinutes(30);

    /** Builds the release unless the cache has it. Other processes that ask meanwhile wait. */
    static synchronized OldRelease get() throws IOException, InterruptedException {
        Path cache = Files.createDirectories(Path.of(System.getProperty(
                        "craton.release-cache", System.getProperty("user.home") + "/.cache/craton-hsm/releases"))
                .toAbsolutePath());
        Path tree = cache.resolve(COMMIT);
        try (FileChannel file = FileChannel.open(
                        cache.resolve(COMMIT + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock _ = file.lock()) {
            if (Files.notExists(tree.resolve("built"))) {
                Directories.delete(tree);
                extract(Repository.ROOT, Files.createDirectory(tree));
                build(tree);
                Files.createFile(tree.resolve("built"));
            }
        }
        return new OldRelease(tree);
    }

    static void extract(Path repository, Path tree) {
        String archive = tree.resolve("sources.tar").toString();
        try {
            Shell.run("git", "-C", repository.toString(), "archive", "--output", archive, COMMIT);
        } catch (AssertionError e) {
            throw new AssertionError(
                    "The git history of " + repository + " lacks release 1.0.0 (commit " + COMMIT + "). Use a full"
                            + " clone, or run 'git fetch --unshallow'.",
                    e);
        }
        Shell.run("tar", "-C", tree.toString(), "-xf", archive);
    }

    private static void build(Path tree) throws IOException, InterruptedException {
        Path log = tree.resolve("build.log");
        ProcessBuilder builder = new ProcessBuilder(
                        "mvn -B -q -T 2 -Dmaven.test.skip=true -Dcompiler.checks=-Xdiags:compact package".split(" "))
                .directory(tree.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process maven = builder.start();
        try {
            assertThat(maven.waitFor(BUILD_DEADLINE))
                    .as("the build of 1.0.0 has ended")
                    .isTrue();
            assertThat(maven.exitValue())
                    .as("the build of 1.0.0: %s", Files.readString(log))
                    .isZero();
        } finally {
            maven.destroyForcibly();
        }
    }

    /** The client library, or a program that comes with it. */
    Path nativeFile(String name) {
        return tree.resolve("pkcs11-gateway/client/target/native").resolve(name);
    }

    Path module() {
        return nativeFile("libcraton_hsm.so");
    }

    /** The jars of craton-admin. */
    List<Path> adminJars() throws IOException {
        Path target = tree.resolve("ops/cli/target");
        return Stream.of(("ops-cli-1.0.0.jar:"
                                + Files.readString(target.resolve("classpath")).strip())
                        .split(":"))
                .map(target::resolve)
                .toList();
    }
}

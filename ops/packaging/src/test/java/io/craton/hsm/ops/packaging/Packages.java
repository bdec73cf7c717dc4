package io.craton.hsm.ops.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.craton.hsm.core.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs {@code bin/package} on the finished build. Each part is built once in a test process. */
final class Packages {
    /** Has all files that were built. Every {@link RootFileSystem} can read it at the same path. */
    static final Path DIRECTORY = createDirectory();

    private static final Map<List<String>, List<Path>> BUILT = new HashMap<>();

    private Packages() {}

    /** The Debian package of a part, such as {@code node-deb}. */
    static Path deb(String part, String... options) {
        return file(".deb", part, options);
    }

    /** The only file of a part whose name ends with {@code ending}. It is compressed little or not at all. */
    static synchronized Path file(String ending, String part, String... options) {
        List<String> arguments = new ArrayList<>(List.of("--fast", part));
        arguments.addAll(List.of(options));
        List<Path> files = BUILT.computeIfAbsent(arguments, Packages::build).stream()
                .filter(file -> file.toString().endsWith(ending))
                .toList();
        assertThat(files).as("files of %s that end with %s", part, ending).hasSize(1);
        return files.getFirst();
    }

    private static List<Path> build(List<String> arguments) {
        ProcessBuilder builder = command(DIRECTORY.resolve(Integer.toString(BUILT.size())), arguments);
        return Result.of(builder).succeeds().out().lines().map(Path::of).toList();
    }

    /** The command that builds into {@code output}. */
    static ProcessBuilder command(Path output, List<String> arguments) {
        ProcessBuilder builder =
                new ProcessBuilder(Repository.resolve("bin/package").toString(), "--out", output.toString());
        builder.command().addAll(arguments);
        return builder;
    }

    /** Skips the test unless this machine has all the programs. */
    static void assumePrograms(String... names) {
        for (String name : names) {
            assumeTrue(
                    Result.of("sh", "-c", "PATH=$PATH:/usr/sbin:/sbin command -v " + name)
                                    .exitCode()
                            == 0,
                    name + " is not installed");
        }
    }

    private static Path createDirectory() {
        try {
            Path directory = Files.createTempDirectory("craton-packages");
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
            Runtime.getRuntime().addShutdownHook(new Thread(() -> Result.of("rm", "-rf", directory.toString())));
            return directory;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

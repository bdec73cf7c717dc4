package io.craton.hsm.ops.cluster.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.Shell;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/** An imaginary next release: this source tree with a patch that adds a stored field behind a feature level. */
final class NextRelease {
    private static final Path PATCH = Repository.resolve("ops/system-tests/src/test/resources/next-release.patch");

    private static final Set<String> NOT_SOURCES = Set.of(".git", ".craton", "target");

    /** Generous, because other tests run at the same time. */
    private static final Duration BUILD_DEADLINE = Duration.ofMinutes(20);

    private NextRelease() {}

    /** Builds it in an empty directory. Maven needs no network, because it has just built this tree. */
    static void build(Path tree) throws IOException, InterruptedException {
        copySources(tree);
        applyPatch(tree, "--apply");
        Path log = tree.resolve("build.log");
        String command =
                "mvn -o -B -q -T 2 -Dmaven.test.skip=true -Dcompiler.checks=-Xdiags:compact -pl ops/dev -am package";
        ProcessBuilder builder = new ProcessBuilder(command.split(" "))
                .directory(tree.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process maven = builder.start();
        try {
            assertThat(maven.waitFor(BUILD_DEADLINE)).as("the build has ended").isTrue();
            assertThat(maven.exitValue())
                    .as("the build with %s: %s", PATCH, Files.readString(log))
                    .isZero();
        } finally {
            maven.destroyForcibly();
        }
    }

    /** Fails with the hunks that do not apply. */
    static void checkPatch() {
        applyPatch(Repository.ROOT, "--check");
    }

    private static void applyPatch(Path tree, String mode) {
        // Inside another repository, git would skip the files without a word.
        Map<String, String> alone = Map.of("GIT_CEILING_DIRECTORIES", String.valueOf(tree.getParent()));
        Shell.run(alone, "git", "-C", tree.toString(), "apply", mode, PATCH.toString());
    }

    private static void copySources(Path tree) throws IOException {
        Files.walkFileTree(Repository.ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
                    throws IOException {
                if (isNoSource(directory)) {
                    return FileVisitResult.SKIP_SUBTREE;
                }
                Files.createDirectories(copyOf(directory));
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (!isNoSource(file)) {
                    Files.copy(file, copyOf(file), StandardCopyOption.COPY_ATTRIBUTES, LinkOption.NOFOLLOW_LINKS);
                }
                return FileVisitResult.CONTINUE;
            }

            private Path copyOf(Path source) {
                return tree.resolve(Repository.ROOT.relativize(source));
            }
        });
    }

    private static boolean isNoSource(Path path) {
        return NOT_SOURCES.contains(String.valueOf(path.getFileName())) || path.endsWith("src/test");
    }
}

package io.craton.hsm.testrun;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The build under test, which may still be running. {@code bin/test} creates the file {@code begun} before the build,
 * and {@code ended}, with the exit code, after it.
 */
final class Build {
    /** Tests of the modules in this folder run the programs, which are complete only at the end of the build. */
    private static final Path PROGRAMS = Path.of("ops");

    private final Path begun;
    private final Path ended;

    /** @param directory contains the two files; if {@code begun} is missing, the build had already finished */
    Build(Path directory) {
        this.begun = directory.resolve("begun");
        this.ended = directory.resolve("ended");
    }

    boolean isOver() {
        return !Files.exists(begun) || Files.exists(ended);
    }

    boolean hasFailed() throws IOException {
        return Files.exists(ended) && !Files.readString(ended).startsWith("0 ");
    }

    /** Whether the module is built. Its test class path is the last file that the build writes. */
    boolean has(Path module) throws IOException {
        return isOver()
                || !module.resolve("..").normalize().endsWith(PROGRAMS)
                        && Files.getLastModifiedTime(module.resolve("target/test-classpath"))
                                        .compareTo(Files.getLastModifiedTime(begun))
                                > 0;
    }
}

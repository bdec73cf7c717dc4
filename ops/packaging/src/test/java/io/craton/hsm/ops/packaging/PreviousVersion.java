package io.craton.hsm.ops.packaging;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.craton.hsm.core.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/** The version that {@code ops/packaging/previous-version} names. */
record PreviousVersion(String commit) {

    /** Skips the test if the commit is missing, as in a shallow clone or a source archive. */
    static PreviousVersion pinned() throws IOException {
        Packages.assumePrograms("git");
        String commit = Files.readAllLines(Repository.resolve("ops/packaging/previous-version"))
                .getLast();
        assumeTrue(git("cat-file", "-e", commit).exitCode() == 0, "this checkout lacks the commit " + commit);
        return new PreviousVersion(commit);
    }

    /** The content of one of its source files. */
    String source(String path) {
        return git("show", commit + ":" + path).succeeds().out();
    }

    private static Result git(String... arguments) {
        ProcessBuilder builder =
                new ProcessBuilder("git", "-C", Repository.resolve("ops").toString());
        builder.command().addAll(List.of(arguments));
        return Result.of(builder);
    }
}

package io.craton.hsm.ops.packaging;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.craton.hsm.core.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The version that {@code ops/packaging/previous-version} names. */
record PreviousVersion(String commit) {
    /** The version of its packages. It only has to be lower than the current one. */
    static final String NUMBER = "0.0.1";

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

    /** Its source tree, built with Maven. The first call on a machine takes minutes. */
    Path build() {
        String script =
                Repository.resolve("ops/packaging/src/test/sh/build-commit").toString();
        return Path.of(Result.of(script, commit).succeeds().out().strip());
    }

    /** Its programs in today's packaging. */
    Path deb(String part) {
        return Packages.deb(part, "--build", build().toString(), "--version", NUMBER);
    }

    private static Result git(String... arguments) {
        ProcessBuilder builder =
                new ProcessBuilder("git", "-C", Repository.resolve("ops").toString());
        builder.command().addAll(List.of(arguments));
        return Result.of(builder);
    }
}

package io.craton.hsm.ops.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.craton.hsm.core.Repository;
import io.craton.hsm.ops.launcher.Commands.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Shows that each check of {@code bin/lint} can fail. */
@Tag("full")
class LintIT {
    private static final int LINTER_MISSING = 77;

    @TempDir
    Path directory;

    static Stream<Arguments> faultyFiles() {
        return Stream.of(
                Arguments.of("src/test/run", "#!/bin/sh\nrm $1\n", "SC2086"),
                Arguments.of("src/test/check.py", "import os\n", "F401"),
                Arguments.of("untyped.py", "def twice(n):\n    return 2 * n\n", "no-untyped-def"),
                Arguments.of("src/test/check.mjs", "const unused = 1;\n", "no-unused-vars"),
                Arguments.of("untyped.mjs", "export const twice = (n) => 2 * n;\n", "TS7006"),
                Arguments.of(
                        "src/test/java/Sample.java",
                        "class Sample { public String toString() { return \"\"; } }\n",
                        "MissingOverride"));
    }

    @ParameterizedTest
    @MethodSource("faultyFiles")
    void failsForAFinding(String name, String content, String finding) throws IOException, InterruptedException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);

        Result result = lint(file.toString()).fails(1);

        assertThat(result.out() + result.err()).contains(finding);
    }

    @Test
    void reportsTheFindingsOfEveryJavaFile() throws IOException, InterruptedException {
        String content = "class %s { public String toString() { return \"\"; } }\n";
        Path first = Files.writeString(directory.resolve("First.java"), content.formatted("First"));
        Path second = Files.writeString(directory.resolve("Second.java"), content.formatted("Second"));

        assertThat(lint(first.toString(), second.toString()).fails(1).err()).contains("First.java:1", "Second.java:1");
    }

    @Test
    void choosesNewFilesAndLeavesThoseOfTheFirstRelease() throws IOException, InterruptedException {
        assertThat(lint("--list").succeeds().out().lines())
                .contains("shell bin/lint", "javascript ops/lint/eslint.config.mjs")
                .anyMatch(line -> line.startsWith("java ") && line.endsWith("/LintIT.java"))
                .doesNotContain("shell bin/test");
    }

    private Result lint(String... arguments) throws IOException, InterruptedException {
        Result result = new Commands(directory)
                .run(Stream.concat(Stream.of(Repository.resolve("bin/lint").toString()), Stream.of(arguments))
                        .toList());
        assumeTrue(result.exitCode() != LINTER_MISSING, result.err());
        return result;
    }
}

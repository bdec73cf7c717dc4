package io.craton.hsm.testrun;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildTest {
    private static final FileTime BEGUN = FileTime.fromMillis(1_000_000);

    @TempDir
    private Path directory;

    private Path module(String name, long afterMillis) throws IOException {
        Path jars = directory.resolve(name).resolve("target/test-classpath");
        Files.createDirectories(jars.getParent());
        Files.setLastModifiedTime(Files.writeString(jars, ""), FileTime.fromMillis(BEGUN.toMillis() + afterMillis));
        return directory.resolve(name);
    }

    @Test
    void hasEveryModuleIfNothingIsBeingBuilt() throws IOException {
        Build build = new Build(directory);
        assertThat(build.isOver()).isTrue();
        assertThat(build.hasFailed()).isFalse();
        assertThat(build.has(module("raft", -1))).isTrue();
    }

    @Test
    void hasAModuleOnceItWasBuiltAgainAndTheProgramAtTheEnd() throws IOException {
        Files.setLastModifiedTime(Files.writeString(directory.resolve("begun"), ""), BEGUN);
        Build build = new Build(directory);
        assertThat(build.isOver()).isFalse();
        assertThat(build.has(module("raft", -1))).as("built by an earlier run").isFalse();
        assertThat(build.has(module("auth", 1))).isTrue();
        assertThat(build.has(module("ops/node", 1))).isFalse();

        Files.writeString(directory.resolve("ended"), "0 after 90 s");
        assertThat(build.isOver()).isTrue();
        assertThat(build.hasFailed()).isFalse();
        assertThat(build.has(module("ops/node", 1))).isTrue();
    }

    @Test
    void reportsThatItHasFailed() throws IOException {
        Files.writeString(directory.resolve("begun"), "");
        Files.writeString(directory.resolve("ended"), "1 after 9 s");
        assertThat(new Build(directory).hasFailed()).isTrue();
    }
}

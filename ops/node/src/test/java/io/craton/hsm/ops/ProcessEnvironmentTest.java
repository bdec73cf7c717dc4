package io.craton.hsm.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.ops.config.ConfigurationException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessEnvironmentTest {
    @TempDir
    Path directory;

    @Test
    void usesTheJournalFormatOnlyForTheStreamThatSystemdNames() throws IOException {
        Path journal = Files.createFile(directory.resolve("journal"));
        String stream = Files.getAttribute(journal, "unix:dev") + ":" + Files.getAttribute(journal, "unix:ino");

        assertThat(ProcessEnvironment.isJournal(stream, journal)).isTrue();
        assertThat(ProcessEnvironment.isJournal(stream, Files.createFile(directory.resolve("log"))))
                .isFalse();
        assertThat(ProcessEnvironment.isJournal(null, journal)).isFalse();
    }

    @Test
    void leavesNothingInAUsableTemporaryDirectory() throws ConfigurationException {
        ProcessEnvironment.requireExecutable(directory);

        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void saysHowToChooseAnotherTemporaryDirectory() {
        assertThatThrownBy(() -> ProcessEnvironment.requireExecutable(directory.resolve("missing")))
                .hasMessageContaining("is missing or not writable")
                .hasMessageContaining("-Djava.io.tmpdir=");
    }
}

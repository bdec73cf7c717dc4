package io.craton.hsm.ops.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDiskTest {
    @TempDir
    private Path directory;

    @Test
    void aUsableDiskHasNoProblemAndKeepsNoProbe() {
        assertThat(new DataDisk(directory, 1).problem()).isEmpty();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void namesADiskThatIsFull() {
        assertThat(new DataDisk(directory, Long.MAX_VALUE).problem().orElseThrow())
                .startsWith("the disk of " + directory + " is full");
    }

    @Test
    void namesADiskThatCannotBeWritten() throws IOException {
        Path file = Files.createFile(directory.resolve("no-directory"));
        assertThat(new DataDisk(file, 1).problem().orElseThrow()).contains("cannot be written");
    }
}

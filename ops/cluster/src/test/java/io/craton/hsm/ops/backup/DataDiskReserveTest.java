package io.craton.hsm.ops.backup;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDiskReserveTest {
    @Test
    void refusesABackupThatFitsButLeavesTheNodeNoSpace(@TempDir Path directory) throws IOException {
        long almostAll = directory.toFile().getUsableSpace() - (1 << 20);

        DataDiskReserve.requireRoom(directory, 1);
        assertThatThrownBy(() -> DataDiskReserve.requireRoom(directory, almostAll))
                .hasMessageContaining("delete old backups");
    }
}

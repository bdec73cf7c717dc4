package io.craton.hsm.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.raft.GroupId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerLogPositionsTest {
    @Test
    void remembersTheHighestIndexButNeverADamagedOne(@TempDir Path root) throws IOException {
        DataDirectory directory = new DataDirectory(root);
        PeerLogPositions memory = PeerLogPositions.load(directory);
        memory.remember(GroupId.META, "n3", 9);
        memory.remember(GroupId.META, "n2", 40);
        memory.remember(GroupId.META, "n2", 7);
        memory.save();
        assertThat(PeerLogPositions.load(directory).held(GroupId.META, "n2")).isEqualTo(40);

        byte[] whole = Files.readAllBytes(root.resolve("peers"));
        for (int at = 0; at < whole.length; at++) {
            byte[] changed = whole.clone();
            changed[at] ^= 0x20;
            Files.write(root.resolve("peers"), changed);
            assertThat(PeerLogPositions.load(directory).held(GroupId.META, "n2"))
                    .isIn(-1L, 40L);
        }
    }
}

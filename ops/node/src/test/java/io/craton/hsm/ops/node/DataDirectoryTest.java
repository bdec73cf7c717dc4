package io.craton.hsm.ops.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.codec.Checksummed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryTest {
    @Test
    void refusesTheDataOfAnEarlierFormatWithoutChangingIt(@TempDir Path data) throws IOException {
        Path raft = Files.createDirectory(data.resolve("raft"));
        String identity = "format=6\ncluster=test\nnode=n1\ntoken-groups=1\n";
        Files.write(raft.resolve("identity"), Checksummed.wrap(identity.getBytes(StandardCharsets.UTF_8)));

        assertThatThrownBy(() -> DataDirectory.open(data).close())
                .isInstanceOf(NodeStartException.class)
                .hasMessageContaining("has a format that this build cannot read");
        assertThat(data.toFile().list()).containsExactly("raft");
    }
}

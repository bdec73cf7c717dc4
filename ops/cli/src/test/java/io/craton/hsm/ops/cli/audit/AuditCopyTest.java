package io.craton.hsm.ops.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.ops.cli.client.CliException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditCopyTest {
    private static final byte[] LOG = "one\ntwo\nthree\n".getBytes(StandardCharsets.US_ASCII);
    private static final int PART_BYTES = 5;

    @TempDir
    Path directory;

    private static byte[] part(long offset) {
        return Arrays.copyOfRange(LOG, (int) offset, (int) Math.min(LOG.length, offset + PART_BYTES));
    }

    @Test
    void endsWithAWholeRecordIfTheLogGrowsDuringTheCopy() throws CliException, IOException {
        Path copy = directory.resolve("1.jsonl");

        assertThat(AuditCopy.extend(copy, 8, AuditCopyTest::part)).isEqualTo(8);
        assertThat(copy).content().isEqualTo("one\ntwo\n");
        assertThat(AuditCopy.extend(copy, LOG.length, AuditCopyTest::part)).isEqualTo(6);
        assertThat(copy).hasBinaryContent(LOG);
    }

    @Test
    void reportsALogThatHasBecomeShorter() {
        Path copy = directory.resolve("1.jsonl");

        assertThatThrownBy(() -> AuditCopy.extend(copy, LOG.length + 1, AuditCopyTest::part))
                .hasMessageContaining("has been truncated");
        assertThatThrownBy(() -> AuditCopy.extend(copy, 4, AuditCopyTest::part))
                .hasMessageContaining("longer than the node's file");
    }
}

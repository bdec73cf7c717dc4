package io.craton.hsm.ops.cli.audit;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.ops.program.CliException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuditCopyTest {
    private static final String FIRST = "000000000000000001.jsonl";
    private static final String FOURTH = "000000000000000004.jsonl";
    private static final String LOG = "one\ntwo\nthree\n";

    private final Map<String, byte[]> node = new TreeMap<>();

    @TempDir
    Path directory;

    private byte[] part(String name, long offset) {
        byte[] file = requireNonNull(node.get(name));
        return Arrays.copyOfRange(
                file, (int) offset, (int) Math.min(file.length, offset + CopiedFile.OVERLAP_BYTES + 5));
    }

    private void nodeHas(String name, String content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = name.endsWith(".gz") ? new GZIPOutputStream(bytes) : bytes) {
            out.write(content.getBytes(StandardCharsets.US_ASCII));
        }
        node.put(name, bytes.toByteArray());
    }

    private void export() throws CliException, IOException {
        Map<String, Long> listed = new TreeMap<>();
        node.forEach((name, content) -> listed.put(name, (long) content.length));
        for (var kind : List.of(AuditCopy.RECORDS, AuditCopy.TREE)) {
            var _ = AuditCopy.requireContinuation(directory, kind, listed, this::part);
        }
        for (Map.Entry<String, Long> file : listed.entrySet()) {
            var _ = CopiedFile.update(directory.resolve(file.getKey()), file.getValue(), this::part);
        }
    }

    @Test
    void endsWithAWholeRecordIfTheLogGrowsDuringTheCopy() throws CliException, IOException {
        Path copy = directory.resolve(FIRST);
        String longLog = LOG + "x".repeat(CopiedFile.OVERLAP_BYTES + 20) + "\n";
        nodeHas(FIRST, longLog);

        assertThat(CopiedFile.update(copy, 8, this::part)).isEqualTo(8);
        assertThat(copy).content().isEqualTo("one\ntwo\n");

        assertThat(CopiedFile.update(copy, longLog.length(), this::part)).isEqualTo(longLog.length() - 8);
        assertThat(copy).content().isEqualTo(longLog);
    }

    @Test
    void reportsALogThatBecomesShorterDuringTheCopy() throws IOException {
        nodeHas(FIRST, LOG);

        assertThatThrownBy(() -> CopiedFile.update(directory.resolve(FIRST), LOG.length() + 1, this::part))
                .hasMessageContaining("has a shorter file");
    }

    @ParameterizedTest
    @CsvSource({
        "000000000000000001.jsonl, one|",
        "000000000000000001.jsonl, one|two|other|",
        "000000000000000001.jsonl, one|two|another|four|",
        "000000000000000001.jsonl.gz, one|two|another|",
        "000000000000000003.jsonl, another|"
    })
    void leavesTheCopyAloneIfTheNodeHasLostOrChangedRecords(String name, String content)
            throws CliException, IOException {
        nodeHas(FIRST, LOG);
        export();
        node.clear();
        nodeHas(name, content.replace('|', '\n'));
        nodeHas(FOURTH, "four\n");

        assertThatThrownBy(this::export).hasMessageContaining("has lost or changed records");
        assertThat(directory.toFile().list()).containsExactly(FIRST);
        assertThat(directory.resolve(FIRST)).content().isEqualTo(LOG);
    }

    @Test
    void addsNothingOfALogThatHasStartedAgain() throws CliException, IOException {
        nodeHas(FOURTH, "four\n");
        export();
        node.clear();
        nodeHas(FIRST, LOG);

        assertThatThrownBy(this::export).hasMessageContaining("no longer has this file");
        assertThat(directory.toFile().list()).containsExactly(FOURTH);
    }

    @Test
    void followsALogWhoseOldFilesAreCompressedAndDeleted() throws CliException, IOException {
        nodeHas(FIRST, "one\n");
        export();
        node.clear();
        nodeHas(FIRST + ".gz", LOG);
        export();
        export();
        node.clear();
        nodeHas(FOURTH, "four\n");
        export();

        assertThat(directory.toFile().list()).containsExactlyInAnyOrder(FIRST + ".gz", FOURTH);
    }
}

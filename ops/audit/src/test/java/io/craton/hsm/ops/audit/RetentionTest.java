package io.craton.hsm.ops.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.audit.Act;
import io.craton.hsm.core.audit.AuditEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which records the retention policy deletes. */
class RetentionTest {
    private static final int BYTES = 1000;

    @TempDir
    private Path temporary;

    private final MemoryTrail trail = new MemoryTrail();
    private SegmentFiles files;

    @BeforeEach
    void makeSegments() throws IOException {
        files = new SegmentFiles(temporary);
        for (long first : new long[] {1, 11, 21, 31}) {
            try (Segment segment = files.begin(first)) {
                segment.append(ByteBuffer.wrap(incompressible(first)));
            }
        }
    }

    private static byte[] incompressible(long seed) {
        byte[] bytes = new byte[BYTES];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    private void keep(long bytes, long anchored) throws IOException {
        new Retention(temporary, trail, Clock.systemUTC(), bytes).apply(anchored);
    }

    private long oldest() throws IOException {
        return SegmentFiles.first(files.list().getFirst());
    }

    @Test
    void deletesTheOldestWithARecordOfIt() throws Exception {
        keep(2 * BYTES + BYTES / 2, 40);
        assertThat(oldest()).isEqualTo(21);
        assertThat(trail.entries)
                .extracting(AuditEntry::act)
                .containsExactly(
                        Act.of("DeleteAuditRecords", Act.detail("first", 1L), Act.detail("last", 10L)),
                        Act.of("DeleteAuditRecords", Act.detail("first", 11L), Act.detail("last", 20L)));
    }

    @Test
    void compressesAllButTheNewest() throws Exception {
        keep(0, 0);
        assertThat(files.list())
                .extracting(file -> file.getFileName().toString())
                .containsExactly(
                        "000000000000000001.jsonl.gz",
                        "000000000000000011.jsonl.gz",
                        "000000000000000021.jsonl.gz",
                        "000000000000000031.jsonl");
        assertThat(temporary.resolve("000000000000000001.jsonl")).doesNotExist();
    }

    @Test
    void deletesWhatACrashLeftOfACompression() throws Exception {
        Path left = Files.createFile(temporary.resolve("000000000000000001.jsonl.gz-42.new"));
        keep(0, 0);
        assertThat(left).doesNotExist();
    }

    @Test
    void keepsWhatIsNotAnchoredYet() throws Exception {
        keep(1, 15);
        assertThat(oldest()).isEqualTo(11);
    }

    @Test
    void keepsTheNewestInAnyCase() throws Exception {
        keep(1, 100);
        assertThat(oldest()).isEqualTo(31);
    }

    @Test
    void deletesNothingThatCannotBeAudited() throws Exception {
        trail.fails = true;
        keep(1, 100);
        assertThat(oldest()).isEqualTo(1);
    }

    @Test
    void keepsEverythingByDefault() throws Exception {
        keep(0, 100);
        assertThat(oldest()).isEqualTo(1);
    }
}

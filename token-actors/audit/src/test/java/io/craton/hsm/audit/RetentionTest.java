package io.craton.hsm.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.audit.RetentionPolicy.WhenFull;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.formats.log.Segment;
import io.craton.hsm.formats.log.SegmentFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which records the retention policy deletes. */
class RetentionTest {
    private static final int BYTES = 1000;
    private static final long GIB = 1L << 30;
    private static final OptionalLong NO_COLLECTOR = OptionalLong.empty();

    @TempDir
    private Path temporary;

    private final MemoryTrail trail = new MemoryTrail();
    private SegmentFiles files;
    private long freeBytes = 100 * GIB;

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
        retention(bytes, WhenFull.ALERT_AND_DELETE, false).apply(progress(anchored, OptionalLong.empty(), 0));
    }

    private Retention retention(long bytes, WhenFull whenFull, boolean keepsUnconfirmed) throws IOException {
        return new Retention(
                temporary,
                trail,
                Clock.systemUTC(),
                new RetentionPolicy(bytes, whenFull, keepsUnconfirmed),
                () -> freeBytes);
    }

    private static Retention.Progress progress(long anchored, OptionalLong forwarded, long confirmed) {
        return new Retention.Progress(anchored, forwarded, confirmed, Instant.EPOCH);
    }

    private static String warning(Retention retention, OptionalLong forwarded, long confirmed) throws IOException {
        retention.apply(progress(100, forwarded, confirmed));
        return retention.warning().orElse("");
    }

    private SegmentFiles treeFiles(String... contents) throws IOException {
        SegmentFiles tree = SegmentFiles.ofTree(temporary);
        for (int i = 0; i < contents.length; i++) {
            try (Segment file = tree.begin(10L * i)) {
                file.append(ByteBuffer.wrap(contents[i].getBytes(StandardCharsets.US_ASCII)));
            }
        }
        return tree;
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
                        AuditAction.of(
                                "DeleteAuditRecords", AuditAction.detail("first", 1L), AuditAction.detail("last", 10L)),
                        AuditAction.of(
                                "DeleteAuditRecords",
                                AuditAction.detail("first", 11L),
                                AuditAction.detail("last", 20L)));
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
    void theDefaultLimitFollowsTheDisk() {
        RetentionPolicy policy = new RetentionPolicy(RetentionPolicy.AUTOMATIC, WhenFull.ALERT_AND_DELETE, false);

        assertThat(policy.limitBytes(0, 900 * GIB, 1000 * GIB)).isEqualTo(10 * GIB);
        assertThat(policy.limitBytes(0, 7 * GIB, 8 * GIB)).isEqualTo(2 * GIB);
        assertThat(policy.limitBytes(0, 2 * GIB, 1000 * GIB)).isEqualTo(GIB);
        assertThat(policy.limitBytes(0, 0, 0)).isEqualTo(RetentionPolicy.MIN_BYTES);
        assertThat(policy.limitBytes(5 * GIB, 5 * GIB, 1000 * GIB))
                .as("a full disk does not erase the log")
                .isEqualTo(5 * GIB);
    }

    @Test
    void warnsBeforeItDeletesRecordsThatExistNowhereElse() throws Exception {
        assertThat(warning(retention(9 * BYTES, WhenFull.ALERT_AND_DELETE, false), NO_COLLECTOR, 0))
                .isEmpty();
        assertThat(warning(retention(7 * BYTES, WhenFull.ALERT_AND_DELETE, false), NO_COLLECTOR, 0))
                .contains("deleted although they were not exported");
        assertThat(oldest()).isEqualTo(1);
    }

    @Test
    void staysQuietIfTheRecordsAreSavedOrTheOperatorAcceptsTheirDeletion() throws Exception {
        Retention retention = retention(3 * BYTES + BYTES / 2, WhenFull.ALERT_AND_DELETE, false);

        assertThat(warning(retention, NO_COLLECTOR, 0)).isNotEmpty();
        assertThat(warning(retention, NO_COLLECTOR, 30)).isEmpty();
        assertThat(warning(retention, OptionalLong.of(30), 0)).isEmpty();
        assertThat(warning(retention(3 * BYTES, WhenFull.DELETE, false), NO_COLLECTOR, 0))
                .isEmpty();
    }

    @Test
    void warnsWhileRecordsWaitForACollectorOrAnAuditor() throws Exception {
        assertThat(warning(retention(BYTES, WhenFull.DELETE, false), OptionalLong.of(0), 0))
                .contains("can grow until the disk is full");
        assertThat(warning(retention(BYTES, WhenFull.DELETE, true), NO_COLLECTOR, 0))
                .contains("can grow until the disk is full");
        assertThat(oldest()).isEqualTo(1);
    }

    @Test
    void compressesAndDeletesOldTreeFilesToo() throws Exception {
        SegmentFiles tree = treeFiles("a\n", "b\n", "c\n");
        keep(0, 0);
        assertThat(tree.list()).extracting(SegmentFiles::isCompressed).containsExactly(true, true, false);

        Files.setLastModifiedTime(tree.list().getFirst(), FileTime.fromMillis(1));
        retention(1, WhenFull.DELETE, true).apply(progress(100, NO_COLLECTOR, 0));
        assertThat(tree.list()).as("not exported yet").hasSize(3);

        keep(1, 100);
        assertThat(tree.list()).extracting(SegmentFiles::first).containsExactly(20L);
        assertThat(trail.entries.getFirst().act())
                .isEqualTo(AuditAction.of(
                        "DeleteAuditAnchors", AuditAction.detail("first", 0L), AuditAction.detail("last", 9L)));
    }

    @Test
    void leavesTheTreeFileThatWouldBeContinuedAfterACrash() throws Exception {
        SegmentFiles tree = treeFiles("a\n", "torn");

        keep(1, 100);

        assertThat(tree.list()).extracting(SegmentFiles::isCompressed).containsExactly(false, false);
    }

    @Test
    void keepsEverythingOnRequestAndWarnsBeforeTheDiskIsFull() throws Exception {
        Retention retention = retention(1, WhenFull.STOP, false);
        assertThat(warning(retention, NO_COLLECTOR, 0)).isEmpty();

        freeBytes = 2 * DiskReserve.BYTES - 1;

        assertThat(warning(retention, NO_COLLECTOR, 0)).contains("stop serving after 255 MiB more");
        assertThat(oldest()).isEqualTo(1);
    }

    @Test
    void raisesTheAutomaticLimitWhenTheDiskGetsSpace() throws Exception {
        try (RandomAccessFile newest =
                new RandomAccessFile(files.list().getLast().toFile(), "rw")) {
            newest.setLength(RetentionPolicy.MIN_BYTES);
            freeBytes = DiskReserve.BYTES;
            Retention retention = retention(RetentionPolicy.AUTOMATIC, WhenFull.DELETE, false);

            freeBytes = 100 * GIB;
            newest.setLength(RetentionPolicy.MIN_BYTES + BYTES);
            retention.apply(progress(100, NO_COLLECTOR, 0));
        }

        assertThat(oldest()).isEqualTo(1);
    }
}

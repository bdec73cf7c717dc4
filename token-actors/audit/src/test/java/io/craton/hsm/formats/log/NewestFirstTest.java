package io.craton.hsm.formats.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.audit.AuditLog;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.audit.ChainHead;
import io.craton.hsm.formats.record.AuditRecord;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pages through a log with compressed older segments and a newest segment that is larger than one chunk. */
class NewestFirstTest {
    private static final Instant START = Instant.parse("2026-12-18T12:00:00Z");
    private static final int LAST = 12_000;

    @TempDir
    private Path directory;

    private ChainHead head = ChainHead.before("n1");

    @BeforeEach
    void write() throws IOException {
        SegmentFiles files = new SegmentFiles(directory);
        for (int count : new int[] {100, 100, LAST - 200}) {
            try (Segment segment = files.begin(head.sequence() + 1)) {
                segment.append(ByteBuffer.wrap(records(count)));
            }
        }
        files.compress(files.list().subList(0, files.list().size() - 1));
        assertThat(files.list().getLast().toFile().length()).isGreaterThan(BackwardLogReader.STEP_BYTES);
    }

    /** One record per second; every tenth is different. */
    private byte[] records(int count) {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        for (int i = 0; i < count; i++) {
            long number = head.sequence() + 1;
            ChainHead.Added added = head.add(new AuditEntry(
                    START.plusSeconds(number),
                    Actor.Itself.NODE,
                    AuditAction.of(number % 10 == 0 ? "Tenth" : "Act"),
                    AuditEntry.SUCCESS,
                    ""));
            lines.writeBytes(added.line());
            lines.write('\n');
            head = added.head();
        }
        return lines.toByteArray();
    }

    private static Search search(@Nullable Instant since, @Nullable Instant until, @Nullable String operation) {
        return new Search(since, until, null, operation, null, null, null, Search.Names.ANY);
    }

    private AuditFiles.Page page(Search search, long before, int limit) throws IOException {
        return AuditFiles.at(directory).newest(search, before, limit);
    }

    private List<Long> all(Search search, int limit) throws IOException {
        List<Long> found = new ArrayList<>();
        long next = Long.MAX_VALUE;
        while (next != AuditFiles.Page.NO_MORE) {
            AuditFiles.Page page = page(search, next, limit);
            page.records().stream().map(AuditRecord::sequence).forEach(found::add);
            next = page.next();
        }
        return found;
    }

    private static List<Long> down(long from, long to, long step) {
        return LongStream.iterate(from, number -> number >= to, number -> number - step)
                .boxed()
                .toList();
    }

    @Test
    void pagesHaveEveryRecordOnceAndTheNewestFirst() throws Exception {
        assertThat(all(search(null, null, null), 1000)).isEqualTo(down(LAST, 1, 1));
    }

    @Test
    void findsWhatIsRare() throws Exception {
        assertThat(all(search(null, null, "tenth"), 100)).isEqualTo(down(LAST, 10, 10));
        assertThat(all(search(null, null, "never"), 7)).isEmpty();
    }

    @Test
    void findsATimeInEverySegment() throws Exception {
        for (long from : new long[] {1, 95, 195, 6000, LAST - 9}) {
            Search tenSeconds = search(START.plusSeconds(from), START.plusSeconds(from + 10), null);
            assertThat(all(tenSeconds, 4)).isEqualTo(down(from + 9, from, 1));
        }
    }

    @Test
    void aLogWhoseNewestSegmentIsCompressedContinuesInAnother() throws Exception {
        SegmentFiles files = new SegmentFiles(directory);
        // Simulate a crash before the first record of the newest segment.
        files.begin(head.sequence() + 1).close();
        files.compress(files.list().subList(0, files.list().size() - 1));
        try (AuditLog log = AuditLog.open(directory, "n1", Clock.systemUTC())) {
            assertThat(log.head()).isEqualTo(head);
            assertThat(log.write(
                            new AuditEntry(START, Actor.Itself.NODE, AuditAction.of("After"), AuditEntry.SUCCESS, "")))
                    .isTrue();
            assertThat(page(search(null, null, null), Long.MAX_VALUE, 2).records())
                    .extracting(AuditRecord::operation)
                    .containsExactly("After", "Tenth");
        }
    }
}

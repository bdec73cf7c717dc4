package io.craton.hsm.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.audit.ChainHead;
import io.craton.hsm.formats.log.AuditLogException;
import io.craton.hsm.formats.log.Lines;
import io.craton.hsm.formats.log.Segment;
import io.craton.hsm.formats.log.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node's log on disk. */
class AuditLogTest {
    private static final String NODE = "n1";

    @TempDir
    private Path temporary;

    private static AuditEntry entry(String name) {
        return new AuditEntry(Instant.EPOCH, Actor.Itself.NODE, AuditAction.of(name), AuditEntry.SUCCESS, "");
    }

    private Path directory() {
        return temporary.resolve("audit");
    }

    private AuditLog open() throws AuditLogException {
        return AuditLog.open(directory(), NODE, Clock.systemUTC());
    }

    private List<Path> segments() throws IOException {
        return new SegmentFiles(directory()).list();
    }

    /** All records on disk, in order. Also verifies the chain. */
    private List<String> records() throws IOException {
        List<String> all = new ArrayList<>();
        ChainHead head = ChainHead.before(NODE);
        for (Path file : segments()) {
            try (Lines lines = Lines.of(file)) {
                for (Optional<byte[]> line = lines.next(); line.isPresent(); line = lines.next()) {
                    head = head.after(line.get());
                    all.add(new String(line.get(), StandardCharsets.UTF_8));
                }
                assertThat(lines.restBytes()).isZero();
            }
        }
        return all;
    }

    @Test
    void syncsARecordBeforeAnswering() throws Exception {
        try (AuditLog log = open()) {
            assertThat(log.write(entry("One"))).isTrue();
            assertThat(records()).singleElement().asString().contains("\"One\"");
            assertThat(Files.getPosixFilePermissions(segments().getFirst()))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
    }

    @Test
    void flushesBackgroundWritesPromptly() throws Exception {
        try (AuditLog log = open()) {
            assertThat(log.writeSoon(entry("One"))).isTrue();
            Awaitility.await().until(() -> log.head().sequence() == 1);

            assertThat(records()).hasSize(1);
        }
    }

    @Test
    void keepsTheRecordsOfManyThreadsInOneChain() throws Exception {
        int threads = 8;
        int each = 500;
        try (AuditLog log = open()) {
            CompletableFuture.allOf(IntStream.range(0, threads)
                            .mapToObj(_ -> CompletableFuture.runAsync(() -> {
                                for (int i = 0; i < each; i++) {
                                    assertThat(i % 50 == 0 ? log.write(entry("A")) : log.writeSoon(entry("B")))
                                            .isTrue();
                                }
                            }))
                            .toArray(CompletableFuture[]::new))
                    .join();
        }
        assertThat(records()).hasSize(threads * each);
    }

    @Test
    void continuesWhereItWasAfterACrashAtAnyByte() throws Exception {
        try (AuditLog log = open()) {
            log.write(entry("One"));
            log.write(entry("Two"));
        }
        Path file = segments().getFirst();
        byte[] whole = Files.readAllBytes(file);
        int second = new String(whole, StandardCharsets.UTF_8).indexOf('\n') + 1;
        for (int length = 0; length <= whole.length; length++) {
            Files.write(file, Arrays.copyOf(whole, length));
            try (AuditLog log = open()) {
                assertThat(log.write(entry("Next"))).isTrue();
            }
            int kept = length == whole.length ? 2 : length >= second ? 1 : 0;
            boolean torn = length != 0 && length != second && length != whole.length;
            List<String> records = records();
            assertThat(records).hasSize(kept + (torn ? 1 : 0) + 1);
            if (torn) {
                assertThat(records.get(kept))
                        .contains("{\"CutAuditLog\":{\"bytes\":" + (length - (kept == 0 ? 0 : second)) + ",");
            }
        }
    }

    @Test
    void cutsOffBlocksThatWereNeverWritten() throws Exception {
        try (AuditLog log = open()) {
            log.write(entry("One"));
        }
        Path file = segments().getFirst();
        byte[] whole = Files.readAllBytes(file);
        byte[] longer = Arrays.copyOf(whole, whole.length + 4096);
        System.arraycopy(whole, 0, longer, whole.length + 4096 - whole.length, whole.length);
        Files.write(file, longer);
        try (AuditLog log = open()) {
            log.write(entry("Next"));
        }
        assertThat(records()).hasSize(3).element(1).asString().contains("CutAuditLog");
    }

    @Test
    void refusesALogThatWasChanged() throws Exception {
        try (AuditLog log = open()) {
            log.write(entry("One"));
            log.write(entry("Two"));
            log.write(entry("Three"));
        }
        Path file = segments().getFirst();
        String whole = Files.readString(file);
        Files.writeString(file, whole.replace("\"Two\"", "\"Six\""));
        assertThatThrownBy(this::open)
                .isInstanceOf(AuditLogException.class)
                .hasMessageContaining(file.toString())
                .hasMessageContaining("record 3 of n1 does not continue the log of n1 after 2");
        Files.writeString(file, whole);
        Path other = file.resolveSibling("000000000000000007.jsonl");
        Files.move(file, other);
        assertThatThrownBy(this::open).hasMessageContaining("it begins with record 1");
        Files.write(other, new byte[100]);
        assertThatThrownBy(this::open)
                .hasMessageContaining("the oldest file has no records, and the files before it are missing");
        Files.write(other, new byte[(int) SegmentFiles.MAX_CUT_BYTES + 1]);
        assertThatThrownBy(this::open).hasMessageContaining("a crash cannot explain that many");
    }

    @Test
    void aNodeKeepsADamagedLogAndBeginsANewOne() throws Exception {
        try (AuditLog log = open()) {
            log.write(entry("One"));
            log.write(entry("Two"));
        }
        Path file = segments().getFirst();
        String damaged = Files.readString(file).replace("\"One\"", "\"Ond\"");
        Files.writeString(file, damaged);
        Clock clock = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);

        LogReplacement.open(directory(), directory().resolveSibling("audit.key"), NODE, clock)
                .close();

        Path kept = directory().resolveSibling(directory().getFileName() + "-0.damaged");
        assertThat(kept.resolve(file.getFileName())).hasContent(damaged);
        assertThat(Files.readAllLines(file)).singleElement().asString().contains("ReplaceAuditLog");
    }

    @Test
    void refusesWhileTheDiskIsFullAndLosesNothing() throws Exception {
        FailingDisk disk = new FailingDisk(new SegmentFiles(directory()));
        try (AuditLog log =
                AuditLog.start(ChainHead.before(NODE), null, disk, DiskReserve.of(temporary), AuditLog.DISK_TIMEOUT)) {
            assertThat(log.write(entry("One"))).isTrue();
            disk.room = 100;
            assertThat(log.write(entry("Two"))).isFalse();
            assertThat(log.isWritable()).isFalse();
            assertThat(log.write(entry("Three"))).isFalse();
            assertThat(log.writeSoon(entry("Three"))).isFalse();
            disk.room = Long.MAX_VALUE;
            Awaitility.await().atMost(10, TimeUnit.SECONDS).until(log::isWritable);
            assertThat(log.write(entry("Four"))).isTrue();
        }
        assertThat(records()).hasSize(3);
        assertThat(records().get(1)).contains("\"Two\"");
        assertThat(records().get(2)).contains("\"Four\"");
    }

    @Test
    void startsAgainAfterItEndedWithAFullDisk() throws Exception {
        FailingDisk disk = new FailingDisk(new SegmentFiles(directory()));
        try (AuditLog log =
                AuditLog.start(ChainHead.before(NODE), null, disk, DiskReserve.of(temporary), AuditLog.DISK_TIMEOUT)) {
            assertThat(log.write(entry("One"))).isTrue();
            disk.room = 100;
            assertThat(log.write(entry("Two"))).isFalse();
        }
        try (AuditLog log = open()) {
            assertThat(log.write(entry("Three"))).isTrue();
        }
        assertThat(records()).hasSize(3).element(1).asString().contains("CutAuditLog");
    }

    @Test
    void refusesWhileTheDiskDoesNotAnswer() throws Exception {
        FailingDisk disk = new FailingDisk(new SegmentFiles(directory()));
        try (AuditLog log =
                AuditLog.start(ChainHead.before(NODE), null, disk, DiskReserve.of(temporary), Duration.ofMillis(200))) {
            assertThat(log.write(entry("One"))).isTrue();
            disk.answers = new CountDownLatch(1);
            assertThat(log.write(entry("Two"))).isFalse();
            // On a busy machine the caller may time out before the write starts.
            Awaitility.await().atMost(10, TimeUnit.SECONDS).until(() -> !log.isWritable());
            disk.answers.countDown();
            Awaitility.await().atMost(10, TimeUnit.SECONDS).until(log::isWritable);
        }
        assertThat(records()).hasSize(2);
    }

    @Test
    void refusesInputAfterItsEnd() throws Exception {
        AuditLog log = open();
        log.close();
        assertThat(log.isWritable()).isFalse();
        assertThat(log.write(entry("Late"))).isFalse();
        assertThat(log.writeSoon(entry("Late"))).isFalse();
    }

    /** Writes partial data when it is full, like a real disk. */
    private static final class FailingDisk implements AuditLog.Files {
        private final SegmentFiles files;
        private volatile long room = Long.MAX_VALUE;
        private volatile CountDownLatch answers = new CountDownLatch(0);

        FailingDisk(SegmentFiles files) {
            this.files = files;
        }

        private void awaitAnswer() throws IOException {
            try {
                answers.await();
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
        }

        @Override
        public Segment begin(long first) throws IOException {
            Segment real = files.begin(first);
            return new Segment() {
                private volatile long length;

                @Override
                public String name() {
                    return real.name();
                }

                @Override
                public long length() {
                    return length;
                }

                @Override
                public void append(ByteBuffer bytes) throws IOException {
                    awaitAnswer();
                    if (bytes.remaining() > room) {
                        real.append(bytes.slice(0, (int) room));
                        throw new IOException("No space left on device");
                    }
                    real.append(bytes);
                    length = real.length();
                }

                @Override
                public void truncate(long newLength) throws IOException {
                    real.truncate(newLength);
                    length = newLength;
                }

                @Override
                public void close() throws IOException {
                    real.close();
                }
            };
        }
    }

    @Test
    void acceptsOnlyTheNodesOwnRecordsUntilAFullDiskHasSpaceAgain() throws Exception {
        AtomicLong free = new AtomicLong(DiskReserve.BYTES - 1);
        AuditEntry ofOperator = new AuditEntry(
                Instant.EPOCH, new Actor.Person("alice", ""), AuditAction.of("Status"), AuditEntry.SUCCESS, "");
        SegmentFiles files = new SegmentFiles(directory());
        try (AuditLog log = AuditLog.start(
                ChainHead.before(NODE), null, files::begin, new DiskReserve(free::get), AuditLog.DISK_TIMEOUT)) {
            assertThat(log.isWritable()).isFalse();
            assertThat(log.write(ofOperator)).isFalse();
            assertThat(log.write(entry("DeleteAuditRecords"))).isTrue();

            free.incrementAndGet();
            Awaitility.await().until(log::isWritable);

            assertThat(log.write(ofOperator)).isTrue();
        }
        assertThat(records()).hasSize(2);
    }

    @Test
    void keepsTheRecordsThatItCutsOffAfterZeros() throws Exception {
        try (AuditLog log = open()) {
            List.of("One", "Two", "Three").forEach(name -> log.write(entry(name)));
        }
        byte[] bytes = Files.readAllBytes(segments().getFirst());
        int second = records().getFirst().length() + 1;
        bytes[second + 1] = 0;
        Files.write(segments().getFirst(), bytes);

        open().close();

        assertThat(temporary.resolve("audit-1-" + second + ".damaged"))
                .hasBinaryContent(Arrays.copyOfRange(bytes, second, bytes.length));
    }
}

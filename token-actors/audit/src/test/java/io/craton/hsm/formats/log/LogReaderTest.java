package io.craton.hsm.formats.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.audit.AuditLog;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogReaderTest {
    @TempDir
    Path directory;

    private static List<Long> read(LogReader reader, long first, long last) throws IOException, AuditLogException {
        List<Long> found = new ArrayList<>();
        reader.read(first, last, (link, _) -> found.add(link.sequence()));
        return found;
    }

    @Test
    void continuesWhereItStoppedWithoutReadingWhatCameBefore() throws Exception {
        LogReader reader = new LogReader(directory);
        try (AuditLog log = AuditLog.open(directory, "n1", Clock.systemUTC())) {
            for (int i = 0; i < 3; i++) {
                write(log);
            }
            assertThat(read(reader, 1, 2)).containsExactly(1L, 2L);
            spoilTheFirstRecord();
            assertThat(read(reader, 3, 3)).containsExactly(3L);
            write(log);
            assertThat(read(reader, 4, 4)).containsExactly(4L);
            assertThatThrownBy(() -> read(reader, 1, 4)).isInstanceOf(AuditLogException.class);
        }
    }

    private static void write(AuditLog log) {
        assertThat(log.write(new AuditEntry(
                        Instant.EPOCH, Actor.Itself.NODE, AuditAction.of("SignOfLife"), AuditEntry.SUCCESS, "")))
                .isTrue();
    }

    private void spoilTheFirstRecord() throws IOException {
        Path segment = SegmentFiles.log(directory).getFirst();
        try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {'x'}), 0);
        }
    }
}

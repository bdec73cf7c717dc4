package io.craton.hsm.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests export confirmations by an auditor. */
class ExportProgressTest {
    @TempDir
    private Path directory;

    private AuditLog log;
    private ExportProgress exports;

    @BeforeEach
    void open() throws Exception {
        log = AuditLog.open(directory, "n1", Clock.systemUTC());
        exports = ExportProgress.open(directory);
    }

    @AfterEach
    void close() {
        log.close();
    }

    private Octets write() {
        assertThat(log.write(new AuditEntry(
                        Instant.EPOCH, Actor.Itself.NODE, AuditAction.of("Act"), AuditEntry.SUCCESS, "")))
                .isTrue();
        return log.head().hash();
    }

    @Test
    void trustsAPeerWithTheMatchingRecord() throws Exception {
        write();
        Octets second = write();
        assertThat(exports.confirm(2, second)).isTrue();
        assertThat(exports.confirmed()).isEqualTo(2);
        assertThat(ExportProgress.open(directory).confirmed()).isEqualTo(2);
    }

    @Test
    void rejectsAPeerWithAWrongOrMissingRecord() throws Exception {
        Octets first = write();
        write();
        assertThat(exports.confirm(2, first)).isFalse();
        assertThat(exports.confirm(3, first)).isFalse();
        assertThat(exports.confirmed()).isZero();
    }

    @Test
    void neverGoesBack() throws Exception {
        Octets first = write();
        Octets second = write();
        assertThat(exports.confirm(2, second)).isTrue();
        assertThat(exports.confirm(1, first)).isTrue();
        assertThat(exports.confirmed()).isEqualTo(2);
    }
}

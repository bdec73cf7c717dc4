package io.craton.hsm.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.audit.AuditAction;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OperatorTrailTest {
    private final MemoryTrail log = new MemoryTrail();
    private final OperatorTrail trail = new OperatorTrail(log, Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));

    private boolean refuse(String source, String reason) {
        return trail.refusedAnonymous(source, AuditAction.of("SignIn"), reason, "x".repeat(10_000), "");
    }

    @Test
    void limitsTheRecordsOfOneAddressWithoutHidingOthers() {
        IntStream.range(0, 1_000).forEach(_ -> refuse("192.0.2.1", "UNKNOWN_NAME"));

        assertThat(log.entries).hasSize(DenialLimiter.MAX_RECORDS);
        assertThat(log.entries.getFirst().act().toString()).hasSizeLessThan(300);
        assertThat(refuse("192.0.2.2", "UNKNOWN_NAME")).isTrue();
    }

    @Test
    void limitsTheRecordsOfAllAddressesWithoutHidingOtherReasons() {
        IntStream.range(0, 10_000).forEach(i -> refuse("address " + i, "UNKNOWN_NAME"));

        assertThat(log.entries).hasSize(OperatorTrail.MAX_ANONYMOUS_RECORDS);
        assertThat(refuse("192.0.2.1", "WRONG_CODE")).isTrue();
    }

    @Test
    void recordsHowManyRefusalsGotNoRecordOnceAMinute() {
        trail.recordSuppressed();
        IntStream.range(0, DenialLimiter.MAX_RECORDS + 3).forEach(_ -> refuse("192.0.2.1", "UNKNOWN_NAME"));
        trail.recordSuppressed();
        refuse("192.0.2.1", "UNKNOWN_NAME");
        trail.recordSuppressed();

        assertThat(log.entries).hasSize(DenialLimiter.MAX_RECORDS + 1);
        assertThat(log.entries.getLast().act())
                .isEqualTo(AuditAction.of("SuppressRecords", AuditAction.detail("anonymous_refusals", 3L)));
    }
}

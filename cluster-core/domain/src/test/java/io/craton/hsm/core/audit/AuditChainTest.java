package io.craton.hsm.core.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.Caller;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The hash chain of audit records. */
class AuditChainTest {
    private static final Instant TIME = Instant.parse("2026-12-18T19:20:11.123456789Z");

    private static AuditEntry sign(String mechanism) {
        return new AuditEntry(
                TIME,
                new Actor.Application(new ApplicationId(Octets.wrap(new byte[ApplicationId.BYTES])), Caller.NODE),
                AuditAction.of("Sign", AuditAction.detail("mechanism", mechanism), AuditAction.detail("slot", 3)),
                AuditEntry.SUCCESS,
                "7");
    }

    private static String text(byte[] line) {
        return new String(line, StandardCharsets.UTF_8);
    }

    @Test
    void writesARecordAsItIsDocumented() {
        assertThat(text(ChainHead.before("n1").add(sign("ECDSA")).line()))
                .isEqualTo("{\"node\":\"n1\",\"sequence\":1,\"previous\":\"" + "0".repeat(64)
                        + "\",\"time\":\"2026-12-18T19:20:11.123456Z\",\"actor\":{\"application\":\"" + "0".repeat(32)
                        + "\"},\"operation\":{\"Sign\":{\"mechanism\":\"ECDSA\",\"slot\":3,\"fips_approved\":false}},"
                        + "\"result\":\"Success\",\"request\":\"7\"}");
    }

    @Test
    void indicatesAnApprovedServiceOnlyAfterSuccess() {
        AuditAction approved = AuditAction.of("Sign").asApproved(true).with(List.of(AuditAction.detail("slot", 3)));
        AuditEntry done = new AuditEntry(TIME, Actor.Itself.NODE, approved, AuditEntry.SUCCESS, "");
        AuditEntry refused = new AuditEntry(TIME, Actor.Itself.NODE, approved, "KEY_HANDLE_INVALID", "");
        assertThat(text(ChainHead.before("n1").add(done).line())).contains("\"fips_approved\":true}");
        assertThat(text(ChainHead.before("n1").add(refused).line())).contains("\"fips_approved\":false}");
    }

    @Test
    void keepsTextOfOthersInsideItsQuotes() {
        AuditEntry entry = new AuditEntry(
                TIME, new Actor.Person("a:\"}\\\n\ud800x\ud83d\ude00", "::1"), AuditAction.of("Login"), "Refused", "");
        assertThat(text(ChainHead.before("n1").add(entry).line()))
                .contains("{\"operator\":\"a:\\\"}\\\\\\u000a\\ud800x\ud83d\ude00\",\"source\":\"::1\"}");
    }

    @Test
    void cutsOffTextThatIsTooLong() {
        for (String each : new String[] {"a", "\n", "\udc00", "\ud83d\ude00"}) {
            AuditEntry entry = new AuditEntry(
                    TIME,
                    Actor.Itself.NODE,
                    AuditAction.of("Login", AuditAction.detail("name", each.repeat(100_000))),
                    "Refused",
                    "");
            String line = text(ChainHead.before("n1").add(entry).line());
            assertThat(line)
                    .hasSizeLessThan(JsonText.MAX_VALUE_CHARS + 400)
                    .contains("\u2026\",\"fips_approved\":false}");
        }
    }

    @Test
    void continuesFromWhatItWrote() {
        ChainHead.Added first = ChainHead.before("n1").add(sign("ECDSA"));
        ChainHead.Added second = first.head().add(sign("RSA_PKCS"));
        assertThat(ChainHead.before("n1").after(first.line())).isEqualTo(first.head());
        assertThat(first.head().after(second.line())).isEqualTo(second.head());
        assertThat(second.head().sequence()).isEqualTo(2);
    }

    @Test
    void refusesWhatIsNotTheNextRecord() {
        ChainHead.Added first = ChainHead.before("n1").add(sign("ECDSA"));
        ChainHead.Added second = first.head().add(sign("RSA_PKCS"));
        ChainHead.Added changed = ChainHead.before("n1").add(sign("ECDSA_SHA256"));
        ChainHead.Added ofOther = ChainHead.before("n2").add(sign("ECDSA"));
        assertRefused(ChainHead.before("n1"), second.line());
        assertRefused(first.head(), first.line());
        assertRefused(changed.head(), second.line());
        assertRefused(ChainHead.before("n1"), ofOther.line());
    }

    @Test
    void refusesALineOfAnotherForm() {
        byte[] line = ChainHead.before("n1").add(sign("ECDSA")).line();
        String text = text(line);
        for (String other : new String[] {
            "",
            "{}",
            text.replace("\"sequence\":1", "\"sequence\":01"),
            text.replace("\"sequence\":1", "\"sequence\":+1"),
            text.replace("\"sequence\":1", "\"sequence\":1111111111111111111"),
            text.replace("\"sequence\":1", "\"sequence\": 1"),
            text.replace("\"previous\":\"00", "\"previous\":\"0g"),
            text.replace("\"previous\":\"00", "\"previous\":\"0"),
            text.substring(0, 40)
        }) {
            assertRefused(ChainHead.before("n1"), other.getBytes(StandardCharsets.UTF_8));
        }
    }

    private static void assertRefused(ChainHead head, byte[] line) {
        assertThatThrownBy(() -> head.after(line)).isInstanceOf(CorruptRecordException.class);
    }
}

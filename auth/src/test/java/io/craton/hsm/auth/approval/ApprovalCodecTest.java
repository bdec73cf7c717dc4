package io.craton.hsm.auth.approval;

import static io.craton.hsm.auth.approval.ApprovalSamples.WHOLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.approval.ChangeRequest.Progress;
import io.craton.hsm.core.access.AccessRequest;
import io.craton.hsm.core.access.AccessTerms;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.secret.PasswordVerifier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ApprovalCodecTest {
    private static final Path GOLDEN = Path.of("src/test/resources/io/craton/hsm/auth/approval/approvals-v2.hex");

    @Test
    void writesTheBytesItHasAlwaysWritten() throws IOException {
        String written = ApprovalSamples.EVENTS.stream()
                        .map(event -> event.getClass().getSimpleName() + " "
                                + HexFormat.of().formatHex(ApprovalCodec.encodeEvent(event)) + "\n")
                        .collect(Collectors.joining())
                + "state " + HexFormat.of().formatHex(ApprovalCodec.encode(ApprovalSamples.state())) + "\n";
        if (Boolean.getBoolean("craton.golden.update")) {
            Files.writeString(GOLDEN, written);
        }
        assertThat(written).isEqualTo(Files.readString(GOLDEN));
    }

    @Test
    void readsBackWhatItWroteOfEveryKind() {
        assertThat(ApprovalSamples.EVENTS.stream().<Class<?>>map(Object::getClass))
                .containsAll(Arrays.asList(ApprovalEvent.class.getPermittedSubclasses()));
        assertThat(ApprovalSamples.PROGRESS.stream().<Class<?>>map(Object::getClass))
                .containsExactlyInAnyOrder(Progress.class.getPermittedSubclasses());
        assertThat(ApprovalSamples.EVENTS)
                .allSatisfy(event -> assertThat(ApprovalCodec.decodeEvent(ApprovalCodec.encodeEvent(event)))
                        .isEqualTo(event));
        assertThat(ApprovalCodec.decode(ApprovalCodec.encode(ApprovalSamples.state())))
                .isEqualTo(ApprovalSamples.state());
        assertThat(ApprovalCodec.decode(ApprovalCodec.encode(ChangeRequests.NONE)))
                .isEqualTo(ChangeRequests.NONE);
    }

    @Test
    void refusesOtherVersionsAndWhatIsCutOffOrTooLong() {
        byte[] good = ApprovalCodec.encode(ApprovalSamples.state());
        byte[] newer = good.clone();
        newer[0] = ApprovalCodec.VERSION + 1;
        for (byte[] bad : new byte[][] {
            newer, Arrays.copyOf(good, good.length - 1), Arrays.copyOf(good, good.length + 1), new byte[0]
        }) {
            assertThatExceptionOfType(CorruptRecordException.class).isThrownBy(() -> ApprovalCodec.decode(bad));
        }
    }

    @Test
    void writesNothingThatCouldNotBeReadBack() {
        ChangeRequest good = ApprovalSamples.REQUEST;
        PasswordVerifier weak = new PasswordVerifier(WHOLE.salt(), PasswordVerifier.ITERATIONS - 1, WHOLE.hash());
        assertUnwritten("no id", good);
        assertUnwritten("01", with(good.operation(), good.text(), weak, 2));
        assertUnwritten("01", with("no operation", good.text(), WHOLE, 2));
        assertUnwritten("01", with(good.operation(), good.text(), WHOLE, 0));
        assertUnwritten("01", with(good.operation(), good.text(), WHOLE, ApprovalLimits.MAX_APPROVERS + 1));
        assertUnwritten("01", with(good.operation(), "x".repeat(ApprovalLimits.MAX_TEXT_CHARS + 1), WHOLE, 2));
    }

    @Test
    void damageIsRefusedOrReadButNeverAnotherFailure() {
        Random random = new Random(20_261_220);
        byte[] state = ApprovalCodec.encode(ApprovalSamples.state());
        for (int i = 0; i < 10_000; i++) {
            byte[] bad = damaged(state, random);
            read(() -> ApprovalCodec.encode(ApprovalCodec.decode(bad)));
        }
        for (ApprovalEvent event : ApprovalSamples.EVENTS) {
            byte[] good = ApprovalCodec.encodeEvent(event);
            for (int i = 0; i < 1_000; i++) {
                byte[] bad = damaged(good, random);
                read(() -> ApprovalCodec.encodeEvent(ApprovalCodec.decodeEvent(bad)));
            }
        }
    }

    @Test
    void hasRoomForTheLargestStateTheLimitsAllow() {
        String longName = "é".repeat(OperatorId.MAX_NAME_BYTES / 2 - 1);
        OperatorId longest = new OperatorId("ldap", longName);
        String text = "€".repeat(ApprovalLimits.MAX_TEXT_CHARS);
        AccessTerms terms = AccessTerms.inAdvance(
                List.of(),
                1,
                Duration.ofHours(1),
                IntStream.range(0, AccessTerms.MAX_DIGESTS)
                        .mapToObj("%0128x"::formatted)
                        .toList(),
                text.substring(0, AccessTerms.MAX_REASON_CHARS));
        AccessRequest access = new AccessRequest(
                "a".repeat(64),
                new SlotId(0),
                new ObjectHandle(1),
                // Only escapes, which are ASCII, make a name this long.
                "x".repeat(AccessCodec.MAX_CHARS),
                terms,
                new AccessRequest.Origin(longest.toString(), "pkcs11", text, text));
        ChangeRequests state = ChangeRequests.NONE;
        for (int i = 0; i < ApprovalLimits.MAX_REQUESTS + ApprovalLimits.MAX_ACCESS_REQUESTS; i++) {
            ChangeRequest request = (i < ApprovalLimits.MAX_REQUESTS
                            ? ChangeRequest.asked(
                                    longest,
                                    "x".repeat(100),
                                    text,
                                    WHOLE,
                                    ApprovalLimits.MAX_APPROVERS,
                                    ApprovalSamples.T0)
                            : ChangeRequest.asked(access, ApprovalLimits.MAX_APPROVERS, ApprovalSamples.T0))
                    .with(new Progress.Denied(longest, ApprovalSamples.T0));
            for (int approver = 0; approver < ApprovalLimits.MAX_APPROVERS; approver++) {
                request = request.approvedBy(new OperatorId("ldap", longName + approver), ApprovalSamples.T0);
            }
            for (int use = 0; use < ApprovalLimits.MAX_RECENT_USES; use++) {
                request = request.withUses(
                        it -> it.with(new RecentUses.Use(ApprovalSamples.use(1, 1, 1), ApprovalSamples.T0)));
            }
            state = state.with(state.all().plus("%032x".formatted(i), request));
        }

        assertThat(ApprovalCodec.decode(ApprovalCodec.encode(state))).isEqualTo(state);
    }

    private static ChangeRequest with(String operation, String text, PasswordVerifier whole, int needed) {
        ChangeRequest good = ApprovalSamples.REQUEST;
        return new ChangeRequest(
                good.requester(),
                operation,
                text,
                new ChangeRequest.Change(whole),
                needed,
                good.askedMillis(),
                good.approvals(),
                good.progress());
    }

    private static void assertUnwritten(String id, ChangeRequest request) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ApprovalCodec.encodeEvent(new ApprovalEvent.ApprovalRequested(id, request)));
    }

    private static byte[] damaged(byte[] good, Random random) {
        byte[] bad = good.clone();
        bad[random.nextInt(bad.length)] = (byte) random.nextInt();
        return bad;
    }

    private static void read(Runnable reading) {
        try {
            reading.run();
        } catch (CorruptRecordException e) {
            assertThat(e.getMessage()).isNotBlank();
        }
    }
}

package io.craton.hsm.auth.approval;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.approval.ChangeRequest.Progress;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.secret.PasswordVerifier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.pcollections.TreePMap;

final class ApprovalCodecTest {
    private static final Path GOLDEN = Path.of("src/test/resources/io/craton/hsm/auth/approval/approvals-v1.hex");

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
        PasswordVerifier weak = new PasswordVerifier(
                good.whole().salt(),
                PasswordVerifier.ITERATIONS - 1,
                good.whole().hash());
        assertUnwritten("no id", good);
        assertUnwritten("01", with(good.operation(), good.text(), weak, 2));
        assertUnwritten("01", with("no operation", good.text(), good.whole(), 2));
        assertUnwritten("01", with(good.operation(), good.text(), good.whole(), 0));
        assertUnwritten("01", with(good.operation(), good.text(), good.whole(), ApprovalLimits.MAX_APPROVERS + 1));
        assertUnwritten("01", with(good.operation(), "x".repeat(ApprovalLimits.MAX_TEXT_CHARS + 1), good.whole(), 2));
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
        ChangeRequests state = ChangeRequests.NONE;
        for (int i = 0; i < ApprovalLimits.MAX_REQUESTS; i++) {
            ChangeRequest request = new ChangeRequest(
                    new OperatorId("ldap", longName),
                    "x".repeat(100),
                    "€".repeat(ApprovalLimits.MAX_TEXT_CHARS),
                    ApprovalSamples.WHOLE,
                    ApprovalLimits.MAX_APPROVERS,
                    ApprovalSamples.T0,
                    TreePMap.empty(),
                    new Progress.Denied(new OperatorId("ldap", longName), ApprovalSamples.T0));
            for (int approver = 0; approver < ApprovalLimits.MAX_APPROVERS; approver++) {
                request = request.approvedBy(new OperatorId("ldap", longName + approver), ApprovalSamples.T0);
            }
            state = new ChangeRequests(state.all().plus("%032x".formatted(i), request));
        }
        assertThat(ApprovalCodec.decode(ApprovalCodec.encode(state))).isEqualTo(state);
    }

    private static ChangeRequest with(String operation, String text, PasswordVerifier whole, int needed) {
        ChangeRequest good = ApprovalSamples.REQUEST;
        return new ChangeRequest(
                good.requester(),
                operation,
                text,
                whole,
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

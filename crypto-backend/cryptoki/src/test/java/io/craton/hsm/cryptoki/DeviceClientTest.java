package io.craton.hsm.cryptoki;

import static io.craton.hsm.cryptoki.Cryptoki.CKA_LABEL;
import static io.craton.hsm.cryptoki.TestKeys.PATIENT;
import static io.craton.hsm.cryptoki.TestKeys.assertUnavailable;
import static io.craton.hsm.cryptoki.TestKeys.sign;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Repository;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DeviceClientTest {
    private static DeviceClient answering(byte[] reply) {
        return new DeviceClient((_, _) -> reply.clone(), PATIENT);
    }

    private static byte[] numbers(long... numbers) {
        MessageWriter out = new MessageWriter();
        Arrays.stream(numbers).forEach(out::number);
        return out.toByteArray();
    }

    @Test
    void refusesMalformedReplies() {
        for (byte[] reply : List.of(
                new byte[3],
                numbers(0),
                numbers(0, -1),
                numbers(0, Integer.MAX_VALUE),
                numbers(0, 1L << 32),
                numbers(0, 0, 0))) {
            assertUnavailable(() -> sign(answering(reply), "key"), "malformed");
            assertUnavailable(answering(reply)::describe, "malformed");
        }
    }

    @Test
    void shortensAndEscapesMessages() {
        byte[] reply = DeviceRequest.refusal(new Pkcs11Exception("first\nforged" + "x".repeat(10_000)));

        assertThatThrownBy(answering(reply)::describe).message().hasLineCount(1).hasSizeLessThan(600);
    }

    @Test
    void endsASearchThatNeverEnds() {
        MessageWriter page =
                new MessageWriter().number(0).number(Long.MAX_VALUE).number(1).number(1);
        new Pkcs11Template().bytes(CKA_LABEL, new byte[1 << 20]).write(page);

        assertThatThrownBy(() -> answering(page.toByteArray()).find(new Pkcs11Template()))
                .hasMessageContaining("too many objects");
    }

    @Test
    void theReferenceListsEveryProfile() {
        assertThat(Repository.resolve("docs/reference/devices.md"))
                .content()
                .contains(Stream.of(DeviceProfile.values())
                        .map(it -> "| `%s`%s | %d |"
                                .formatted(it.word(), it.isExperimental() ? " (experimental)" : "", it.sessions()))
                        .toList());
    }
}

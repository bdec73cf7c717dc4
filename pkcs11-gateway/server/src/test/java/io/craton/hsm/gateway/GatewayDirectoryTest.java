package io.craton.hsm.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.gateway.wire.Reply;
import io.craton.hsm.gateway.wire.ReplyHeader;
import io.craton.hsm.gateway.wire.Request;
import io.craton.hsm.gateway.wire.Wire;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
final class GatewayDirectoryTest {
    private static final List<String> TWO = List.of("tls://n1:7106", "tls://n2:7106");

    private final AtomicReference<List<String>> source = new AtomicReference<>(List.of());

    private static GatewayDirectory of(List<String> gateways) {
        return new GatewayDirectory(() -> gateways);
    }

    @Test
    void hasTheSameVersionOnNodesThatKnowTheSame() {
        long version = of(TWO).known().version();

        assertThat(of(TWO).known().version()).isEqualTo(version).isPositive();
        assertThat(of(TWO).hasChangedSince(version)).isFalse();
        assertThat(of(TWO).hasChangedSince(0)).isTrue();
        assertThat(of(TWO.subList(0, 1)).hasChangedSince(version)).isTrue();
    }

    @Test
    void reportsNothingWhileTheStateIsUnknown() {
        assertThat(of(List.of()).hasChangedSince(7)).isFalse();
    }

    @Test
    void leavesOutWhatTheProtocolDoesNotCarry() {
        String longest = "a".repeat(Wire.MAX_GATEWAY_BYTES);

        assertThat(of(List.of(longest, longest + "a")).known().gateways()).containsExactly(new Wire.Gateway(longest));
        assertThat(of(IntStream.rangeClosed(0, Wire.MAX_GATEWAYS)
                                .mapToObj(i -> "tls://n" + i + ":7106")
                                .toList())
                        .known()
                        .gateways())
                .hasSize(Wire.MAX_GATEWAYS);
    }

    @Test
    void isToldToEachConnectionOnce() throws IOException, GatewayStartException {
        try (RunningGateway gateway = RunningGateway.start(settings -> settings, source::get);
                GatewayClient client = gateway.client()) {
            assertThat(flags(client)).isZero();
            source.set(TWO);
            await().untilAsserted(() -> assertThat(flags(client)).isEqualTo(ReplyHeader.GATEWAYS));

            assertThat(client.get(new Request.Gateways(), 0, Reply.Gateways.class)
                            .gateways())
                    .extracting(Wire.Gateway::address)
                    .isEqualTo(TWO);
            assertThat(flags(client)).isZero();
        }
    }

    private static int flags(GatewayClient client) throws IOException {
        return client.ask(new Request.Ping()).header().flags();
    }
}

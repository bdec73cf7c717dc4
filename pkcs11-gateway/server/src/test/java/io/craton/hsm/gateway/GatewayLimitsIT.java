package io.craton.hsm.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.auth.application.ApplicationLimits;
import io.craton.hsm.core.Slice;
import io.craton.hsm.gateway.wire.Cka;
import io.craton.hsm.gateway.wire.Ckr;
import io.craton.hsm.gateway.wire.Frames;
import io.craton.hsm.gateway.wire.Reply;
import io.craton.hsm.gateway.wire.ReplyHeader;
import io.craton.hsm.gateway.wire.Request;
import io.craton.hsm.gateway.wire.RequestHeader;
import io.craton.hsm.gateway.wire.Wire;
import io.craton.hsm.gateway.wire.WireWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Per-application limits and the errors that report them. */
@Timeout(60)
class GatewayLimitsIT {
    private static RunningGateway gateway(int connections, int sessions) throws IOException, GatewayStartException {
        return RunningGateway.start(
                settings -> settings.withLimits(new ApplicationLimits(connections, sessions, Wire.MAX_FRAME_BYTES)));
    }

    @Test
    void redirectsAConnectionOverTheApplicationLimit() throws IOException, GatewayStartException {
        try (RunningGateway gateway = gateway(2, 10);
                GatewayClient one = gateway.client()) {
            GatewayClient two = gateway.client();
            try (GatewayClient three = GatewayClient.connect(gateway.socket)) {
                ReplyHeader refusal = three.greet(GatewayClient.Identity.NONE).header();
                assertThat(refusal.code()).isEqualTo(Ckr.TOKEN_RESOURCE_EXCEEDED);
                assertThat(refusal.flags()).isEqualTo(ReplyHeader.RETRY);
                assertThat(three.isClosedByGateway()).isTrue();
            }
            two.close();
            await().until(() -> gateway.metrics().connectionsOpen() == 1);
            try (GatewayClient again = gateway.client()) {
                assertThat(again.code(new Request.Ping())).isEqualTo(Ckr.OK);
            }
            assertThat(one.code(new Request.Ping())).isEqualTo(Ckr.OK);
        }
    }

    @Test
    void refusesASessionOverTheApplicationLimitFromAnyProcess() throws IOException, GatewayStartException {
        try (RunningGateway gateway = gateway(10, 2);
                GatewayClient one = gateway.client();
                GatewayClient two = gateway.client()) {
            long session = one.get(new Request.OpenSession(0, true), Reply.OpenSession.class)
                    .session();
            assertThat(two.code(new Request.OpenSession(0, true))).isEqualTo(Ckr.OK);

            // A retry after a lost reply.
            assertThat(one.get(new Request.OpenSession(0, true), 1, Reply.OpenSession.class)
                            .session())
                    .isEqualTo(session);
            assertThat(one.code(new Request.OpenSession(0, true))).isEqualTo(Ckr.SESSION_COUNT);
            assertThat(two.code(new Request.OpenSession(1, true))).isEqualTo(Ckr.SESSION_COUNT);
            assertThat(gateway.metrics().requestsRefused()).isEqualTo(2);

            assertThat(one.code(new Request.CloseSession(session))).isEqualTo(Ckr.OK);
            assertThat(two.code(new Request.OpenSession(0, true))).isEqualTo(Ckr.OK);
        }
    }

    @Test
    void aLongRequestThatFindsNoRoomIsRefusedAndTheConnectionContinues() throws IOException, GatewayStartException {
        try (RunningGateway gateway = gateway(10, 10);
                GatewayClient two = gateway.client()) {
            GatewayClient one = gateway.client();
            one.send(Arrays.copyOf(longPing(Wire.MAX_FRAME_BYTES), 100_000));

            // Fails as soon as the gateway has started reading the other frame.
            await().until(() -> codeOfLongPing(two) == Ckr.DEVICE_MEMORY);
            assertThat(two.code(new Request.Ping())).isEqualTo(Ckr.OK);

            one.close();
            await().until(() -> gateway.metrics().connectionsOpen() == 1);
            assertThat(codeOfLongPing(two)).isEqualTo(Ckr.OK);
        }
    }

    @Test
    void aLongReplyThatIsNotReadCountsAgainstItsApplication() throws IOException, GatewayStartException {
        try (RunningGateway gateway = gateway(10, 10);
                GatewayClient one = gateway.client();
                GatewayClient two = gateway.client()) {
            Request stalled = longRead(one);
            Request other = longRead(two);
            WireWriter out = new WireWriter();
            Frames.write(out, new RequestHeader(stalled.type(), 0, 9, 9, 5_000), stalled);
            one.send(out.copy());

            await().until(() -> gateway.hsm.requestMemory().use().usedBytes() > 0);
            assertThat(two.code(other)).isEqualTo(Ckr.DEVICE_MEMORY);

            assertThat(one.receive().header().code()).isEqualTo(Ckr.OK);
            await().until(() -> two.code(other) == Ckr.OK);
        }
    }

    /** A short request whose reply has almost the maximum size. */
    private static Request longRead(GatewayClient client) throws IOException {
        long session = client.get(new Request.OpenSession(0, true), Reply.OpenSession.class)
                .session();
        List<Wire.Attribute> template = List.of(
                new Wire.Attribute(Cka.CLASS, Slice.of(new byte[Long.BYTES])),
                new Wire.Attribute(Cka.VALUE, Slice.of(new byte[65_536])));
        long object = client.get(new Request.CreateObject(session, template), Reply.CreateObject.class)
                .object();
        return new Request.GetAttributes(
                session, object, LongStream.generate(() -> Cka.VALUE).limit(16).toArray());
    }

    private static long codeOfLongPing(GatewayClient client) throws IOException {
        client.send(longPing(50_000));
        return client.receive().header().code();
    }

    /** A frame of the given size, padded with an unknown extension. */
    private static byte[] longPing(int bytes) {
        WireWriter out = new WireWriter();
        Frames.write(out, new RequestHeader(Wire.TYPE_PING, 0, 1, 1, 5_000), new Request.Ping());
        byte[] frame = Arrays.copyOf(out.copy(), Frames.PREFIX_BYTES + bytes);
        int extensions = Frames.PREFIX_BYTES + RequestHeader.BYTES;
        ByteBuffer buffer = ByteBuffer.wrap(frame).order(ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(0, bytes);
        buffer.putShort(extensions, (short) 1);
        buffer.putShort(extensions + 2, (short) 0x7fff);
        buffer.putInt(extensions + 4, frame.length - extensions - 8);
        return frame;
    }
}

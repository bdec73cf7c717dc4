package io.craton.hsm.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.tls.HandshakeQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.buffer.Unpooled;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.SimpleChannelInboundHandler;
import org.apache.ratis.thirdparty.io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

class HandshakeGateTest {
    private final HandshakeQueue queue = HandshakeQueue.forEventLoops();
    private final List<EmbeddedChannel> connections = new ArrayList<>();
    private final AtomicLong charged = new AtomicLong();

    /** The source and the length of each input that has passed. */
    private final List<String> passed = new ArrayList<>();

    @Test
    void letsAddressesTakeTurns() {
        for (int bytes = 1; bytes <= 4; bytes++) {
            send(connect("stranger"), bytes);
        }
        send(connect("member"), 5);
        assertThat(passed).isEmpty();

        runEventLoops();

        assertThat(passed).containsExactly("stranger 1", "stranger 2", "member 5", "stranger 3", "stranger 4");
    }

    @Test
    void doesNoWorkForAConnectionThatHasClosed() {
        send(connect("first"), 1);
        EmbeddedChannel gone = connect("gone");
        send(gone, 2);
        send(connect("last"), 3);

        var _ = gone.close();
        runEventLoops();

        assertThat(passed).containsExactly("first 1", "last 3");
    }

    @Test
    void closesAConnectionThatSendsTooMuchBeforeItsTurn() {
        send(connect("first"), 1);
        EmbeddedChannel connection = connect("stranger");

        send(connection, HandshakeGate.MAX_HELD_BYTES);
        assertThat(connection.isOpen()).isTrue();
        assertThat(charged).hasValueGreaterThan(HandshakeGate.MAX_HELD_BYTES);

        send(connection, 1);
        assertThat(connection.isOpen()).isFalse();
    }

    private EmbeddedChannel connect(String source) {
        EmbeddedChannel connection = new EmbeddedChannel(new SimpleChannelInboundHandler<ByteBuf>() {
            @Override
            protected void channelRead0(ChannelHandlerContext context, ByteBuf input) {
                passed.add(source + " " + input.readableBytes());
            }
        });
        connection.pipeline().addFirst(new HandshakeGate(connection, source, queue, charged::addAndGet));
        connections.add(connection);
        return connection;
    }

    private static void send(EmbeddedChannel connection, int bytes) {
        connection.pipeline().fireChannelRead(Unpooled.wrappedBuffer(new byte[bytes]));
    }

    private void runEventLoops() {
        connections.forEach(_ -> connections.forEach(EmbeddedChannel::runPendingTasks));
    }
}

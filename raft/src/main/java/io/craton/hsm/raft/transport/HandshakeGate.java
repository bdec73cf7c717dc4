package io.craton.hsm.raft.transport;

import io.craton.hsm.core.tls.HandshakeQueue;
import io.craton.hsm.core.tls.OpenConnections;
import java.util.function.LongConsumer;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.buffer.Unpooled;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.SimpleChannelInboundHandler;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;

/**
 * Holds back the input of one connection until its turn in the {@link HandshakeQueue}. It stands before TLS in the
 * pipeline, and removes itself after the handshake. Used only by the connection's event loop.
 */
final class HandshakeGate extends SimpleChannelInboundHandler<ByteBuf> {
    /** Far more than a member sends before it waits for an answer. A connection that sends more is closed. */
    static final int MAX_HELD_BYTES = OpenConnections.CONNECTION_BYTES / 2;

    private final Channel connection;
    private final HandshakeQueue queue;
    private final HandshakeQueue.Step step;
    private final LongConsumer charge;

    /** A copy, because each byte could otherwise keep a whole receive buffer. */
    private final ByteBuf held = Unpooled.buffer(0, MAX_HELD_BYTES);

    private boolean hasBegun;

    /** @param charge gets the bytes by which the buffer grows; it never shrinks */
    HandshakeGate(Channel connection, String source, HandshakeQueue queue, LongConsumer charge) {
        super(ByteBuf.class);
        this.connection = connection;
        this.queue = queue;
        this.charge = charge;
        this.step = new HandshakeQueue.Step(source, connection.eventLoop(), this::passOn);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf input) {
        if (input.readableBytes() > held.maxWritableBytes()) {
            var _ = context.close();
        } else {
            int before = held.capacity();
            held.writeBytes(input);
            queue.add(step, hasBegun);
            charge.accept(held.capacity() - before);
        }
    }

    private void passOn() {
        ChannelHandlerContext context = connection.pipeline().context(this);
        if (context == null || !connection.isActive() || !held.isReadable()) {
            return;
        }
        ByteBuf input = held.copy();
        held.clear();
        hasBegun = true;
        context.fireChannelRead(input).fireChannelReadComplete();
        if (connection.pipeline().get(SslHandler.class) instanceof SslHandler tls
                && tls.handshakeFuture().isSuccess()) {
            connection.pipeline().remove(this);
        }
    }

    /** Netty also calls this when the connection has closed. */
    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        queue.remove(step);
        held.release();
    }
}

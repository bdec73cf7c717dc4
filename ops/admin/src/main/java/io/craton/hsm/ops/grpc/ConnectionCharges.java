package io.craton.hsm.ops.grpc;

import io.craton.hsm.core.tls.OpenConnections;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelDuplexHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import java.net.SocketAddress;

/**
 * Tells {@link OpenConnections} what a connection holds, and when it has no calls. It is the first handler of the
 * connection, below TLS. Used only by the event loop.
 */
final class ConnectionCharges extends ChannelDuplexHandler {
    /** Each of the shortest frames and headers is kept in objects that are many times as long. */
    private static final int HELD_PER_BYTE_READ = 16;

    /** The responses that gRPC buffers for a client that does not read. */
    private static final int CALL_BYTES = 48 << 10;

    private final OpenConnections open;
    private final SocketAddress peer;

    /** The most calls at a time since the connection last had none. */
    private int chargedCalls;

    ConnectionCharges(OpenConnections open, SocketAddress peer) {
        this.open = open;
        this.peer = peer;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof ByteBuf bytes) {
            open.charge(peer, (long) HELD_PER_BYTE_READ * bytes.readableBytes());
        }
        context.fireChannelRead(message);
        countCalls(context);
    }

    @Override
    public void flush(ChannelHandlerContext context) {
        context.flush();
        countCalls(context);
    }

    private void countCalls(ChannelHandlerContext context) {
        Http2ConnectionHandler http = context.pipeline().get(Http2ConnectionHandler.class);
        int calls = http == null ? 0 : http.connection().numActiveStreams();
        if (calls > chargedCalls) {
            if (chargedCalls == 0) {
                open.requestBegan(peer);
            }
            int more = calls - chargedCalls;
            chargedCalls = calls;
            open.charge(peer, (long) CALL_BYTES * more);
        } else if (calls == 0 && chargedCalls > 0) {
            chargedCalls = 0;
            open.requestEnded(peer, context.channel().isWritable());
        }
    }
}

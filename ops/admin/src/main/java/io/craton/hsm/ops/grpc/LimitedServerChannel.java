package io.craton.hsm.ops.grpc;

import io.craton.hsm.core.tls.OpenConnections;
import io.craton.hsm.core.tls.RefusedHandshakes;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Reports each connection to {@link OpenConnections}, keyed by its remote address, to enforce the limit. */
final class LimitedServerChannel extends NioServerSocketChannel {
    private final RefusedHandshakes refusedHandshakes =
            new RefusedHandshakes(LoggerFactory.getLogger(LimitedServerChannel.class)::warn);
    private final OpenConnections open;

    LimitedServerChannel(OpenConnections open) {
        this.open = open;
    }

    @Override
    protected int doReadMessages(List<Object> accepted) throws Exception {
        int count = super.doReadMessages(accepted);
        if (count <= 0) {
            return count;
        }
        Channel connection = (Channel) accepted.getLast();
        SocketAddress peer = connection.remoteAddress();
        if (!(peer instanceof InetSocketAddress address)) {
            // The connection is already closed.
            return count;
        }
        Runnable ended = open.opened(peer, address.getAddress(), () -> close(connection));
        var _ = connection.closeFuture().addListener(_ -> {
            ended.run();
            if (connection.pipeline().get(SslHandler.class) instanceof SslHandler handler) {
                refusedHandshakes.note(
                        localAddress(), peer, handler.handshakeFuture().cause());
            }
        });
        connection.pipeline().addFirst(new ConnectionCharges(open, peer));

        return count;
    }

    /**
     * Waits until the event loop, which all connections share, has registered the connection. Closing begins below TLS,
     * which would wait for a client that does not read.
     */
    private void close(Channel connection) {
        eventLoop().execute(() -> {
            ChannelHandlerContext first = connection.pipeline().firstContext();
            var _ = first == null ? connection.close() : first.close();
        });
    }
}

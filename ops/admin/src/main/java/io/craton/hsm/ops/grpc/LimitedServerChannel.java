package io.craton.hsm.ops.grpc;

import io.craton.hsm.core.tls.OpenConnections;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;

/** Reports each connection to {@link OpenConnections}, keyed by its remote address, to enforce the limit. */
final class LimitedServerChannel extends NioServerSocketChannel {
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
        open.opened(peer, address.getAddress(), () -> close(connection));
        var _ = connection.closeFuture().addListener(_ -> open.closed(peer));
        if (!connection.isOpen()) {
            accepted.removeLast();
            return 0;
        }
        return count;
    }

    /** A newly accepted channel has no event loop yet, so its socket is closed directly. */
    private static void close(Channel connection) {
        if (connection.isRegistered()) {
            var _ = connection.close();
        } else {
            connection.unsafe().closeForcibly();
        }
    }
}

package io.craton.hsm.raft.transport;

import io.craton.hsm.core.tls.AddressBlock;
import io.craton.hsm.core.tls.HandshakeQueue;
import io.craton.hsm.core.tls.OpenConnections;
import io.craton.hsm.core.tls.RefusedHandshakes;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.thirdparty.io.grpc.Attributes;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.ServerTransportFilter;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcHttp2ConnectionHandler;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiators;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelConfig;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandler;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoop;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;
import org.apache.ratis.thirdparty.io.netty.util.AsciiString;
import org.slf4j.LoggerFactory;

/**
 * Reports the connections of the Raft port to {@link OpenConnections}, and queues their handshakes. It wraps the TLS
 * negotiation, which is the only place where gRPC shows a connection before its handshake. Thread-safe.
 */
public final class PeerAdmission extends ServerTransportFilter implements ProtocolNegotiator {
    private final OpenConnections open = OpenConnections.ofMembers();
    private final HandshakeQueue handshakes = HandshakeQueue.forEventLoops();
    private final RefusedHandshakes refusedHandshakes =
            new RefusedHandshakes(LoggerFactory.getLogger(PeerAdmission.class)::warn);
    private final AtomicBoolean isFirstConnection = new AtomicBoolean(true);
    private final ProtocolNegotiator tls;

    private PeerAdmission(SslContext tls) {
        this.tls = InternalProtocolNegotiators.serverTls(tls);
    }

    /** @param tls requires a client certificate */
    public static NettyServerBuilder secure(NettyServerBuilder builder, SslContext tls) {
        PeerAdmission admission = new PeerAdmission(tls);
        return builder.protocolNegotiator(admission).addTransportFilter(admission);
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        return new ChannelHandlerAdapter() {
            @Override
            public void handlerAdded(ChannelHandlerContext context) {
                opened(context.channel());
                context.pipeline().replace(this, null, tls.newHandler(grpc));
            }
        };
    }

    private void opened(Channel connection) {
        // gRPC does not show the listening channel in any other way.
        if (isFirstConnection.getAndSet(false)) {
            connection.parent().pipeline().addFirst(new AcceptThrottle());
        }
        // The address is missing if the connection is already closed.
        if (connection.remoteAddress() instanceof InetSocketAddress peer) {
            Runnable ended = open.opened(peer, peer.getAddress(), () -> {
                var _ = connection.close();
            });
            var _ = connection.closeFuture().addListener(_ -> {
                ended.run();
                if (connection.pipeline().get(SslHandler.class) instanceof SslHandler handler) {
                    refusedHandshakes.note(
                            connection.parent().localAddress(),
                            peer,
                            handler.handshakeFuture().cause());
                }
            });
            String source = AddressBlock.ofClient(peer.getAddress());
            connection
                    .pipeline()
                    .addFirst(new HandshakeGate(connection, source, handshakes, bytes -> open.charge(peer, bytes)));
        }
    }

    @Override
    public Attributes transportReady(Attributes connection) {
        SocketAddress peer = connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        if (peer != null) {
            var _ = open.identified(peer);
        }
        return connection;
    }

    @Override
    public AsciiString scheme() {
        return tls.scheme();
    }

    @Override
    public void close() {
        tls.close();
    }

    /**
     * Accepts the next connection only after an event loop has taken over the previous one. Otherwise connections that
     * nobody has counted yet would pile up and use all file descriptors.
     */
    static final class AcceptThrottle extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext listener, Object accepted) {
            listener.fireChannelRead(accepted);
            EventLoop eventLoop = ((Channel) accepted).eventLoop();
            ChannelConfig settings = listener.channel().config().setAutoRead(false);
            eventLoop.execute(() -> listener.executor().execute(() -> settings.setAutoRead(true)));
        }
    }
}

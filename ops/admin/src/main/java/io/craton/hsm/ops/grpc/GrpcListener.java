package io.craton.hsm.ops.grpc;

import io.craton.hsm.core.tls.OpenConnections;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.http.SessionGate;
import io.craton.hsm.listener.ListenerSettings;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.OperatorInterface;
import io.craton.hsm.ops.route.Route;
import io.grpc.Attributes;
import io.grpc.Codec;
import io.grpc.DecompressorRegistry;
import io.grpc.Grpc;
import io.grpc.Server;
import io.grpc.ServerTransportFilter;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * The gRPC listener for operators. It uses the JDK's TLS 1.3 with the certificate of the administration API, and runs
 * each call on a virtual thread. Thread-safe.
 */
public final class GrpcListener implements AutoCloseable {
    static final int MAX_MESSAGE_BYTES = 64 * 1024;

    private static final int MAX_CALLS_PER_CONNECTION = 16;
    private static final int MAX_METADATA_BYTES = 16 * 1024;

    private static final Duration IDLE = Duration.ofMinutes(5);

    /** After this time, a client must reconnect for its next call. */
    private static final Duration MAX_AGE = Duration.ofHours(1);

    private static final Duration MAX_FOLLOW_DURATION = Duration.ofHours(1);

    /** Idle time after which the server sends a keep-alive ping. */
    private static final Duration KEEP_ALIVE = Duration.ofMinutes(1);

    private static final Duration KEEP_ALIVE_ANSWER = Duration.ofSeconds(20);

    /** Clients that ping more often are disconnected. */
    private static final Duration KEEP_ALIVE_PERMITTED = Duration.ofSeconds(30);

    private static final int MAX_RESETS = 200;
    private static final int RESETS_SECONDS = 30;
    private static final Duration STOP = Duration.ofSeconds(2);

    /** Held here, like the next one, or it would lose its settings. */
    private static final Logger TRANSPORT_LOG = Logger.getLogger("io.grpc.netty.shaded.io.grpc.netty");

    private static final Logger CALL_LOG = Logger.getLogger("io.grpc.internal.SerializingExecutor");

    private final Streams streams = new Streams();
    private final OpenConnections open = OpenConnections.ofOperators();
    private final HealthReporter health;
    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("craton-grpc", true), NioIoHandler.newFactory());
    private final Server server;

    private GrpcListener(
            ListenerSettings settings,
            SslContext tls,
            SessionGate gate,
            OperatorTrail trail,
            NodeAccess node,
            List<Route<?, ?>> routes,
            Duration maxFollowDuration) {
        List<Route<?, ?>> all = new ArrayList<>(routes);
        all.add(AuditSubscription.route(node));
        RouteForwarder forwarder = new RouteForwarder(new RouteCaller(all, trail, OperatorInterface.GRPC, gate));
        this.health = new HealthReporter(node, trail);
        this.server = limited(NettyServerBuilder.forAddress(new InetSocketAddress(settings.host(), settings.port())))
                .channelFactory(() -> new LimitedServerChannel(open))
                .bossEventLoopGroup(loop)
                .workerEventLoopGroup(loop)
                .sslContext(tls)
                .executor(call -> Thread.ofVirtual().name("craton-grpc-call").start(call))
                .addTransportFilter(new ServerTransportFilter() {
                    @Override
                    public Attributes transportReady(Attributes connection) {
                        if (connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress peer
                                && !Callers.chain(connection).isEmpty()) {
                            open.identified(peer);
                        }
                        return connection;
                    }
                })
                .intercept(new Callers(gate, open))
                .addService(new AuditService(forwarder, node, gate, streams, maxFollowDuration))
                .addService(new ClusterService(forwarder))
                .addService(health.service())
                .addService(ProtoReflectionServiceV1.newInstance())
                .build();
    }

    /**
     * Starts listening.
     *
     * @param routes of the administration API, which answer the calls
     * @throws IOException with a one-line message if the address cannot be bound
     */
    public static GrpcListener start(
            ListenerSettings settings, SessionGate gate, OperatorTrail trail, NodeAccess node, List<Route<?, ?>> routes)
            throws IOException {
        return start(settings, gate, trail, node, routes, MAX_FOLLOW_DURATION);
    }

    static GrpcListener start(
            ListenerSettings settings,
            SessionGate gate,
            OperatorTrail trail,
            NodeAccess node,
            List<Route<?, ?>> routes,
            Duration maxFollowDuration)
            throws IOException {
        // gRPC prints a stack trace for every malformed stream or message, and anyone can send those.
        TRANSPORT_LOG.setLevel(Level.SEVERE);
        CALL_LOG.setFilter(entry -> !(entry.getThrown() instanceof StatusRuntimeException));
        GrpcListener listener =
                new GrpcListener(settings, tls(settings.tls()), gate, trail, node, routes, maxFollowDuration);
        try {
            listener.server.start();
            return listener;
        } catch (IOException e) {
            listener.close();
            throw new IOException("gRPC cannot listen on " + settings.host() + ":" + settings.port(), e);
        }
    }

    private static NettyServerBuilder limited(NettyServerBuilder builder) {
        return builder.maxInboundMessageSize(MAX_MESSAGE_BYTES)
                // A connection is charged for the bytes that it sends, and not for what they would inflate to.
                .decompressorRegistry(DecompressorRegistry.emptyInstance().with(Codec.Identity.NONE, false))
                .maxInboundMetadataSize(MAX_METADATA_BYTES)
                .maxConcurrentCallsPerConnection(MAX_CALLS_PER_CONNECTION)
                .maxRstFramesPerWindow(MAX_RESETS, RESETS_SECONDS)
                .flowControlWindow(MAX_MESSAGE_BYTES)
                .maxConnectionIdle(IDLE.toSeconds(), TimeUnit.SECONDS)
                .maxConnectionAge(MAX_AGE.toSeconds(), TimeUnit.SECONDS)
                .maxConnectionAgeGrace(MAX_FOLLOW_DURATION.plusMinutes(1).toSeconds(), TimeUnit.SECONDS)
                .keepAliveTime(KEEP_ALIVE.toSeconds(), TimeUnit.SECONDS)
                .keepAliveTimeout(KEEP_ALIVE_ANSWER.toSeconds(), TimeUnit.SECONDS)
                .permitKeepAliveTime(KEEP_ALIVE_PERMITTED.toSeconds(), TimeUnit.SECONDS);
    }

    /** The client certificate is optional. Each handshake uses the latest server certificate. */
    private static SslContext tls(RenewableTls tls) throws IOException {
        return GrpcSslContexts.configure(SslContextBuilder.forServer(tls.keyManager()), SslProvider.JDK)
                .trustManager(tls.trustManager())
                .clientAuth(ClientAuth.OPTIONAL)
                .protocols("TLSv1.3")
                .build();
    }

    /** The port that this listener is bound to. */
    public int port() {
        return server.getPort();
    }

    /** The number of open streams. */
    int streams() {
        return streams.open();
    }

    /** Stops listening and waits up to two seconds for requests in progress. */
    @Override
    public void close() {
        health.close();
        streams.close();
        server.shutdown();
        try {
            if (!server.awaitTermination(STOP.toMillis(), TimeUnit.MILLISECONDS)) {
                server.shutdownNow();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            server.shutdownNow();
        }
        var _ = loop.shutdownGracefully(0, STOP.toMillis(), TimeUnit.MILLISECONDS);
    }
}

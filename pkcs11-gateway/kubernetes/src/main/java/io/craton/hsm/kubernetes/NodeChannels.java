package io.craton.hsm.kubernetes;

import io.craton.hsm.core.tls.NodeTrust;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.TlsFilesException;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import java.net.URI;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** A channel to each node. They connect when they are used, and are replaced when the TLS files change. Thread-safe. */
final class NodeChannels implements AutoCloseable {
    private static final Logger LOG = Logger.getLogger(NodeChannels.class.getName());
    private static final int CONNECT_MILLIS = 3_000;

    /** Below the 30 seconds after which a node closes an idle connection. */
    private static final int IDLE_SECONDS = 25;

    /** A connection whose peer has vanished is closed after twice this time. */
    private static final int KEEP_ALIVE_SECONDS = 10;

    /** The PEM files of a client certificate. */
    record Identity(Path certificate, Path privateKey) {}

    private record Certificates(List<X509Certificate> authorities, List<X509Certificate> own) {}

    private final List<URI> nodes;
    private final Path authorities;
    private final @Nullable Identity identity;

    private @Nullable Certificates loaded;
    private List<ManagedChannel> channels = List.of();
    private boolean hasWarned;

    NodeChannels(List<URI> nodes, Path authorities, @Nullable Identity identity) throws SSLException {
        this.nodes = List.copyOf(nodes);
        this.authorities = authorities;
        this.identity = identity;
        reload();
    }

    /** In the order of the nodes. While files are being replaced and do not fit together, the earlier ones apply. */
    synchronized List<ManagedChannel> current() {
        try {
            reload();
            hasWarned = false;
        } catch (TlsFilesException | SSLException e) {
            if (!hasWarned) {
                LOG.warning("The earlier TLS files stay in use: " + e.getMessage());
            }
            hasWarned = true;
        }
        return channels;
    }

    private void reload() throws SSLException {
        Certificates found = new Certificates(
                PemFiles.certificates(authorities),
                identity == null ? List.of() : PemFiles.certificates(identity.certificate()));
        if (found.equals(loaded)) {
            return;
        }
        SslContextBuilder builder = GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
                .protocols("TLSv1.3")
                .trustManager(new NodeTrust(found.authorities()));
        if (identity != null) {
            builder.keyManager(
                    PemFiles.privateKey(identity.privateKey(), found.own().getFirst()), found.own());
        }
        SslContext tls = builder.build();
        channels.forEach(ManagedChannel::shutdown);
        channels = nodes.stream().map(node -> open(node, tls)).toList();
        loaded = found;
    }

    private static ManagedChannel open(URI node, SslContext tls) {
        ManagedChannel channel = NettyChannelBuilder.forAddress(node.getHost(), node.getPort())
                .sslContext(tls)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .idleTimeout(IDLE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                .disableRetry()
                .build();
        // The first handshake of a JVM is slow, so it starts before the first request.
        channel.getState(true);
        return channel;
    }

    @Override
    public synchronized void close() {
        channels.forEach(ManagedChannel::shutdownNow);
    }
}

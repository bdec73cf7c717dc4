package io.craton.hsm.raft.replica;

import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.TlsMaterial;
import io.craton.hsm.raft.RaftStartException;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSessionContext;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcSslContexts;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBufAllocator;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ApplicationProtocolNegotiator;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ClientAuth;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContextBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;

/**
 * The server TLS context for Raft peers: TLS 1.3, with a required client certificate from the cluster's CA. New TLS
 * material gets a new context. Otherwise a peer could resume an earlier session that was authenticated by a CA that is
 * no longer trusted.
 */
final class PeerTls extends SslContext {
    static {
        // Disables session resumption for clients too. The property is read once, when the first context is created.
        System.setProperty(SslContext.class.getPackageName() + ".openssl.sessionCacheClient", "false");
    }

    private final RenewableTls tls;

    /** Guarded by this, like the next field. */
    private TlsMaterial material;

    private SslContext context;

    PeerTls(RenewableTls tls) {
        this.tls = tls;
        this.material = tls.current();
        this.context = contextOf(tls);
    }

    /** The client TLS configuration for connecting to peers. */
    static GrpcTlsConfig clientConfig(PeerCertificates peers) {
        return new GrpcTlsConfig(peers.tls().keyManager(), peers.tls().trustManager(peers::isDialled), true);
    }

    private static SslContext contextOf(RenewableTls tls) {
        try {
            return GrpcSslContexts.configure(SslContextBuilder.forServer(tls.keyManager()), SslProvider.OPENSSL)
                    .clientAuth(ClientAuth.REQUIRE)
                    .trustManager(tls.trustManager())
                    .protocols("TLSv1.3")
                    .build();
        } catch (SSLException e) {
            throw new RaftStartException("TLS between nodes cannot be set up: " + e.getMessage(), e);
        }
    }

    private synchronized SslContext current() {
        TlsMaterial latest = tls.current();
        if (latest != material) {
            context = contextOf(tls);
            material = latest;
        }
        return context;
    }

    @Override
    public boolean isClient() {
        return false;
    }

    @Override
    public List<String> cipherSuites() {
        return current().cipherSuites();
    }

    @Override
    public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
        return current().applicationProtocolNegotiator();
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator allocator) {
        return current().newEngine(allocator);
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator allocator, String peerHost, int peerPort) {
        return current().newEngine(allocator, peerHost, peerPort);
    }

    @Override
    public SSLSessionContext sessionContext() {
        return current().sessionContext();
    }
}

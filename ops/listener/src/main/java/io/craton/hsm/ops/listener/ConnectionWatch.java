package io.craton.hsm.ops.listener;

import io.craton.hsm.core.tls.OpenConnections;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.io.ssl.SslHandshakeListener;
import org.eclipse.jetty.util.thread.Scheduler;

/**
 * Reports the connections of a Jetty connector to {@link OpenConnections}, and closes those whose handshake times out.
 * Thread-safe.
 */
final class ConnectionWatch implements Connection.Listener {
    private static final Duration HANDSHAKE = Duration.ofSeconds(5);

    private final OpenConnections open;
    private final Scheduler scheduler;

    ConnectionWatch(OpenConnections open, Scheduler scheduler) {
        this.open = open;
        this.scheduler = scheduler;
    }

    @Override
    public void onOpened(Connection connection) {
        if (connection instanceof SslConnection tls
                && tls.getEndPoint().getRemoteSocketAddress() instanceof InetSocketAddress peer) {
            EndPoint socket = tls.getEndPoint();
            Scheduler.Task deadline = scheduler.schedule(socket::close, HANDSHAKE.toMillis(), TimeUnit.MILLISECONDS);
            tls.addHandshakeListener(new SslHandshakeListener() {
                @Override
                public void handshakeSucceeded(Event event) {
                    deadline.cancel();
                    if (!certificates(event.getSSLEngine().getSession()).isEmpty()) {
                        open.identified(tls);
                    }
                }
            });
            open.opened(tls, peer.getAddress(), socket::close);
        }
    }

    static List<X509Certificate> certificates(SSLSession session) {
        try {
            return Stream.of(session.getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (SSLPeerUnverifiedException e) {
            // The client presented no certificate.
            return List.of();
        }
    }

    @Override
    public void onClosed(Connection connection) {
        open.closed(connection);
    }
}

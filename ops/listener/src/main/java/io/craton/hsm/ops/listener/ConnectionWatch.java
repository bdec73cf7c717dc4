package io.craton.hsm.ops.listener;

import io.craton.hsm.core.tls.OpenConnections;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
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

    private final OpenConnections open = OpenConnections.ofOperators();
    private final Scheduler scheduler;

    ConnectionWatch(Scheduler scheduler) {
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
                    if (isIdentified(event.getSSLEngine().getSession())) {
                        open.identified(tls);
                    }
                }
            });
            open.opened(tls, peer.getAddress(), socket::close);
        }
    }

    private static boolean isIdentified(SSLSession session) {
        try {
            return session.getPeerCertificates().length > 0;
        } catch (SSLPeerUnverifiedException e) {
            // The client presented no certificate.
            return false;
        }
    }

    @Override
    public void onClosed(Connection connection) {
        open.closed(connection);
    }
}

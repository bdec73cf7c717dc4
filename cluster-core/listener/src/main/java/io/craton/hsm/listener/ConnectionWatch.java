package io.craton.hsm.listener;

import io.craton.hsm.core.tls.RefusedHandshakes;
import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.eclipse.jetty.http2.HTTP2Connection;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.io.ssl.SslHandshakeListener;
import org.slf4j.LoggerFactory;

/** Identifies the clients of a Jetty connector that present a certificate, reports refused handshakes, and watches HTTP/2. Thread-safe. */
final class ConnectionWatch implements Connection.Listener {
    private final RefusedHandshakes refusedHandshakes =
            new RefusedHandshakes(LoggerFactory.getLogger(ConnectionWatch.class)::warn);

    @Override
    public void onOpened(Connection connection) {
        if (connection instanceof SslConnection tls && tls.getEndPoint() instanceof ClientEndPoint client) {
            SocketAddress port = client.getLocalSocketAddress();
            SocketAddress peer = client.getRemoteSocketAddress();
            tls.addHandshakeListener(new SslHandshakeListener() {
                @Override
                public void handshakeFailed(Event event, Throwable failure) {
                    // Jetty also reports a client that has only closed its connection.
                    if (!client.isInputShutdown() || tls.getBytesIn() > 0) {
                        refusedHandshakes.note(port, peer, failure);
                    }
                }

                @Override
                public void handshakeSucceeded(Event event) {
                    if (!certificates(event.getSSLEngine().getSession()).isEmpty()) {
                        client.identified();
                    }
                }
            });
        } else if (connection instanceof HTTP2Connection http) {
            http.getSession().addEventListener(new Http2Watch(ClientEndPoint.of(http), http.getSession()));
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
}

package io.craton.hsm.ops.listener;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.eclipse.jetty.http2.HTTP2Connection;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.io.ssl.SslHandshakeListener;

/** Identifies the clients of a Jetty connector that present a certificate, and watches HTTP/2. Thread-safe. */
final class ConnectionWatch implements Connection.Listener {
    @Override
    public void onOpened(Connection connection) {
        if (connection instanceof SslConnection tls && tls.getEndPoint() instanceof ClientEndPoint client) {
            tls.addHandshakeListener(new SslHandshakeListener() {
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

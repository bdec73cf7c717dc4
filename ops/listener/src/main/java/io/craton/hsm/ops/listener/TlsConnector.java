package io.craton.hsm.ops.listener;

import io.craton.hsm.core.tls.OpenConnections;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;

/** A port with TLS, and with limits on connections and handshakes. Thread-safe. */
public class TlsConnector extends ServerConnector {
    private final OpenConnections open;

    @SuppressWarnings("this-escape") // Jetty's setters only store their arguments.
    protected TlsConnector(
            Server server,
            ListenerSettings settings,
            OpenConnections open,
            Duration idle,
            ConnectionFactory... protocols) {
        super(server, 1, 1, protocols);
        this.open = open;
        setHost(settings.host());
        setPort(settings.port());
        setIdleTimeout(idle.toMillis());
        addEventListener(new ConnectionWatch(open, getScheduler()));
    }

    /** TLS that demands a client certificate, for the protocol with this name. */
    protected static ConnectionFactory mutualTls(ListenerSettings settings, boolean allowsTls12, String protocol) {
        ListenerTls tls = new ListenerTls(settings.tls());
        tls.setNeedClientAuth(true);
        if (allowsTls12) {
            tls.setIncludeProtocols("TLSv1.3", "TLSv1.2");
            // As in TLS 1.3: only forward secrecy and authenticated encryption.
            tls.setIncludeCipherSuites("TLS_(ECDHE_(ECDSA|RSA)_WITH_)?(AES_..._GCM|CHACHA20_POLY1305)_SHA...");
        }
        return new SslConnectionFactory(tls, protocol);
    }

    /** The client's verified chain, or an empty list if it presented none. */
    public static List<X509Certificate> certificates(Connection connection) {
        return ConnectionWatch.certificates(tls(connection).getSSLEngine().getSession());
    }

    /** Records that the client has shown a valid credential, so that anonymous clients cannot displace it. */
    public void identified(Connection connection) {
        open.identified(tls(connection));
    }

    private static SslConnection tls(Connection connection) {
        return ((SslConnection.SslEndPoint) connection.getEndPoint()).getSslConnection();
    }
}

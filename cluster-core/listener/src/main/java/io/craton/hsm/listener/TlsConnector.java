package io.craton.hsm.listener;

import io.craton.hsm.core.tls.OpenConnections;
import io.craton.hsm.core.tls.TlsRange;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;

/** A port with TLS, and with limits on anonymous connections. Thread-safe. */
public class TlsConnector extends ServerConnector {
    /** Connections that the kernel queues while the acceptor is busy. Beyond it, a client waits a second or more. */
    private static final int BACKLOG = 1_024;

    /** Accepted connections that wait for a thread, and are not counted yet. Further ones stay with the kernel. */
    private static final int MAX_UNOPENED = 64;

    private final OpenConnections open;
    private final Semaphore unopened = new Semaphore(MAX_UNOPENED);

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
        setAcceptQueueSize(BACKLOG);
        addEventListener(new ConnectionWatch());
        getSelectorManager().addEventListener(new SelectorManager.AcceptListener() {
            @Override
            public void onAccepted(SelectableChannel channel) {
                unopened.release();
            }

            @Override
            public void onAcceptFailed(SelectableChannel channel, Throwable cause) {
                unopened.release();
            }
        });
    }

    @Override
    public void accept(int acceptor) throws IOException {
        try {
            unopened.acquire();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClosedByInterruptException();
        }
        try {
            super.accept(acceptor);
        } catch (IOException | RuntimeException e) {
            unopened.release();
            throw e;
        }
    }

    @Override
    protected SocketChannelEndPoint newEndPoint(SocketChannel channel, ManagedSelector selector, SelectionKey key) {
        ClientEndPoint client = new ClientEndPoint(channel, selector, key, getScheduler(), open);
        client.setIdleTimeout(getIdleTimeout());
        return client;
    }

    /** TLS that demands a client certificate, for the protocol with this name. */
    protected static ConnectionFactory mutualTls(ListenerSettings settings, TlsRange range, String protocol) {
        ListenerTls tls = new ListenerTls(settings.tls()::contextWithRsa);
        tls.setNeedClientAuth(true);
        tls.setIncludeProtocols(range.protocols().toArray(String[]::new));
        tls.setIncludeCipherSuites(range.suites().toArray(String[]::new));
        // Jetty's own exclusions would remove the older suites again.
        tls.setExcludeCipherSuites();
        return new TlsFactory(tls, protocol);
    }

    /** The client's verified chain, or an empty list if it presented none. */
    public static List<X509Certificate> certificates(Connection connection) {
        return connection.getEndPoint() instanceof SslConnection.SslEndPoint tls
                ? ConnectionWatch.certificates(
                        tls.getSslConnection().getSSLEngine().getSession())
                : List.of();
    }
}

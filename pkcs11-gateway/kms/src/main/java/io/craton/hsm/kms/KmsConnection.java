package io.craton.hsm.kms;

import io.craton.hsm.listener.ClientEndPoint;
import io.craton.hsm.listener.TlsConnector;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.server.ConnectionMetaData;

/** What the requests of one connection share. Thread-safe. */
final class KmsConnection {
    private static final String ATTRIBUTE = KmsConnection.class.getName();

    /** For clients with a certificate that has not authenticated a request yet. They all share it. */
    private static final Account UNNAMED = new Account("");

    private record Account(String application) {}

    private final ClientEndPoint client;
    private final String address;
    private final List<X509Certificate> certificates;
    private final AtomicInteger requests = new AtomicInteger();
    private volatile Account account = UNNAMED;

    KmsConnection(Connection connection) {
        this.client = ClientEndPoint.of(connection);
        this.address = connection.getEndPoint().getRemoteSocketAddress() instanceof InetSocketAddress peer
                ? peer.getAddress().getHostAddress()
                : "";
        this.certificates = TlsConnector.certificates(connection);
    }

    static KmsConnection of(ConnectionMetaData connection) {
        synchronized (connection) {
            if (connection.getAttribute(ATTRIBUTE) instanceof KmsConnection known) {
                return known;
            }
            KmsConnection opened = new KmsConnection(connection.getConnection());
            connection.setAttribute(ATTRIBUTE, opened);
            return opened;
        }
    }

    /** Attributes this connection to an application. */
    void authenticatedAs(String application) {
        if (!account.application().equals(application)) {
            account = new Account(application);
        }
        // Also if another request has just set the account, because it may not have got this far.
        client.identified();
    }

    ClientEndPoint client() {
        return client;
    }

    String address() {
        return address;
    }

    List<X509Certificate> certificates() {
        return certificates;
    }

    /** Whom the memory of a new request is charged to, before its own credential is known. */
    Object account() {
        return account;
    }

    /** Counts a request until {@link #ended}, and returns whether it is the only one. */
    boolean began() {
        return requests.incrementAndGet() == 1;
    }

    void ended() {
        requests.decrementAndGet();
    }
}

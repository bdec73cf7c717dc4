package io.craton.hsm.ops.jmx;

import io.craton.hsm.core.tls.OpenConnections;
import io.craton.hsm.core.tls.RenewableTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.rmi.server.RMIServerSocketFactory;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts a limited number of TLS 1.3 connections on one address. Thread-safe. */
final class PeerSockets implements RMIServerSocketFactory {
    /** Each connection has a thread. The limit applies to those with a credential, and again to the others. */
    static final int MAX_CONNECTIONS = 64;

    private static final Logger LOG = LoggerFactory.getLogger(PeerSockets.class);

    private final InetAddress address;
    private final boolean passwords;
    private final OpenConnections open = OpenConnections.of(MAX_CONNECTIONS, MAX_CONNECTIONS);
    private volatile int port;
    private volatile @Nullable RenewableTls tls;

    /** @param passwords whether clients may sign in with a password, which makes the client certificate optional */
    PeerSockets(InetAddress address, RenewableTls tls, boolean passwords) {
        this.address = address;
        this.tls = tls;
        this.passwords = passwords;
    }

    /** The port of the most recent server socket. */
    int port() {
        return port;
    }

    /** RMI never forgets a socket factory, which must therefore not keep a stopped node in memory. */
    void close() {
        tls = null;
    }

    @Override
    public ServerSocket createServerSocket(int wanted) throws IOException {
        ServerSocket listener = new ServerSocket(wanted, OpenConnections.MAX, address) {
            @Override
            public Socket accept() throws IOException {
                Socket plain = super.accept();
                open.opened(plain, plain.getInetAddress(), () -> abort(plain));
                return secured(plain);
            }
        };
        port = listener.getLocalPort();
        return listener;
    }

    private static void abort(Socket plain) {
        try {
            plain.close();
        } catch (IOException e) {
            LOG.debug("cannot close a JMX connection: {}", e.toString());
        }
    }

    private Socket secured(Socket plain) throws IOException {
        try {
            RenewableTls current = tls;
            if (current == null) {
                throw new SocketException("JMX has stopped");
            }
            SSLSocket secured = (SSLSocket) current.context().getSocketFactory().createSocket(plain, null, true);
            secured.setUseClientMode(false);
            if (passwords) {
                secured.setWantClientAuth(true);
            } else {
                secured.setNeedClientAuth(true);
            }
            secured.setEnabledProtocols(new String[] {"TLSv1.3"});
            return new PeerSocket(secured, () -> open.identified(plain), () -> open.closed(plain));
        } catch (IOException e) {
            open.closed(plain);
            plain.close();
            throw e;
        }
    }
}

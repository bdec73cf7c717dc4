package io.craton.hsm.ops.jmx;

import io.craton.hsm.listener.ListenerSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.rmi.AlreadyBoundException;
import java.rmi.NoSuchObjectException;
import java.rmi.registry.LocateRegistry;
import java.rmi.registry.Registry;
import java.rmi.server.UnicastRemoteObject;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import javax.management.Notification;
import javax.management.remote.JMXConnectionNotification;
import javax.management.remote.JMXConnectorServer;
import javax.management.remote.JMXServiceURL;
import javax.management.remote.MBeanServerForwarder;
import javax.management.remote.rmi.RMIConnectorServer;
import javax.management.remote.rmi.RMIJRMPServerImpl;
import javax.rmi.ssl.SslRMIClientSocketFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remote access to the MBeans for operators. Registry and connector share one TLS 1.3 port. Deserialization filters
 * limit the classes and sizes of arguments and credentials. Thread-safe.
 */
public final class JmxServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JmxServer.class);

    /** Allows a name, a password and a code. {@link PeerSocket} limits the length of the strings. */
    private static final String CREDENTIALS = "maxdepth=2;maxrefs=16;maxarray=3;java.lang.String;!*";

    private static final String ARGUMENTS =
            "maxdepth=8;maxrefs=200;maxbytes=65536;maxarray=65536;" + AllowedClasses.PATTERNS + ";!*";

    private static final Duration LEASE = Duration.ofMinutes(1);

    private final RMIConnectorServer connector;
    private final Registry registry;
    private final PeerSockets sockets;

    private JmxServer(RMIConnectorServer connector, Registry registry, PeerSockets sockets) {
        this.connector = connector;
        this.registry = registry;
        this.sockets = sockets;
    }

    /**
     * Starts listening.
     *
     * @param advertisedHost the host that clients are told to connect to
     * @param guard the MBean server behind a {@link CallGuard}
     * @throws IOException with a one-line message if the address cannot be bound
     */
    static JmxServer start(
            ListenerSettings settings,
            String advertisedHost,
            boolean passwords,
            MBeanServerForwarder guard,
            JmxAuthenticator authenticator)
            throws IOException {
        // Put this host into the stubs, and turn off the hourly full collection that RMI's distributed GC triggers.
        System.setProperty("java.rmi.server.hostname", advertisedHost);
        System.setProperty("sun.rmi.dgc.server.gcInterval", String.valueOf(Long.MAX_VALUE - 1));
        // Anyone can take a lease of that GC. With the pause in PeerSocket, this bounds their number.
        System.setProperty("java.rmi.dgc.leaseValue", String.valueOf(LEASE.toMillis()));
        PeerSockets sockets = new PeerSockets(InetAddress.getByName(settings.host()), settings.tls(), passwords);
        SslRMIClientSocketFactory clients = new SslRMIClientSocketFactory();
        Registry registry;
        try {
            registry = LocateRegistry.createRegistry(settings.port(), clients, sockets);
        } catch (IOException e) {
            sockets.close();
            throw new IOException("JMX cannot listen on " + settings.host() + ":" + settings.port(), e);
        }
        try {
            Map<String, Object> environment = new HashMap<>();
            environment.put(JMXConnectorServer.AUTHENTICATOR, authenticator);
            environment.put(RMIConnectorServer.CREDENTIALS_FILTER_PATTERN, CREDENTIALS);
            environment.put(RMIConnectorServer.SERIAL_FILTER_PATTERN, ARGUMENTS);
            RMIJRMPServerImpl server = new RMIJRMPServerImpl(settings.port(), clients, sockets, environment);
            RMIConnectorServer connector = new RMIConnectorServer(
                    new JMXServiceURL("rmi", advertisedHost, sockets.port()), environment, server, guard);
            connector.addNotificationListener((event, _) -> ended(event, authenticator), null, null);
            connector.start();
            // Bind directly. The connector would connect to the registry as a client, and it has no certificate.
            registry.bind("jmxrmi", server.toStub());
            return new JmxServer(connector, registry, sockets);
        } catch (IOException | AlreadyBoundException e) {
            unexport(registry);
            sockets.close();
            throw new IOException("cannot start JMX: " + e.getMessage(), e);
        }
    }

    private static void ended(Notification event, JmxAuthenticator authenticator) {
        if (event instanceof JMXConnectionNotification connection
                && !connection.getType().equals(JMXConnectionNotification.OPENED)) {
            authenticator.connectionClosed(connection.getConnectionId());
        }
    }

    /** The port that this listener is bound to. */
    int port() {
        return sockets.port();
    }

    private static void unexport(Registry registry) {
        try {
            UnicastRemoteObject.unexportObject(registry, true);
        } catch (NoSuchObjectException e) {
            throw new IllegalStateException("the RMI registry is not exported", e);
        }
    }

    @Override
    public void close() {
        try {
            connector.stop();
        } catch (IOException e) {
            // A client disconnected in the meantime. The connector has stopped anyway.
            LOG.info("a JMX client disconnected during shutdown: {}", e.toString());
        }
        unexport(registry);
        sockets.close();
    }
}

package io.craton.hsm.gateway;

import io.craton.hsm.auth.application.Admission;
import io.craton.hsm.auth.application.AdmissionControl;
import io.craton.hsm.auth.application.AllowList;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.core.tls.OpenConnections;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's PKCS#11 gateway. It serves clients on a Unix socket and optionally on a TCP port, with one thread per
 * connection and blocking I/O. Thread-safe.
 */
public final class GatewayServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GatewayServer.class);

    /** How long running requests may take to finish when the gateway closes. Their connections are then cut. */
    private static final Duration DRAIN = Duration.ofSeconds(3);

    /** The rest of the 5 s shutdown limit, after the drain and the wait for two threads. */
    private static final Duration CUT = Duration.ofMillis(1500);

    /** How long to wait for a thread that has been told to stop. */
    private static final Duration THREAD_END = Duration.ofMillis(200);

    private static final long POLL_MILLIS = 10;
    private static final long MAX_SWEEP_MILLIS = 500;

    /**
     * Connections of local users who are not listed and wait for their refusal. Every user can open the socket, so they
     * must not count against the limit of the applications.
     */
    static final int MAX_UNLISTED_CONNECTIONS = 16;

    private final GatewaySettings settings;
    private final GatewayService service;
    private final ListeningSocket socket;
    private final List<Acceptor> acceptors = new ArrayList<>();
    private final Optional<ListeningPort> port;
    private final ScheduledExecutorService watch;
    private final RefusedConnections refusals;
    private final ThreadFactory threads;
    private final Semaphore localPermits;
    private final Semaphore unlistedPermits = new Semaphore(MAX_UNLISTED_CONNECTIONS);
    private final AtomicBoolean closed = new AtomicBoolean();

    private GatewayServer(
            GatewaySettings settings,
            HsmService hsm,
            GatewayDirectory gateways,
            ListeningSocket socket,
            Optional<ListeningPort> port) {
        this.settings = settings;
        this.service = new GatewayService(hsm, settings, gateways);
        this.socket = socket;
        this.port = port;
        this.localPermits = new Semaphore(settings.maxConnections());
        this.threads =
                Thread.ofPlatform().daemon().name("gateway-connection-", 1).factory();
        this.watch = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("gateway-watch").factory());
        this.refusals = new RefusedConnections(watch);
        acceptors.add(new Acceptor("gateway-accept", socket, this::acceptLocal));
        settings.network().ifPresent(network -> {
            // The processes of one machine open many connections at once after a failover.
            int handshakes = Math.max(OpenConnections.MAX, network.maxConnections());
            OpenConnections open = OpenConnections.of(handshakes, network.maxConnections());
            port.ifPresent(it -> acceptors.add(
                    new Acceptor("gateway-accept-tls", it, client -> acceptRemote(client, network, open))));
        });
    }

    /**
     * Starts listening and serves until closed.
     *
     * @param gateways supplies the cluster's gateway addresses ({@code tls://host:port}) to advertise to clients;
     *     called several times a second and must not block
     * @throws GatewayStartException if the gateway cannot listen
     */
    public static GatewayServer start(GatewaySettings settings, HsmService hsm, Supplier<List<String>> gateways)
            throws GatewayStartException {
        ListeningSocket socket = ListeningSocket.open(settings.socket());
        GatewayServer server =
                new GatewayServer(settings, hsm, new GatewayDirectory(gateways), socket, port(settings, socket));
        server.begin();
        return server;
    }

    /** Starts a gateway that advertises no other gateways. */
    public static GatewayServer start(GatewaySettings settings, HsmService hsm) throws GatewayStartException {
        return start(settings, hsm, List::of);
    }

    private static Optional<ListeningPort> port(GatewaySettings settings, ListeningSocket socket)
            throws GatewayStartException {
        if (settings.network().isEmpty()) {
            return Optional.empty();
        }
        NetworkSettings network = settings.network().get();
        try {
            return Optional.of(ListeningPort.open(network.host(), network.port()));
        } catch (GatewayStartException e) {
            try {
                socket.close();
            } catch (IOException closing) {
                e.addSuppressed(closing);
            }
            throw e;
        }
    }

    private void begin() {
        settings.admission().attach(new Enforcement());
        settings.network()
                .ifPresent(network -> network.tls()
                        .alsoTrust(certificate -> settings.admission().list().isEnrolled(certificate)));
        adaptSocket(settings.admission().list());
        scheduleSweep();
        acceptors.forEach(Acceptor::start);
        LOG.info("gateway listens on {}", settings.socket());
        settings.network().ifPresent(it -> LOG.info("gateway listens on {}:{} with TLS", it.host(), it.port()));
    }

    private final class Enforcement implements AdmissionControl.Gateway {
        @Override
        public boolean hasConnections() {
            return !service.connections().isEmpty();
        }

        @Override
        public void enforce(AllowList list) {
            adaptSocket(list);
            service.enforce(list);
        }
    }

    private void adaptSocket(AllowList list) {
        try {
            if (list.namesLocalUsers()) {
                socket.openToAllUsers();
            }
        } catch (IOException e) {
            LOG.error("cannot let all users open the gateway socket {}: {}", settings.socket(), e.toString());
        }
    }

    /** The port for remote applications, if there is one. */
    Optional<ListeningPort> port() {
        return port;
    }

    /**
     * Waits a quarter of the shortest timeout, so that none is overrun by much. While every application is connected, it
     * is enough to notice a grace period before it ends.
     */
    private void scheduleSweep() {
        long grace = settings.goneGrace().toMillis();
        long timeout = Math.min(
                settings.handshakeTimeout().toMillis(), settings.stallTimeout().toMillis());
        long millis = Math.min(timeout / 4, service.applications().anyDisconnected() ? grace / 4 : grace);
        try {
            var _ = watch.schedule(this::sweep, Math.clamp(millis, 1, MAX_SWEEP_MILLIS), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("stopped checking connections: the gateway is closing");
        }
    }

    private void sweep() {
        try {
            service.sweep(System.nanoTime());
        } catch (RuntimeException e) {
            LOG.error("the periodic check of gateway connections failed", e);
        }
        scheduleSweep();
    }

    private void acceptLocal(SocketChannel client) {
        ClientConnection local = new ClientConnection.Local(client);
        Semaphore permits = !socket.isOpenToAllUsers() || isListed(local) ? localPermits : unlistedPermits;
        if (permits.tryAcquire()) {
            serve(new Connection(local, service, new ConnectionPermit.Local(permits)));
        } else {
            service.counters().connectionsRefused.increment();
            refusals.refuse(client);
        }
    }

    /** Only selects the limit. The connection's own thread admits or refuses the client. */
    private boolean isListed(ClientConnection client) {
        try {
            return settings.admission().list().admit(client.identity(), ApplicationInterface.PKCS11)
                    instanceof Admission;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * A connection over the limit for applications is closed without a reply, which would cost a TLS handshake. The library tries
     * another node.
     */
    private void acceptRemote(SocketChannel client, NetworkSettings network, OpenConnections open) throws IOException {
        boolean isProvisional = !TimeOfDay.CLOCK.isAgreed();
        if (open.isFull() || service.mustCheckAgain(isProvisional)) {
            service.counters().connectionsRefused.increment();
            client.close();
            return;
        }
        try {
            TlsChannel channel = new TlsChannel(client, network.tls().context(), open);
            Connection connection = new Connection(
                    new ClientConnection.Remote(channel, isProvisional),
                    service,
                    new ConnectionPermit.Remote(open, client));
            open.opened(client, client.socket().getInetAddress(), () -> {
                service.counters().connectionsRefused.increment();
                connection.close();
            });
            serve(connection);
        } catch (IOException | RuntimeException e) {
            open.closed(client);
            client.close();
            throw e;
        }
    }

    private void serve(Connection connection) {
        service.joined(connection);
        try {
            threads.newThread(connection).start();
        } catch (OutOfMemoryError noThread) {
            service.left(connection, null);
            connection.close();
            LOG.warn("cannot start a thread for a connection: {}", noThread.getMessage());
        }
    }

    /** A snapshot of the gateway's metrics. */
    public GatewayMetrics metrics() {
        return service.metrics();
    }

    /**
     * Stops listening, gives running requests 3 s to finish and then cuts their connections. Returns within 5 s. The
     * applications are not reported as gone, because they continue on another node.
     */
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        service.beginClosing();
        acceptors.forEach(Acceptor::close);
        boolean drained = awaitNoConnections(DRAIN, false) || awaitNoConnections(CUT, true);
        settings.admission().attach(null);
        refusals.close();
        watch.shutdownNow();
        awaitWatch();
        if (!drained) {
            LOG.warn(
                    "{} gateway connections did not close in time",
                    service.connections().size());
        }
    }

    private void awaitWatch() {
        try {
            if (!watch.awaitTermination(THREAD_END.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.warn("the gateway watchdog thread did not stop");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Closes connections repeatedly until none is left, because an idle one may begin a request at any moment. */
    private boolean awaitNoConnections(Duration limit, boolean busyToo) {
        long end = System.nanoTime() + limit.toNanos();
        while (!service.connections().isEmpty()) {
            if (System.nanoTime() - end > 0) {
                return false;
            }
            for (Connection connection : service.connections()) {
                if (busyToo) {
                    connection.cut();
                } else if (!connection.isBusy()) {
                    connection.close();
                }
            }
            try {
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
        return true;
    }
}

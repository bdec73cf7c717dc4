package io.craton.hsm.kms;

import io.craton.hsm.core.memory.MemoryBudget;
import io.craton.hsm.core.tls.OpenConnections;
import io.craton.hsm.core.tls.TlsRange;
import io.craton.hsm.listener.AnonymousRequestHandler;
import io.craton.hsm.listener.HttpsConnector;
import io.craton.hsm.listener.ListenerSettings;
import io.craton.hsm.listener.PlainHttpGuard;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.http.UriCompliance.Violation;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTPS listener for applications (docs/integrate/apis.md), with a second port for KMIP. Each request runs on a virtual thread. {@code /healthz}
 * answers 200 while the node can carry out requests, and 503 otherwise. Thread-safe.
 */
public final class KmsListener implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KmsListener.class);

    /** Further connections work, but can be displaced. */
    private static final int MAX_IDENTIFIED_CONNECTIONS = 1_024;

    /** Twice the usual budget, because these clients stay anonymous until their first request is checked. */
    static final int MAX_ANONYMOUS_CONNECTIONS = 2 * OpenConnections.MAX;

    /** These accept connections and wait for bytes. */
    private static final int MAX_PLATFORM_THREADS = 10;

    private static final Duration TRANSFER = Duration.ofSeconds(10);
    private static final Duration IDLE_SESSION = Duration.ofMinutes(1);
    private static final Duration STOP = Duration.ofSeconds(2);

    /** Adapters split the path before they decode it, so that names can contain any character. */
    private static final UriCompliance RAW_PATHS = UriCompliance.DEFAULT.with(
            "raw",
            Violation.AMBIGUOUS_PATH_SEPARATOR,
            Violation.AMBIGUOUS_PATH_ENCODING,
            Violation.AMBIGUOUS_EMPTY_SEGMENT);

    /** @param outcome {@code ok}, {@code refused} (the client's fault) or {@code failed} (the cluster's) */
    public record Count(String protocol, String outcome, long requests) {}

    /** The settings of the second port, which serves only KMIP. */
    public record KmipPort(ListenerSettings settings, TlsRange range) {}

    private final Server server;
    private final KmsExchange.Limits limits;
    private final HttpsConnector connector;
    private final KmsHandler handler;
    private final ScheduledExecutorService sweeper = Executors.newSingleThreadScheduledExecutor(
            Thread.ofVirtual().name("kms-sessions").factory());

    private KmsListener(ListenerSettings settings, KmsHandler handler, KmsExchange.Limits limits) {
        QueuedThreadPool threads = new QueuedThreadPool(MAX_PLATFORM_THREADS, 2);
        threads.setName("kms");
        threads.setDaemon(true);
        threads.setReservedThreads(0);
        threads.setVirtualThreadsExecutor(Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("kms-request").factory()));
        HttpConfiguration http = new HttpConfiguration();
        http.setUriCompliance(RAW_PATHS);
        // With TLS, any host name is accepted: a load balancer passes its own on.
        http.addCustomizer(new SecureRequestCustomizer(false));

        this.server = new Server(threads);
        this.connector = new HttpsConnector(
                server, http, settings, OpenConnections.of(MAX_ANONYMOUS_CONNECTIONS, MAX_IDENTIFIED_CONNECTIONS));
        this.handler = handler;
        this.limits = limits;
        server.addConnector(connector);
        server.setHandler(new AnonymousRequestHandler(
                settings.acceptsPlainHttp() ? new PlainHttpGuard(settings.tls(), handler) : handler));
        server.setErrorHandler(KmsHandler::malformed);
        server.setStopTimeout(STOP.toMillis());
    }

    /**
     * Starts listening.
     *
     * @param adapters a request goes to the first that serves it
     * @param memory bounds the requests of clients that have shown a credential
     * @throws IOException with a one-line message if the address cannot be bound
     */
    public static KmsListener start(
            ListenerSettings settings, KmsNode node, KmsAccess access, List<KmsAdapter> adapters, MemoryBudget memory)
            throws IOException {
        return start(settings, node, access, adapters, new KmsExchange.Limits(memory, TRANSFER));
    }

    /** For tests, which shorten the time limit. */
    static KmsListener start(
            ListenerSettings settings,
            KmsNode node,
            KmsAccess access,
            List<KmsAdapter> adapters,
            KmsExchange.Limits limits)
            throws IOException {
        KmsListener listener = new KmsListener(settings, new KmsHandler(node, access, adapters, limits), limits);
        try {
            listener.server.start();
        } catch (Exception e) { // Jetty declares nothing narrower.
            listener.close();
            throw HttpsConnector.notStarted("KMS", settings, e);
        }
        long period = IDLE_SESSION.toMillis() / 4;
        var _ = listener.sweeper.scheduleWithFixedDelay(() -> closeIdle(access), period, period, TimeUnit.MILLISECONDS);
        return listener;
    }

    /**
     * Also listens for KMIP, and returns the port that is bound.
     *
     * @throws IOException as {@link #start}; the whole listener is then closed
     */
    public int listenForKmip(KmipPort port) throws IOException {
        KmipConnector kmip = new KmipConnector(
                server, port, OpenConnections.of(OpenConnections.MAX, MAX_IDENTIFIED_CONNECTIONS), handler, limits);
        try {
            server.addConnector(kmip);
            kmip.start();
            server.manage(kmip);
        } catch (Exception e) { // Jetty declares nothing narrower.
            close();
            throw HttpsConnector.notStarted("KMIP", port.settings(), e);
        }
        return kmip.getLocalPort();
    }

    private static void closeIdle(KmsAccess access) {
        try {
            access.closeIdle(IDLE_SESSION);
        } catch (RuntimeException e) {
            // It would end the schedule.
            LOG.warn("the idle sessions of the KMS listener could not be closed", e);
        }
    }

    /** The port that this listener is bound to. */
    public int port() {
        return connector.getLocalPort();
    }

    /** The requests since the start, for every protocol and outcome. */
    public List<Count> counts() {
        return handler.counts();
    }

    /** Stops listening and waits up to two seconds for requests in progress. */
    @Override
    public void close() {
        sweeper.shutdownNow();
        try {
            server.stop();
        } catch (Exception e) { // Jetty has stopped anyway.
            LOG.warn("the KMS listener did not stop gracefully: {}", e.toString());
        }
    }
}

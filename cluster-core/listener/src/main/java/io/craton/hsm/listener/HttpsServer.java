package io.craton.hsm.listener;

import io.craton.hsm.core.tls.OpenConnections;
import io.javalin.Javalin;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import io.javalin.util.JavalinException;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.util.thread.VirtualThreadPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An HTTPS listener (HTTP/1.1 and HTTP/2) with limits on connections and requests. Each request runs on a virtual
 * thread. Thread-safe.
 */
public final class HttpsServer implements AutoCloseable {
    /** The largest API request is a template that contains a certificate. */
    public static final int MAX_BODY_BYTES = 64 * 1024;

    /** The budget of anonymous connections has room for fewer than half of them. */
    private static final int MAX_CONCURRENT_TASKS = 256;

    private static final Duration STOP = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(HttpsServer.class);

    private final Javalin server;

    private HttpsServer(Javalin server) {
        this.server = server;
    }

    /**
     * Starts listening.
     *
     * @param name the listener's name in error messages
     * @param routes registers the request handlers
     * @throws IOException with a one-line message if the address cannot be bound
     */
    public static HttpsServer start(String name, ListenerSettings settings, Consumer<JavalinConfig> routes)
            throws IOException {
        try {
            Javalin server = Javalin.create(config -> {
                configure(config, settings);
                routes.accept(config);
            });
            server.start();
            return new HttpsServer(server);
        } catch (RuntimeException e) {
            throw HttpsConnector.notStarted(name, settings, e);
        }
    }

    /** The connection on which a request has arrived. */
    public static ClientEndPoint client(Context context) {
        return ClientEndPoint.of(ServletContextRequest.getServletContextRequest(context.req())
                .getConnectionMetaData()
                .getConnection());
    }

    /** The port that this listener is bound to. */
    public int port() {
        return server.port();
    }

    private static void configure(JavalinConfig config, ListenerSettings settings) {
        config.startup.showJavalinBanner = false;
        config.startup.showOldJavalinVersionWarning = false;
        config.startup.startupWatcherEnabled = false;
        config.http.maxRequestSize = MAX_BODY_BYTES;
        config.http.prefer405over404 = true;
        // Javalin's own log is off, because it reports each client that disconnects.
        config.routes.exception(RuntimeException.class, (e, context) -> {
            LOG.error("an HTTPS request failed", e);
            context.status(HttpStatus.INTERNAL_SERVER_ERROR);
        });
        config.jetty.threadPool = new VirtualThreadPool(MAX_CONCURRENT_TASKS);
        config.jetty.addConnector((server, http) -> {
            http.addCustomizer(new HostCheck());
            return new HttpsConnector(server, http, settings, OpenConnections.ofOperators());
        });
        config.jetty.modifyServer(server -> {
            server.setStopTimeout(STOP.toMillis());
            server.setHandler(new AnonymousRequestHandler(RequestBufferHandler.create()));
        });
    }

    /** Stops listening and waits up to two seconds for requests in progress. */
    @Override
    public void close() {
        try {
            server.stop();
        } catch (JavalinException e) {
            // Jetty has stopped anyway. It fails here if a client disconnects at the wrong moment (12.1.12).
            LOG.warn("an HTTPS listener did not stop gracefully: {}", HttpsConnector.rootMessage(e));
        }
    }
}

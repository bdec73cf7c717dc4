package io.craton.hsm.listener;

import io.craton.hsm.core.tls.OpenConnections;
import java.io.IOException;
import java.net.BindException;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;
import org.eclipse.jetty.alpn.server.ALPNServerConnectionFactory;
import org.eclipse.jetty.http2.frames.DataFrame;
import org.eclipse.jetty.http2.server.HTTP2ServerConnectionFactory;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.RateControl;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.DetectorConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Server;

/** The port of an HTTPS listener: TLS, HTTP/1.1 and HTTP/2, and limits on connections and headers. The server's first handler must be an {@link AnonymousRequestHandler}. Thread-safe. */
public final class HttpsConnector extends TlsConnector {
    private static final int MAX_HEADER_BYTES = 16 * 1024;
    private static final Duration IDLE = Duration.ofSeconds(30);
    private static final LongAdder LIMITS_EXCEEDED = new LongAdder();

    public HttpsConnector(Server server, HttpConfiguration http, ListenerSettings settings, OpenConnections open) {
        super(server, settings, open, IDLE, protocols(http, settings));
    }

    private static ConnectionFactory[] protocols(HttpConfiguration http, ListenerSettings settings) {
        http.setSendServerVersion(false);
        http.setRequestHeaderSize(MAX_HEADER_BYTES);
        // The cache would keep credentials for as long as the connection, and compares them without regard to case.
        http.setHeaderCacheSize(0);
        ALPNServerConnectionFactory alpn = new ALPNServerConnectionFactory("h2", "http/1.1");
        alpn.setDefaultProtocol("http/1.1");
        HTTP2ServerConnectionFactory http2 = new HTTP2ServerConnectionFactory(http);
        http2.setInitialSessionRecvWindow(Http2Watch.ANONYMOUS_WINDOW_BYTES);
        http2.setMaxConcurrentStreams(OpenStreams.PER_CONNECTION);
        http2.setFlowControlStrategyFactory(new UnreadFrames());
        RateControl.Factory usual = http2.getRateControlFactory();
        http2.setRateControlFactory(new RateControl.Factory() {
            @Override
            public RateControl newRateControl(EndPoint socket) {
                RateControl limit = usual.newRateControl(socket);
                ClientEndPoint client = ClientEndPoint.of(socket);
                // After a request was refused, the rest of its body is still on its way. That is no attack.
                return event -> (event instanceof DataFrame data && data.remaining() > 0 && !client.isAnonymous())
                        || limit.onEvent(event);
            }
        });
        TlsFactory tls = new TlsFactory(new ListenerTls(settings.tls()::context), alpn.getProtocol());
        Http1Factory http1 = new Http1Factory(http);
        // The detector passes a connection that does not begin with a handshake to the factory that follows it.
        return new ConnectionFactory[] {
            settings.acceptsPlainHttp() ? new DetectorConnectionFactory(tls) : tls, http1, alpn, http2
        };
    }

    /** How many requests the ports of this process have ended for too many headers or unread frames. */
    public static long limitsExceeded() {
        return LIMITS_EXCEEDED.sum();
    }

    static void countLimitExceeded() {
        LIMITS_EXCEEDED.increment();
    }

    /** The failure to start the listener {@code name}, with a message of one line. */
    public static IOException notStarted(String name, ListenerSettings settings, Exception failure) {
        String problem = root(failure) instanceof BindException
                ? "cannot listen on " + settings.host() + ":" + settings.port()
                : "failed to start";
        return new IOException("the " + name + " listener " + problem + ": " + rootMessage(failure), failure);
    }

    static String rootMessage(Throwable failure) {
        return String.valueOf(root(failure).getMessage()).lines().findFirst().orElse("");
    }

    private static Throwable root(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root;
    }
}

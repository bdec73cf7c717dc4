package io.craton.hsm.ops.listener;

import io.craton.hsm.core.tls.OpenConnections;
import java.io.IOException;
import java.net.BindException;
import java.time.Duration;
import org.eclipse.jetty.alpn.server.ALPNServerConnectionFactory;
import org.eclipse.jetty.http2.ErrorCode;
import org.eclipse.jetty.http2.HTTP2Connection;
import org.eclipse.jetty.http2.api.Stream;
import org.eclipse.jetty.http2.frames.DataFrame;
import org.eclipse.jetty.http2.frames.ResetFrame;
import org.eclipse.jetty.http2.server.HTTP2ServerConnectionFactory;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.RateControl;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;

/** The port of an HTTPS listener: TLS, HTTP/1.1 and HTTP/2, and limits on connections and headers. The server's first handler must be an {@link AnonymousRequestHandler}. Thread-safe. */
public final class HttpsConnector extends TlsConnector {
    private static final int MAX_HEADER_BYTES = 16 * 1024;
    private static final Duration IDLE = Duration.ofSeconds(30);

    public HttpsConnector(Server server, HttpConfiguration http, ListenerSettings settings, OpenConnections open) {
        super(server, settings, open, IDLE, protocols(http, settings));
    }

    private static ConnectionFactory[] protocols(HttpConfiguration http, ListenerSettings settings) {
        http.setSendServerVersion(false);
        http.setRequestHeaderSize(MAX_HEADER_BYTES);
        // The cache would keep credentials for as long as the connection, and compares them without regard to case.
        http.setHeaderCacheSize(0);
        ALPNServerConnectionFactory alpn = new ALPNServerConnectionFactory();
        alpn.setDefaultProtocol("http/1.1");
        HTTP2ServerConnectionFactory http2 = new HTTP2ServerConnectionFactory(http);
        http2.setInitialSessionRecvWindow(Http2Watch.ANONYMOUS_WINDOW_BYTES);
        http2.setFlowControlStrategyFactory(new UnreadFrames());
        RateControl.Factory usual = http2.getRateControlFactory();
        http2.setRateControlFactory(new RateControl.Factory() {
            @Override
            public RateControl newRateControl(EndPoint socket) {
                RateControl limit = usual.newRateControl(socket);
                // After a request was refused, the rest of its body is still on its way. That is no attack.
                return event -> (event instanceof DataFrame data && data.remaining() > 0) || limit.onEvent(event);
            }
        });
        return new ConnectionFactory[] {
            new TlsFactory(new ListenerTls(settings.tls()), alpn.getProtocol()), alpn, http2, new Http1Factory(http)
        };
    }

    /**
     * Tells an HTTP/2 client to send no more of a request whose whole response it has got (RFC 9113, section 8.1). Jetty
     * would cancel the stream instead, and clients then discard the response. Has no effect on HTTP/1.1.
     */
    public static void declineRestOfBody(Request request) {
        if (request.getConnectionMetaData().getConnection() instanceof HTTP2Connection http
                && http.getSession().getStream(Integer.parseInt(request.getId())) instanceof Stream stream
                && !request.consumeAvailable()) {
            stream.reset(new ResetFrame(stream.getId(), ErrorCode.NO_ERROR.code), Callback.NOOP);
        }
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

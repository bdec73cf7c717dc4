package io.craton.hsm.core.outbound;

import io.craton.hsm.core.tls.TrustedTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Set;
import javax.net.ssl.SSLContext;

/** An HTTP client with a {@link Deadline} for each request and a limit for each response. It follows no redirects. Thread-safe. */
public final class BoundedHttp implements AutoCloseable {
    public static final int MAX_ANSWER_BYTES = 1024 * 1024;

    private final HttpClient client;
    private final Duration limit;
    private final int maxBytes;

    /** @param authorities the trusted CAs; if empty, those of the Java platform */
    public BoundedHttp(Set<X509Certificate> authorities, Duration limit) {
        this(HttpClient.newBuilder().sslContext(TrustedTls.of(authorities)), limit, MAX_ANSWER_BYTES);
    }

    private BoundedHttp(HttpClient.Builder builder, Duration limit, int maxBytes) {
        this.limit = limit;
        this.maxBytes = maxBytes;
        this.client = builder.connectTimeout(limit)
                .followRedirects(HttpClient.Redirect.NEVER)
                .version(HttpClient.Version.HTTP_1_1)
                .build();
    }

    /** A client that ignores the proxy settings of the JVM. */
    public static BoundedHttp direct(SSLContext tls, Duration limit, int maxBytes) {
        return new BoundedHttp(
                HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).sslContext(tls), limit, maxBytes);
    }

    /** A client that sends every request through an HTTP proxy. */
    public static BoundedHttp through(InetSocketAddress proxy, SSLContext tls, Duration limit, int maxBytes) {
        return new BoundedHttp(
                HttpClient.newBuilder().proxy(ProxySelector.of(proxy)).sslContext(tls), limit, maxBytes);
    }

    /** The scheme, host and port of a URL, for log messages. Its other parts may contain a secret. */
    public static String origin(URI url) {
        return url.getScheme() + "://" + url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort());
    }

    /** @throws IOException if the request fails, times out, or the response is too large */
    public HttpResponse<byte[]> exchange(HttpRequest request) throws IOException {
        try {
            return Deadline.within(
                    limit,
                    deadline -> deadline.await(
                            client.sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), maxBytes))));
        } catch (IOException e) {
            throw new IOException("no response from " + request.uri().getHost() + ": " + e, e);
        }
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}

package io.craton.hsm.ops.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.craton.hsm.core.outbound.SlowPeer;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.ops.config.BackupSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Stands in for S3, STS or a metadata service, on the loopback address. */
final class HttpMock implements AutoCloseable {
    static final String EMPTY_BUCKET = "<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>";
    static final Map<String, String> ACCESS_KEY =
            Map.of("AWS_ACCESS_KEY_ID", "AKIAFIXED", "AWS_SECRET_ACCESS_KEY", "secret");

    /** @param fields of the query and of the form */
    record Request(String method, String path, Map<String, String> fields, Headers headers) {
        String header(String name) {
            return Objects.requireNonNullElse(headers.getFirst(name), "");
        }
    }

    record Reply(int status, String body) {
        static Reply ok(String body) {
            return new Reply(200, body);
        }
    }

    private final HttpServer server;
    private final List<Request> requests = new CopyOnWriteArrayList<>();

    private HttpMock(HttpServer server, Function<Request, Reply> answer) throws IOException {
        this.server = server;
        server.bind(new InetSocketAddress(InetAddress.ofLiteral(SlowPeer.HOST), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                URI url = exchange.getRequestURI();
                Request request = new Request(
                        exchange.getRequestMethod(),
                        url.getPath(),
                        fields(url.getRawQuery() + "&"
                                + new String(exchange.getRequestBody().readAllBytes(), UTF_8)),
                        exchange.getRequestHeaders());
                requests.add(request);
                Reply reply = answer.apply(request);
                exchange.sendResponseHeaders(reply.status(), 0);
                exchange.getResponseBody().write(reply.body().getBytes(UTF_8));
            }
        });
        server.start();
    }

    static HttpMock plain(Function<Request, Reply> answer) throws IOException {
        return new HttpMock(HttpServer.create(), answer);
    }

    static HttpMock withTls(Function<Request, Reply> answer) throws IOException {
        HttpsServer server = HttpsServer.create();
        server.setHttpsConfigurator(
                new HttpsConfigurator(TestAuthority.tls(SlowPeer.files()).context()));
        return new HttpMock(server, answer);
    }

    private static Map<String, String> fields(String encoded) {
        return Stream.of(encoded.split("&"))
                .map(field -> field.split("=", 2))
                .filter(field -> field.length == 2)
                .collect(Collectors.toMap(field -> field[0], field -> URLDecoder.decode(field[1], UTF_8)));
    }

    int port() {
        return server.getAddress().getPort();
    }

    /** With TLS, the host is a name, because a proxy is not used for a loopback address. */
    URI url() {
        return URI.create((server instanceof HttpsServer ? "https://localhost:" : "http://127.0.0.1:") + port());
    }

    List<Request> requests() {
        return List.copyOf(requests);
    }

    /** A bucket on this server, without a credentials file. */
    BackupSettings.S3 bucket(Optional<URI> metadataUrl) throws IOException {
        return new BackupSettings.S3(
                url(),
                "vault",
                "hsm/",
                "us-east-1",
                true,
                Optional.empty(),
                metadataUrl,
                Optional.of(requireNonNull(SlowPeer.files().authorities())),
                Duration.ofMinutes(1));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}

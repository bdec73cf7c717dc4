package io.craton.hsm.ops.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.core.tls.PemFiles;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** A TLS client for the administration API of one node, with or without a client certificate. */
public final class ApiClient implements AutoCloseable {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    /** @param json the parsed body; null if it is not JSON */
    public record Reply(int status, String body, @Nullable JsonNode json, HttpResponse<String> response) {
        public JsonNode at(String pointer) {
            if (json == null) {
                throw new AssertionError("not JSON: " + body);
            }
            return json.at(pointer);
        }
    }

    private final HttpClient http;
    private final String base;

    private ApiClient(HttpClient http, String base) {
        this.http = http;
        this.base = base;
    }

    /** The demo operator at {@code node} of the cluster in {@code home}. */
    public static ApiClient demo(Path home, String node) {
        return operator(home, node, "demo");
    }

    /** Any operator whose files are in {@code home}. */
    public static ApiClient operator(Path home, String node, String name) {
        return new ApiClient(client(home, name), url(home, node));
    }

    public static ApiClient anonymous(Path home, String node) {
        return new ApiClient(client(home, null), url(home, node));
    }

    /** A client of the node's KMS listener, without a certificate. */
    public static ApiClient kms(TestCluster cluster, String node) {
        return new ApiClient(client(cluster.home(), null), cluster.kmsUrl(node));
    }

    public static String url(Path home, String node) {
        try {
            Matcher port = Pattern.compile("(?s)admin \\{\\s+port = (\\d+)")
                    .matcher(Files.readString(home.resolve(node).resolve("node.conf")));
            if (!port.find()) {
                throw new AssertionError("no admin port for " + node);
            }
            return "https://127.0.0.1:" + port.group(1);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static HttpClient client(Path home, @Nullable String operator) {
        return builder(home, operator).build();
    }

    /** A builder for a client that trusts the nodes and presents the certificate of {@code operator}, if not null. */
    public static HttpClient.Builder builder(Path home, @Nullable String operator) {
        return presenting(home, operator == null ? null : home.resolve("operators/" + operator));
    }

    /** @param files the path of a certificate and its key, without {@code .pem} and {@code .key} */
    public static HttpClient.Builder presenting(Path home, @Nullable Path files) {
        try {
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            KeyStore authorities = KeyStore.getInstance("PKCS12");
            authorities.load(null, null);
            for (X509Certificate authority : PemFiles.certificates(home.resolve("ca/ca.pem"))) {
                authorities.setCertificateEntry(authority.getSerialNumber().toString(), authority);
            }
            trust.init(authorities);
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(files == null ? new KeyManager[0] : keys(files), trust.getTrustManagers(), null);
            return HttpClient.newBuilder().sslContext(context).connectTimeout(DEADLINE);
        } catch (GeneralSecurityException | IOException e) {
            throw new AssertionError(e);
        }
    }

    private static KeyManager[] keys(Path files) throws GeneralSecurityException, IOException {
        List<X509Certificate> chain = PemFiles.certificates(Path.of(files + ".pem"));
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, new char[0]);
        store.setKeyEntry(
                "me",
                PemFiles.privateKey(Path.of(files + ".key"), chain.getFirst()),
                new char[0],
                chain.toArray(X509Certificate[]::new));
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, new char[0]);
        return keys.getKeyManagers();
    }

    public Reply get(String path, String... headers) {
        HttpRequest.Builder request = request(path).GET();
        return send(headers.length == 0 ? request : request.headers(headers));
    }

    public Reply delete(String path, String... headers) {
        return send(withHeaders(request(path), headers).DELETE());
    }

    public Reply post(String path, String body, String... headers) {
        return send(withHeaders(request(path), headers).POST(BodyPublishers.ofString(body)));
    }

    public Reply put(String path, String body) {
        return send(withHeaders(request(path)).PUT(BodyPublishers.ofString(body)));
    }

    private static HttpRequest.Builder withHeaders(HttpRequest.Builder request, String... headers) {
        request.header("Content-Type", "application/json");
        return headers.length == 0 ? request : request.headers(headers);
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(base + path)).timeout(DEADLINE);
    }

    private Reply send(HttpRequest.Builder request) {
        try {
            HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
            boolean isJson = response.headers()
                    .firstValue("Content-Type")
                    .filter(type -> type.contains("json"))
                    .isPresent();
            return new Reply(
                    response.statusCode(),
                    response.body(),
                    isJson ? new ObjectMapper().readTree(response.body()) : null,
                    response);
        } catch (IOException e) {
            throw new AssertionError(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    @Override
    public void close() {
        http.close();
    }
}

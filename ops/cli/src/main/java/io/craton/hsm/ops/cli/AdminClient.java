package io.craton.hsm.ops.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.HttpMethod;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.TlsFilesException;
import io.craton.hsm.ops.program.ExitCode;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * Client of the administration API. It sticks to the first reachable node, because token sessions are local to a node.
 * Reads fail over to the next node; a change is sent to one node only. Not thread-safe.
 */
final class AdminClient {
    private static final int MAX_LIMITED_ATTEMPTS = 10;
    private static final Duration LIMITED_DELAY = Duration.ofSeconds(1);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

    /** Longer than the API's own 15 s timeout. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(20);

    private static final Duration PATIENT_TIMEOUT = Duration.ofMinutes(30);

    /** How long to wait for a TLS alert that rejects the client certificate. */
    private static final int ALERT_MILLIS = 2_000;

    private static final int MAX_RESPONSE_BYTES = 8 * 1024 * 1024;

    private final List<String> endpoints;
    private final SSLSocketFactory sockets;
    private final Optional<String> token;
    private int preferred;
    private Duration readTimeout = READ_TIMEOUT;

    /** @param token bearer token of a saved sign-in */
    AdminClient(ConnectionSettings settings, Optional<String> token) throws CliException {
        this.endpoints = settings.endpoints();
        this.sockets = sockets(settings);
        this.token = token;
    }

    /** From now on, waits long enough for operations whose time grows with the data, such as backups. */
    AdminClient patient() {
        readTimeout = PATIENT_TIMEOUT;
        return this;
    }

    /** Calls an operation that has no request fields. */
    JsonNode call(AdminOperation operation, Object... pathValues) throws CliException {
        if (!operation.method().changes()) {
            return get(operation.pathWith(pathValues));
        }
        try (RequestBody empty = new RequestBody()) {
            return send(operation, empty, pathValues);
        }
    }

    /** Calls an operation that changes something. The caller closes {@code body}. */
    JsonNode send(AdminOperation operation, RequestBody body, Object... pathValues) throws CliException {
        HttpMethod method = operation.method();
        return change(method.name(), operation.pathWith(pathValues), method.hasBody() ? body : null);
    }

    /** A sealed node has done nothing, so the change can go to the next one. */
    private JsonNode change(String method, String path, @Nullable RequestBody body) throws CliException {
        for (int attempts = 1; ; attempts++) {
            try {
                return exchange(method, path, body).document();
            } catch (CliException e) {
                if (!e.hasKind("sealed") || attempts == endpoints.size()) {
                    throw e;
                }
                preferred = (preferred + 1) % endpoints.size();
            }
        }
    }

    /** Calls a DELETE operation whose path is followed by a query. */
    JsonNode delete(String path) throws CliException {
        return change("DELETE", path, null);
    }

    /** @param path from {@link AdminOperation#pathWith}, optionally followed by a query */
    JsonNode get(String path) throws CliException {
        int attempts = 1;
        while (true) {
            try {
                return exchange("GET", path, null).document();
            } catch (CliException e) {
                if (e.exitCode() != ExitCode.UNAVAILABLE || attempts == endpoints.size()) {
                    throw e;
                }
                attempts++;
                preferred = (preferred + 1) % endpoints.size();
            }
        }
    }

    /** As {@link #get}, for one of many requests in a row: waits while the node limits their rate. */
    JsonNode getPatiently(String path) throws CliException {
        return whileLimited(() -> get(path));
    }

    /** One request. */
    interface Attempt {
        JsonNode make() throws CliException;
    }

    /** Repeats a request that the node has refused because of its rate. */
    static JsonNode whileLimited(Attempt attempt) throws CliException {
        for (int attempts = 1; ; attempts++) {
            try {
                return attempt.make();
            } catch (CliException e) {
                if (!e.hasKind("too-many-requests") || attempts == MAX_LIMITED_ATTEMPTS) {
                    throw e;
                }
                LockSupport.parkNanos(LIMITED_DELAY.toNanos());
            }
        }
    }

    /** Calls an operation without request fields once, and returns the response whatever its status. */
    ApiReply fetch(AdminOperation operation) throws CliException {
        try (RequestBody empty = new RequestBody()) {
            return fetch(operation, empty);
        }
    }

    /** The same with request fields. The caller closes {@code body}. */
    ApiReply fetch(AdminOperation operation, RequestBody body) throws CliException {
        HttpMethod method = operation.method();
        return exchange(method.name(), operation.pathWith(), method.hasBody() ? body : null);
    }

    private ApiReply exchange(String method, String path, @Nullable RequestBody body) throws CliException {
        byte[] bytes = body == null ? new byte[0] : body.bytes();
        String endpoint = endpoints.get(preferred);
        try {
            HttpsURLConnection connection = connect(method, path, bytes.length);
            endpoint = endpoints.get(preferred);
            if (body != null) {
                try (OutputStream out = connection.getOutputStream()) {
                    out.write(bytes);
                }
            }
            return withExplanation(answer(connection, endpoint), path);
        } catch (SSLException e) {
            throw tlsFailed(endpoint, e);
        } catch (IOException e) {
            requireAcceptedCertificate(endpoint);
            throw new CliException(
                    ExitCode.UNAVAILABLE,
                    endpoint + " did not respond: " + PlainText.of(String.valueOf(e.getMessage()))
                            + (method.equals("GET")
                                    ? ""
                                    : "; the change may or may not have been made, so check before you retry"));
        } finally {
            Arrays.fill(bytes, (byte) 0);
        }
    }

    /** Connects to the first reachable node, starting with the preferred one. Does not send the request yet. */
    private HttpsURLConnection connect(String method, String path, int bodyBytes) throws CliException {
        String reason = "";
        for (int i = 0; i < endpoints.size(); i++) {
            String endpoint = endpoints.get(preferred);
            try {
                HttpsURLConnection connection = open(endpoint + path);
                connection.setRequestMethod(method);
                if (!method.equals("GET")) {
                    connection.setRequestProperty("Content-Type", "application/json");
                }
                if (bodyBytes > 0) {
                    connection.setDoOutput(true);
                    // Streaming mode disables the automatic retry of HttpURLConnection.
                    connection.setFixedLengthStreamingMode(bodyBytes);
                }
                connection.connect();
                return connection;
            } catch (SSLException e) {
                throw tlsFailed(endpoint, e);
            } catch (ConnectException e) {
                reason = PlainText.of(String.valueOf(e.getMessage()));
                preferred = (preferred + 1) % endpoints.size();
            } catch (IOException e) {
                requireAcceptedCertificate(endpoint);
                reason = PlainText.of(String.valueOf(e.getMessage()));
                preferred = (preferred + 1) % endpoints.size();
            }
        }
        throw new CliException(
                ExitCode.UNAVAILABLE,
                "cannot reach any node at " + String.join(", ", endpoints) + " (" + reason
                        + "); use --endpoint to specify a running node");
    }

    /**
     * In TLS 1.3 a client only learns that its certificate was rejected when it reads. If it writes first, it sees a
     * closed connection without a reason. This method therefore connects again and only reads.
     */
    private void requireAcceptedCertificate(String endpoint) throws CliException {
        URI address = URI.create(endpoint);
        try (Socket socket = sockets.createSocket()) {
            socket.connect(new InetSocketAddress(address.getHost(), address.getPort()), ALERT_MILLIS);
            socket.setSoTimeout(ALERT_MILLIS);
            int unexpected = socket.getInputStream().read();
            if (unexpected >= 0) {
                throw new CliException(
                        ExitCode.UNAVAILABLE, endpoint + " sent data before the request; it is not a Craton HSM node");
            }
        } catch (SSLException e) {
            throw tlsFailed(endpoint, e);
        } catch (IOException e) {
            // Timeout or unreachable: the certificate was not the problem.
            return;
        }
    }

    private static CliException tlsFailed(String endpoint, SSLException failure) {
        if (failure.getCause() instanceof EOFException || failure.getCause() instanceof SocketException) {
            // No alert: the node is stopping or starting, and has not rejected anything.
            return new CliException(ExitCode.UNAVAILABLE, endpoint + " closed the connection");
        }
        return new CliException(
                ExitCode.DENIED,
                "TLS connection to " + endpoint + " failed: " + PlainText.of(String.valueOf(failure.getMessage()))
                        + "; check --ca, --certificate and the issuers of both. Your certificate may also be revoked,"
                        + " expired or not enrolled yet: see 'operator certificate list' or the node's log");
    }

    private HttpsURLConnection open(String address) throws IOException {
        HttpsURLConnection connection =
                (HttpsURLConnection) URI.create(address).toURL().openConnection(Proxy.NO_PROXY);
        connection.setSSLSocketFactory(sockets);
        connection.setConnectTimeout((int) CONNECT_TIMEOUT.toMillis());
        connection.setReadTimeout((int) readTimeout.toMillis());
        connection.setInstanceFollowRedirects(false);
        connection.setUseCaches(false);
        connection.setRequestProperty("Accept", "application/json, application/problem+json");
        token.ifPresent(text -> connection.setRequestProperty("Authorization", "Bearer " + text));
        return connection;
    }

    /** In streaming mode, HttpURLConnection discards the body of a response with status 401. */
    private static ApiReply withExplanation(ApiReply reply, String path) throws CliException {
        if (reply.isBare(HttpURLConnection.HTTP_UNAUTHORIZED)) {
            throw ApiErrors.notSignedIn(path.startsWith(AdminOperation.SIGN_IN_PASSWORD.path()));
        }
        return reply;
    }

    private static ApiReply answer(HttpURLConnection connection, String endpoint) throws IOException, CliException {
        int status = connection.getResponseCode();
        try (InputStream in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            byte[] bytes = in == null ? new byte[0] : in.readNBytes(MAX_RESPONSE_BYTES + 1);
            if (bytes.length > MAX_RESPONSE_BYTES) {
                throw new CliException(
                        ExitCode.FAILED, endpoint + " sent a response of more than " + MAX_RESPONSE_BYTES + " bytes");
            }
            return new ApiReply(endpoint, status, bytes);
        }
    }

    static SSLSocketFactory sockets(ConnectionSettings settings) throws CliException {
        try {
            KeyManager[] keys = settings.key().isPresent()
                    ? new KeyManager[] {OperatorKey.read(settings.key().get())}
                    : new KeyManager[0];
            KeyStore authorities = KeyStore.getInstance("PKCS12");
            authorities.load(null, null);
            int number = 0;
            for (X509Certificate authority : PemFiles.certificates(settings.authorities())) {
                authorities.setCertificateEntry("ca-" + number++, authority);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(authorities);
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(keys, trust.getTrustManagers(), null);
            return context.getSocketFactory();
        } catch (TlsFilesException | GeneralSecurityException | IOException e) {
            throw new CliException(ExitCode.USAGE, PlainText.of(String.valueOf(e.getMessage())));
        }
    }
}

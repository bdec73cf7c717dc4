package io.craton.hsm.ops.cli.client;

import io.craton.hsm.core.Background;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.outbound.Deadline;
import io.craton.hsm.core.tls.NodeCredential;
import io.craton.hsm.core.tls.NodeTrust;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.TlsFilesException;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.NoRouteToHostException;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/** Sends one request to one node over HTTPS. {@link AdminClient} chooses the node, and repeats. Thread-safe. */
final class ApiTransport {
    /** For TCP alone, so that a machine that is off is passed quickly. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

    /** How long to wait for a TLS alert that rejects the client certificate. */
    private static final Duration ALERT_TIMEOUT = Duration.ofSeconds(3);

    private static final int MAX_RESPONSE_BYTES = 8 * 1024 * 1024;

    /** A request. Its creator wipes the body, which is empty if there is none. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared or printed.
    record Request(String method, String path, Map<String, String> headers, byte[] body, Duration timeout) {
        boolean changes() {
            return !method.equals("GET");
        }
    }

    /** The node did not answer. The message says why, without the endpoint. */
    static final class NoAnswerException extends Exception {
        private static final long serialVersionUID = 1L;

        private final boolean wasSent;
        private final boolean isBroken;

        private NoAnswerException(String reason, boolean wasSent, boolean isBroken) {
            super(reason);
            this.wasSent = wasSent;
            this.isBroken = isBroken;
        }

        /** Whether the node may have received the request. */
        boolean wasSent() {
            return wasSent;
        }

        /** Whether a connection existed and has ended, so that a new one may work at once. */
        boolean isBroken() {
            return isBroken;
        }
    }

    /** The response has begun, but has not arrived completely. */
    private static final class IncompleteException extends IOException {
        private static final long serialVersionUID = 1L;

        IncompleteException(IOException cause) {
            super("the response is incomplete: " + cause.getMessage(), cause);
        }
    }

    private final SSLSocketFactory sockets;
    private final Optional<String> token;
    private volatile Set<String> revokedKeys = Set.of();

    /** @param token bearer token of a saved sign-in */
    ApiTransport(ConnectionSettings settings, Optional<String> token) throws CliException {
        this.sockets = sockets(settings);
        this.token = token;
    }

    /**
     * @param setUpTimeout for connecting with TLS, even if the request itself may take hours
     * @throws CliException if either side rejects the other's certificate, or the peer is not a node
     */
    ApiReply exchange(String endpoint, Request request, Map<String, String> headers, Duration setUpTimeout)
            throws CliException, NoAnswerException {
        boolean isConnected = false;
        HttpsURLConnection connection;
        try {
            connection = open(endpoint, request);
        } catch (IOException e) {
            throw explain(endpoint, e, false);
        }
        try (Deadline deadline = Deadline.after(request.timeout())) {
            headers.forEach(connection::setRequestProperty);
            Duration setUp = Collections.min(List.of(request.timeout(), setUpTimeout));
            var _ = Deadline.within(setUp, it -> it.call(() -> connect(connection)));
            requireUnrevoked(connection, endpoint);
            isConnected = true;
            Optional<ApiReply> reply = deadline.call(() -> send(connection, request, endpoint));
            return withExplanation(
                    reply.orElseThrow(() -> new CliException(
                            ExitCode.FAILED,
                            endpoint + " sent a response of more than " + MAX_RESPONSE_BYTES + " bytes")),
                    request.path());
        } catch (IOException e) {
            // The time may have run out between two steps, while nothing waited on the connection.
            Background.NOW.execute(connection::disconnect);
            throw explain(endpoint, e, isConnected);
        }
    }

    private static HttpsURLConnection connect(HttpsURLConnection connection) throws IOException {
        connection.connect();
        if (Thread.currentThread().isInterrupted()) {
            connection.disconnect();
        }
        return connection;
    }

    /** @param keys in the form of {@link NodeCredential#key} */
    void distrust(Set<String> keys) {
        revokedKeys = Set.copyOf(keys);
    }

    private void requireUnrevoked(HttpsURLConnection connection, String endpoint) throws IOException, CliException {
        if (!revokedKeys.isEmpty()
                // The node's key is not the first one if it has issued the certificate of its listener.
                && Stream.of(connection.getServerCertificates())
                        .anyMatch(it -> revokedKeys.contains(
                                NodeCredential.of((X509Certificate) it).key()))) {
            connection.disconnect();
            throw new CliException(
                    ExitCode.DENIED,
                    endpoint + " shows a key that the cluster has revoked, and was sent nothing; find out who runs it,"
                            + " and use --endpoint to choose another node");
        }
    }

    private NoAnswerException explain(String endpoint, IOException failure, boolean wasSent) throws CliException {
        String message = PlainText.of(String.valueOf(failure.getMessage()));
        return switch (failure) {
            case IncompleteException _ -> new NoAnswerException(message, true, true);
            case UnknownHostException _ -> new NoAnswerException("unknown host name", wasSent, false);
            case ConnectException _, NoRouteToHostException _, SocketTimeoutException _ ->
                new NoAnswerException(message, wasSent, false);
            case SSLException tls -> {
                requireNoAlert(endpoint, tls);
                yield new NoAnswerException("the connection was closed", wasSent, true);
            }
            default -> {
                requireAcceptedCertificate(endpoint);
                yield new NoAnswerException(message, wasSent, true);
            }
        };
    }

    /**
     * In TLS 1.3 a client only learns that its certificate was rejected when it reads. If it writes first, it sees a
     * closed connection without a reason. This method therefore connects again and only reads.
     */
    private void requireAcceptedCertificate(String endpoint) throws CliException {
        URI address = URI.create(endpoint);
        Deadline deadline = Deadline.after(ALERT_TIMEOUT);
        int port = address.getPort() < 0 ? ConnectionReport.HTTPS_PORT : address.getPort();
        try (deadline;
                Socket plain = deadline.connect(address.getHost(), port);
                Socket socket = sockets.createSocket(plain, address.getHost(), port, true)) {
            int unexpected = socket.getInputStream().read();
            if (unexpected >= 0) {
                throw new CliException(
                        ExitCode.UNAVAILABLE, endpoint + " sent data before the request; it is not a Craton HSM node");
            }
        } catch (SSLException e) {
            if (!deadline.hasPassed()) {
                requireNoAlert(endpoint, e);
            }
        } catch (IOException e) {
            // Timeout or unreachable: the certificate was not the problem.
            return;
        }
    }

    /** Without an alert, the node is stopping or starting, and has not rejected anything. */
    private static void requireNoAlert(String endpoint, SSLException failure) throws CliException {
        if (failure.getCause() instanceof EOFException || failure.getCause() instanceof SocketException) {
            return;
        }
        throw new CliException(
                ExitCode.DENIED,
                "TLS connection to " + endpoint + " failed: " + PlainText.of(String.valueOf(failure.getMessage()))
                        + "; check --ca, --certificate and the issuers of both. Your certificate may also be revoked,"
                        + " expired or not enrolled yet: see 'operator certificate list' or the node's log");
    }

    private HttpsURLConnection open(String endpoint, Request request) throws IOException {
        HttpsURLConnection connection = (HttpsURLConnection)
                URI.create(endpoint + request.path()).toURL().openConnection(Proxy.NO_PROXY);
        connection.setSSLSocketFactory(sockets);
        connection.setConnectTimeout((int) CONNECT_TIMEOUT.toMillis());
        connection.setInstanceFollowRedirects(false);
        connection.setUseCaches(false);
        connection.setRequestProperty("Accept", "application/json, application/problem+json");
        token.ifPresent(text -> connection.setRequestProperty("Authorization", "Bearer " + text));
        request.headers().forEach(connection::setRequestProperty);
        connection.setRequestMethod(request.method());
        if (request.changes()) {
            connection.setRequestProperty("Content-Type", "application/json");
        }
        if (request.body().length > 0) {
            connection.setDoOutput(true);
            // Streaming mode disables the automatic retry of HttpURLConnection.
            connection.setFixedLengthStreamingMode(request.body().length);
        }
        return connection;
    }

    /** In streaming mode, HttpURLConnection discards the body of a response with status 401. */
    private static ApiReply withExplanation(ApiReply reply, String path) throws CliException {
        if (reply.isBare(HttpURLConnection.HTTP_UNAUTHORIZED)) {
            throw ApiErrors.notSignedIn(path.startsWith(AdminOperation.SIGN_IN_PASSWORD.path()));
        }
        return reply;
    }

    /** Empty if the response is too large. */
    private static Optional<ApiReply> send(HttpURLConnection connection, Request request, String endpoint)
            throws IOException {
        if (request.body().length > 0) {
            try (OutputStream out = connection.getOutputStream()) {
                out.write(request.body());
            }
        }
        int status = connection.getResponseCode();
        try (InputStream in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            byte[] bytes = in == null ? new byte[0] : in.readNBytes(MAX_RESPONSE_BYTES + 1);
            return bytes.length > MAX_RESPONSE_BYTES
                    ? Optional.empty()
                    : Optional.of(new ApiReply(
                            endpoint,
                            status,
                            bytes,
                            connection.getHeaderFields().keySet()));
        } catch (IOException e) {
            throw new IncompleteException(e);
        }
    }

    static SSLSocketFactory sockets(ConnectionSettings settings) throws CliException {
        try {
            KeyManager[] keys = settings.key().isPresent()
                    ? new KeyManager[] {OperatorKey.read(settings.key().get())}
                    : new KeyManager[0];
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(keys, new TrustManager[] {new NodeTrust(PemFiles.certificates(settings.authorities()))}, null);
            return context.getSocketFactory();
        } catch (TlsFilesException | GeneralSecurityException e) {
            throw new CliException(ExitCode.USAGE, PlainText.of(String.valueOf(e.getMessage())));
        }
    }
}

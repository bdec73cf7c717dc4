package io.craton.hsm.ops.cli.client;

import io.craton.hsm.core.outbound.Deadline;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.TlsFilesException;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ProgramVersion;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * The steps of connecting to a node, and the one that failed. This is what a support bundle contains when no node answers.
 *
 * @param failure empty if the TLS handshake succeeded
 */
public record ConnectionReport(String text, Optional<String> failure) {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    static final int HTTPS_PORT = 443;

    /** Describes this program and the certificates that it uses. */
    public static String ofClient(ConnectionSettings settings, boolean signedIn) {
        List<String> lines = new ArrayList<>(List.of(new ProgramVersion().getVersion()));
        lines.add("System: " + System.getProperty("os.name") + " " + System.getProperty("os.version") + " "
                + System.getProperty("os.arch"));
        lines.add("Clock: " + Instant.now());
        lines.add("Saved sign-in: " + (signedIn ? "yes" : "no"));
        lines.addAll(certificates("CA certificate", settings.authorities()));
        settings.key().ifPresent(key -> lines.addAll(certificates("Client certificate", key.certificate())));
        return text(lines);
    }

    private static List<String> certificates(String use, Path file) {
        try {
            return PemFiles.certificates(file).stream()
                    .map(it -> use + ": " + describe(it))
                    .toList();
        } catch (TlsFilesException e) {
            return List.of(use + ": " + e.getMessage());
        }
    }

    /** Connects to the first endpoint of {@code settings}, without sending a request. */
    public static ConnectionReport ofEndpoint(ConnectionSettings settings) {
        return ofEndpoint(settings, TIMEOUT);
    }

    static ConnectionReport ofEndpoint(ConnectionSettings settings, Duration timeout) {
        List<String> lines = new ArrayList<>();
        String step = "Name resolution";
        Deadline deadline = Deadline.after(timeout);
        try (deadline;
                Socket plain = new Socket()) {
            URI endpoint = URI.create(settings.endpoints().getFirst());
            List<InetAddress> addresses = deadline.resolve(endpoint.toURL().getHost());
            lines.add(step + ": "
                    + addresses.stream().map(InetAddress::getHostAddress).toList());
            step = "TCP connection";
            long start = System.nanoTime();
            int port = endpoint.getPort() < 0 ? HTTPS_PORT : endpoint.getPort();
            var _ = deadline.connect(plain, addresses.getFirst().getHostAddress(), port);
            lines.add(step + ": " + (System.nanoTime() - start) / 1_000_000 + " ms");
            step = "TLS handshake";
            lines.addAll(handshake(settings, plain, endpoint.toURL().getHost()));
            return new ConnectionReport(text(lines), Optional.empty());
        } catch (IOException | IllegalArgumentException | CliException e) {
            String failure = step + " failed: " + (deadline.hasPassed() ? "no answer in time" : e.getMessage());
            lines.add(failure);
            return new ConnectionReport(text(lines), Optional.of(failure));
        }
    }

    private static List<String> handshake(ConnectionSettings settings, Socket plain, String host)
            throws IOException, CliException {

        try (SSLSocket socket =
                (SSLSocket) ApiTransport.sockets(settings).createSocket(plain, host, plain.getPort(), true)) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            List<String> lines = new ArrayList<>();
            lines.add("TLS handshake: " + socket.getSession().getProtocol() + ", "
                    + socket.getSession().getCipherSuite());
            for (Certificate certificate : socket.getSession().getPeerCertificates()) {
                lines.add("Node certificate: " + describe((X509Certificate) certificate));
            }
            return lines;
        }
    }

    private static String describe(X509Certificate certificate) {
        return certificate.getSubjectX500Principal() + "; issued by " + certificate.getIssuerX500Principal()
                + "; serial " + certificate.getSerialNumber().toString(16) + "; valid from "
                + certificate.getNotBefore().toInstant() + " to "
                + certificate.getNotAfter().toInstant();
    }

    private static String text(List<String> lines) {
        return lines.stream().map(line -> PlainText.of(line) + "\n").collect(Collectors.joining());
    }
}

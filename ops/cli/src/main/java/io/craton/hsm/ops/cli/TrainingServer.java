package io.craton.hsm.ops.cli;

import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.ops.cli.client.ConnectionSettings;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.TrustManagerFactory;

/** Imitates a node for {@link AdminTraining}: answers every request on a loopback port with the same cluster status. */
public final class TrainingServer implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 60_000;

    private static final String LENGTH = "Content-Length: ";

    private static final String STATUS = """
        {"name": "training", "cluster": "training", "answeredBy": "n1", "level": 1, "approvedOnly": false, "alerts": [],
         "failureTolerance": {"quorum": true, "nodes": 0, "words": "the next node failure stops the cluster"},
         "slots": [{"slot": 0, "answers": false}],
         "groups": [{"name": "meta", "leader": "n1", "term": 1, "committedIndex": 1,
           "members": [{"name": "n1", "role": "leader", "lagEntries": 0, "lastContactMillis": 0}]}],
         "nodes": [{"name": "n1", "answers": true, "version": "1", "level": 1, "uptimeSeconds": 1,
           "serving": true, "leads": ["meta"], "groups": [{"group": "meta", "lagEntries": 0}],
           "certificates": [{"use": "node", "notAfter": "2030-01-01T00:00:00Z"}],
           "backends": [{"name": "jdk", "version": "1", "usable": true, "detail": "passed"}]}]}
        """;

    private final SSLServerSocket listener;
    private final Function<List<String>, String> responses;

    /** @param key of the server, which accepts only clients with a certificate of the same {@code authority} */
    public TrainingServer(ConnectionSettings.ClientKey key, Path authority)
            throws IOException, GeneralSecurityException {
        this(key, authority, _ -> response(""));
    }

    /** @param responses gives the text to send for the head of a request, after which the connection is closed */
    public TrainingServer(ConnectionSettings.ClientKey key, Path authority, Function<List<String>, String> responses)
            throws IOException, GeneralSecurityException {
        this.responses = responses;
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setCertificateEntry("ca", PemFiles.certificates(authority).getFirst());
        store.setKeyEntry(
                "server",
                PemFiles.privateKey(key.privateKey(), "EC"),
                new char[0],
                PemFiles.certificates(key.certificate()).toArray(Certificate[]::new));
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, new char[0]);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        listener = (SSLServerSocket)
                context.getServerSocketFactory().createServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
        listener.setNeedClientAuth(true);
        Thread.ofPlatform().daemon().start(this::serve);
    }

    public String endpoint() {
        return "https://127.0.0.1:" + listener.getLocalPort();
    }

    private void serve() {
        while (!listener.isClosed()) {
            try (Socket client = listener.accept()) {
                answer(client);
            } catch (IOException e) {
                // The listener was closed, or the client fails too and reports why.
            }
        }
    }

    private void answer(Socket client) throws IOException {
        client.setSoTimeout(TIMEOUT_MILLIS);
        BufferedReader request =
                new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII));
        long bodyBytes = 0;
        List<String> head = new ArrayList<>();
        for (String line = request.readLine(); line != null && !line.isEmpty(); line = request.readLine()) {
            head.add(line);
            if (line.startsWith(LENGTH)) {
                bodyBytes = Long.parseLong(line.substring(LENGTH.length()));
            }
        }
        if (head.isEmpty() || request.skip(bodyBytes) < bodyBytes) {
            return;
        }
        client.getOutputStream().write(responses.apply(head).getBytes(StandardCharsets.US_ASCII));
    }

    /** @param headers further header lines, each with its line break */
    public static String response(String headers) {
        return "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nConnection: close\r\n" + headers + LENGTH
                + STATUS.length() + "\r\n\r\n" + STATUS;
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}

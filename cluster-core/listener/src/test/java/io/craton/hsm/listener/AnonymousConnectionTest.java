package io.craton.hsm.listener;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.tls.OpenConnections;
import io.craton.hsm.core.tls.RawHttp2;
import io.craton.hsm.core.tls.RefusedHandshakes;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.TestAuthority;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AnonymousConnectionTest {
    private static final int STREAMS = 128;

    private static RenewableTls tls;
    private static SSLContext withoutCertificate;

    private record Held(ClientEndPoint client, Callback callback) {}

    /** The requests that have reached the handler, which neither reads nor answers them. */
    private final List<Held> held = new CopyOnWriteArrayList<>();

    private final Server server = new Server();
    private OpenConnections open = OpenConnections.ofOperators();

    @BeforeAll
    static void issue(@TempDir Path directory) throws Exception {
        tls = TestAuthority.foreign(TestAuthority.create(directory, "ca").issue("n1", "IP:127.0.0.1"));
        withoutCertificate = SSLContext.getInstance("TLS");
        withoutCertificate.init(null, new TrustManager[] {tls.trustManager()}, null);
    }

    private int listen() throws Exception {
        HttpsConnector connector =
                new HttpsConnector(server, new HttpConfiguration(), new ListenerSettings("127.0.0.1", 0, tls), open);
        server.addConnector(connector);
        server.setHandler(new AnonymousRequestHandler(new Handler.Abstract() {
            @Override
            public boolean handle(Request request, Response response, Callback callback) {
                if (request.getHttpURI().getPath().equals("/refused")) {
                    response.write(true, null, callback);
                    return true;
                }
                held.add(new Held(
                        ClientEndPoint.of(request.getConnectionMetaData().getConnection()), callback));
                return true;
            }
        }));
        server.start();
        return connector.getLocalPort();
    }

    @AfterEach
    void stop() throws Exception {
        await().until(() -> open.anonymousBytes() == 0);
        server.stop();
    }

    private static void openStreams(RawHttp2 client) throws IOException {
        for (int i = 0; i < STREAMS; i++) {
            client.send(RawHttp2.request(1 + 2 * i, RawHttp2.END_STREAM, "GET", "/"), 1);
        }
    }

    @Test
    void getsFewStreamsAndASmallWindowUntilItIsIdentified() throws Exception {
        try (RawHttp2 client = RawHttp2.to(withoutCertificate, listen(), 0)) {
            openStreams(client);
            assertThat(client.ping()).isZero();
            await().until(() -> held.size() >= RequestQueue.MAX_RUNNING);
            held.getFirst().callback().succeeded();
            await().until(() -> held.size() == RequestQueue.MAX_RUNNING + 1);

            held.getFirst().client().identified();

            assertThat(client.ping()).isEqualTo(Http2Watch.WINDOW_BYTES - Http2Watch.ANONYMOUS_WINDOW_BYTES);
            await().until(() -> held.size() == STREAMS);
            assertThat(open.anonymousBytes()).isZero();
        }
    }

    @Test
    void countsARefusedHandshake() throws Exception {
        int port = listen();
        long before = RefusedHandshakes.total();

        try (Socket client = new Socket("127.0.0.1", port)) {
            client.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));

            await().untilAsserted(() -> assertThat(RefusedHandshakes.total()).isGreaterThan(before));
        }
    }

    @Test
    void aCertificateLiftsTheLimitsBeforeTheFirstRequest() throws Exception {
        try (RawHttp2 client = RawHttp2.to(tls.context(), listen(), 0)) {
            assertThat(client.ping()).isPositive();
            client.send(RawHttp2.request(1, 0, "POST", "/"), 1);

            assertThat(client.isClosedForTinyFrames(1, 1_000)).isFalse();
            assertThat(open.anonymousBytes()).isZero();
        }
    }

    @Test
    void isChargedNothingMoreAfterItsRequestsAreAnswered() throws Exception {
        try (RawHttp2 client = RawHttp2.to(withoutCertificate, listen(), 0)) {
            openStreams(client);
            var _ = client.ping();
            assertThat(open.anonymousBytes()).isGreaterThan(STREAMS * 4_096L);

            for (int i = 0; i < STREAMS; i++) {
                int next = i;
                await().pollDelay(Duration.ZERO)
                        .pollInterval(Duration.ofMillis(1))
                        .until(() -> held.size() > next);
                held.get(next).callback().succeeded();
            }

            await().until(() -> open.anonymousBytes() == OpenConnections.CONNECTION_BYTES);
        }
    }

    @Test
    void isClosedForTinyFramesWithinItsWindow() throws Exception {
        try (RawHttp2 client = RawHttp2.to(withoutCertificate, listen(), 0)) {
            client.send(RawHttp2.request(1, 0, "POST", "/"), 1);

            assertThat(client.isClosedForTinyFrames(1, 1_000)).isFalse();
            assertThat(client.isClosedForTinyFrames(1, 20_000)).isTrue();
        }
    }

    @Test
    void onlyAClientWithACredentialMayGoOnSendingABodyThatWasDeclined() throws Exception {
        int port = listen();
        for (SSLContext context : List.of(tls.context(), withoutCertificate)) {
            try (RawHttp2 client = RawHttp2.to(context, port, 0)) {
                client.send(RawHttp2.request(1, 0, "POST", "/refused"), 1);

                assertThat(client.receive(RawHttp2.RESET).payload())
                        .as("NO_ERROR")
                        .containsOnly(0);
                // Jetty forgets the stream only after it has sent the reset, and before it sends anything else.
                var _ = client.ping();
                assertThat(client.isClosedForTinyFrames(1, 1_000)).isEqualTo(context == withoutCertificate);
            }
        }
    }

    @Test
    void isChargedForHeadersThatNeverEnd() throws Exception {
        try (Socket client = withoutCertificate.getSocketFactory().createSocket("127.0.0.1", listen())) {
            client.getOutputStream()
                    .write(("GET / HTTP/1.1\r\n" + "a:b\r\n".repeat(Http1Factory.MAX_FIELDS)).getBytes(US_ASCII));

            await().until(() -> open.anonymousBytes()
                    > OpenConnections.CONNECTION_BYTES + (long) Http1Factory.MAX_FIELDS * ClientEndPoint.FIELD_BYTES);
        }
    }

    @Test
    void isClosedAtItsDeadlineHoweverBusyItIs() throws Exception {
        open = new OpenConnections(64, 64, 64, Duration.ofMillis(500));
        int port = listen();

        assertThatThrownBy(() -> {
                    try (RawHttp2 client = RawHttp2.to(withoutCertificate, port, 0)) {
                        client.send(RawHttp2.request(1, 0, "POST", "/"), 1);
                        await().pollInSameThread().until(() -> client.ping() < 0);
                    }
                })
                .isInstanceOf(IOException.class)
                .isNotInstanceOf(SocketTimeoutException.class);
    }
}

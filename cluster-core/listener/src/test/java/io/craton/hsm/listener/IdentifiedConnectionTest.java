package io.craton.hsm.listener;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.tls.OpenConnections;
import io.craton.hsm.core.tls.RawHttp2;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.TestAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.eclipse.jetty.http2.ErrorCode;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The clients have a certificate, so the limits of anonymous connections do not apply. */
class IdentifiedConnectionTest {
    private static final int HALF = UnreadFrames.MAX_FRAMES / 2 + UnreadFrames.UNCOUNTED_FRAMES_EACH;

    /** More than the buffers of two sockets hold. */
    private static final int LARGE_BYTES = 32 << 20;

    /** By path. The handler reads none of them, and answers only {@code /large} and {@code /empty}. */
    private final Map<String, Request> held = new ConcurrentHashMap<>();

    private final Server server = new Server();
    private RenewableTls tls;
    private int port;

    @BeforeEach
    void listen(@TempDir Path directory) throws Exception {
        tls = TestAuthority.foreign(TestAuthority.create(directory, "ca").issue("n1", "IP:127.0.0.1"));
        HttpsConnector connector = new HttpsConnector(
                server,
                new HttpConfiguration(),
                new ListenerSettings("127.0.0.1", 0, tls),
                OpenConnections.ofOperators());
        server.addConnector(connector);
        server.setHandler(new Handler.Abstract() {
            @Override
            public boolean handle(Request request, Response response, Callback callback) {
                String path = request.getHttpURI().getPath();
                if (path.equals("/large") || path.equals("/empty")) {
                    response.write(true, ByteBuffer.allocate(path.equals("/large") ? LARGE_BYTES : 0), callback);
                }
                held.put(path, request);
                return true;
            }
        });
        server.start();
        port = connector.getLocalPort();
    }

    @AfterEach
    void stop() throws Exception {
        server.stop();
    }

    private RawHttp2 post(String path, int frames) throws IOException {
        return post(RawHttp2.to(tls.context(), port, 0), path, frames);
    }

    private RawHttp2 post(RawHttp2 client, String path, int frames) throws IOException {
        client.send(RawHttp2.request(1, 0, "POST", path), 1);
        await().until(() -> held.containsKey(path));
        assertThat(client.isClosedForTinyFrames(1, frames)).isFalse();
        return client;
    }

    /** Reads the frames that are waiting, up to this many, and returns their number. */
    private int read(String path, int frames) {
        int count = 0;
        while (count < frames
                && requireNonNull(held.get(path)).read() instanceof Content.Chunk chunk
                && chunk.hasRemaining()) {
            chunk.release();
            count++;
        }
        return count;
    }

    @Test
    void keepsAllFramesUpToTheLimit() throws IOException {
        try (RawHttp2 _ = post("/first", HALF);
                RawHttp2 _ = post("/second", HALF)) {
            assertThat(read("/first", HALF)).isEqualTo(HALF);
            assertThat(read("/second", HALF)).isEqualTo(HALF);
        }
    }

    @Test
    void oneFrameMoreResetsTheStreamThatWasNotReadForTheLongestTime() throws IOException {
        try (RawHttp2 busy = post("/busy", HALF);
                RawHttp2 _ = post("/short", UnreadFrames.UNCOUNTED_FRAMES_EACH);
                RawHttp2 stalled = post("/stalled", HALF)) {
            assertThat(read("/busy", 1)).isOne();

            assertThat(busy.isClosedForTinyFrames(1, 2)).isFalse();

            assertThat(stalled.receive(RawHttp2.RESET).stream()).isOne();
            assertThat(read("/stalled", 1)).isZero();
            assertThat(read("/busy", HALF + 1)).isEqualTo(HALF + 1);
            assertThat(read("/short", HALF)).isEqualTo(UnreadFrames.UNCOUNTED_FRAMES_EACH);
        }
    }

    @Test
    void theAddressWithTheMostFramesLosesAStream() throws IOException {
        Socket elsewhere = new Socket(InetAddress.getLoopbackAddress(), port, InetAddress.ofLiteral("127.0.0.2"), 0);
        try (RawHttp2 _ = post("/honest", HALF);
                RawHttp2 greedy = new RawHttp2(tls.context(), elsewhere, 0)) {
            var _ = post(greedy, "/greedy", HALF + 1);

            assertThat(read("/greedy", 1)).isZero();
            assertThat(read("/honest", HALF)).isEqualTo(HALF);
        }
    }

    @Test
    void theFramesOfAStrangerCountOnlyOnceItHasShownACredential() throws Exception {
        try (RawHttp2 honest = post("/honest", HALF);
                RawHttp2 _ = post(RawHttp2.to(withoutCertificate(), port, 0), "/stranger", UnreadFrames.MAX_FRAMES)) {
            assertThat(read("/honest", 1)).isOne();

            socketOf("/stranger").identified();

            assertThat(honest.receive(RawHttp2.RESET).stream()).isOne();
        }
    }

    @Test
    void theAddressThatFillsThePortWithRequestsIsRefusedMoreUntilItEndsSome() throws Exception {
        List<RawHttp2> filling = new ArrayList<>();
        Socket elsewhere = new Socket(InetAddress.getLoopbackAddress(), port, InetAddress.ofLiteral("127.0.0.2"), 0);
        try (RawHttp2 honest = new RawHttp2(tls.context(), elsewhere, 0);
                RawHttp2 greedy = RawHttp2.to(tls.context(), port, 0)) {
            // The first requests begin before their connection has shown a credential.
            filling.add(RawHttp2.to(withoutCertificate(), port, 0));
            open(filling.getLast(), "/early", OpenStreams.PER_CONNECTION_WHEN_FULL);
            socketOf("/early/0").identified();
            while (held.size() < OpenStreams.MAX_STREAMS) {
                filling.add(RawHttp2.to(tls.context(), port, 0));
                open(
                        filling.getLast(),
                        "/filling" + filling.size(),
                        Math.min(OpenStreams.PER_CONNECTION, OpenStreams.MAX_STREAMS - held.size()));
            }
            filling.getLast().send(RawHttp2.request(999, 0, "POST", "/refused"), 1);
            assertThat(filling.getLast().receive(RawHttp2.RESET).stream()).isEqualTo(999);

            open(honest, "/honest", OpenStreams.PER_CONNECTION);
            open(greedy, "/greedy", OpenStreams.PER_CONNECTION_WHEN_FULL);
            greedy.send(RawHttp2.request(99, 0, "POST", "/refused"), 1);

            assertThat(greedy.receive(RawHttp2.RESET).payload()).endsWith(ErrorCode.REFUSED_STREAM_ERROR.code);
            assertThat(held).doesNotContainKey("/refused");
        } finally {
            for (RawHttp2 client : filling) {
                client.close();
            }
        }
        await().until(() -> server.getConnectors()[0].getConnectedEndPoints().isEmpty());
        try (RawHttp2 later = RawHttp2.to(tls.context(), port, 0)) {
            open(later, "/later", OpenStreams.PER_CONNECTION);
        }
    }

    private SSLContext withoutCertificate() throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {tls.trustManager()}, null);
        return context;
    }

    private void open(RawHttp2 client, String prefix, int requests) throws IOException {
        int expected = held.size() + requests;
        for (int i = 0; i < requests; i++) {
            client.send(RawHttp2.request(2 * i + 1, 0, "POST", prefix + "/" + i), 1);
        }
        await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(5)).until(() -> held.size() == expected);
    }

    private ClientEndPoint socketOf(String path) {
        return ClientEndPoint.of(
                requireNonNull(held.get(path)).getConnectionMetaData().getConnection());
    }

    @Test
    void limitsTheHeadersOfEachRequest() throws IOException {
        long exceeded = HttpsConnector.limitsExceeded();
        String atTheLimit =
                "GET /empty HTTP/1.1\r\nhost: 127.0.0.1\r\n" + "a:b\r\n".repeat(Http1Factory.MAX_FIELDS - 1);
        try (Socket client = tls.context().getSocketFactory().createSocket("127.0.0.1", port)) {
            client.setSoTimeout(15_000);

            client.getOutputStream()
                    .write(((atTheLimit + "\r\n").repeat(2) + atTheLimit + "a:b\r\nc").getBytes(US_ASCII));

            assertThat(new String(client.getInputStream().readAllBytes(), US_ASCII)
                            .lines()
                            .filter(line -> line.startsWith("HTTP/1.1 ")))
                    .map(line -> line.split(" ")[1])
                    .containsExactly("200", "200", "431");
            assertThat(HttpsConnector.limitsExceeded()).isGreaterThan(exceeded);
        }
    }

    @Test
    void acceptsNoRequestWhileItsClientReadsNothing() throws IOException {
        try (RawHttp2 client = RawHttp2.to(tls.context(), port, LARGE_BYTES)) {
            byte[] window = ByteBuffer.allocate(4).putInt(LARGE_BYTES).array();
            client.send(new RawHttp2.Frame(RawHttp2.WINDOW_UPDATE, 0, 0, window), 1);
            client.send(RawHttp2.request(1, RawHttp2.END_STREAM, "GET", "/large"), 1);
            await().until(() -> held.containsKey("/large"));
            await().during(Duration.ofMillis(500)).until(socketOf("/large")::isOutputBlocked);

            client.send(RawHttp2.request(3, RawHttp2.END_STREAM, "GET", "/next"), 1);

            await().during(Duration.ofMillis(500)).until(() -> !held.containsKey("/next"));
            var _ = client.ping();
            await().until(() -> held.containsKey("/next"));
        }
    }

    @Test
    void framesThatWereReadOrCancelledNoLongerCount() throws IOException {
        try (RawHttp2 _ = post("/waiting", HALF);
                RawHttp2 other = post("/other", HALF)) {
            assertThat(read("/other", HALF)).isEqualTo(HALF);
            assertThat(other.isClosedForTinyFrames(1, HALF)).isFalse();
            other.send(new RawHttp2.Frame(RawHttp2.RESET, 0, 1, new byte[4]), 1);
            var _ = other.ping();

            post("/later", HALF).close();

            assertThat(read("/waiting", HALF)).isEqualTo(HALF);
        }
    }
}

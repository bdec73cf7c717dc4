package io.craton.hsm.ops.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.tls.OpenConnections;
import io.craton.hsm.core.tls.RawHttp2;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.TestAuthority;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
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

    /** By path. The handler reads none of them, and answers only {@code /large}. */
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
                if (request.getHttpURI().getPath().equals("/large")) {
                    response.write(true, ByteBuffer.allocate(LARGE_BYTES), callback);
                }
                held.put(request.getHttpURI().getPath(), request);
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
        RawHttp2 client = RawHttp2.to(tls.context(), port, 0);
        client.send(RawHttp2.request(1, 0, "POST", path), 1);
        await().until(() -> held.containsKey(path));
        assertThat(client.isClosedForTinyFrames(1, frames)).isFalse();
        return client;
    }

    /** Reads the frames that are waiting, up to this many, and returns their number. */
    private int read(String path, int frames) {
        int count = 0;
        while (count < frames && held.get(path).read() instanceof Content.Chunk chunk && chunk.hasRemaining()) {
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
    void acceptsNoRequestWhileItsClientReadsNothing() throws IOException {
        try (RawHttp2 client = RawHttp2.to(tls.context(), port, LARGE_BYTES)) {
            byte[] window = ByteBuffer.allocate(4).putInt(LARGE_BYTES).array();
            client.send(new RawHttp2.Frame(RawHttp2.WINDOW_UPDATE, 0, 0, window), 1);
            client.send(RawHttp2.request(1, RawHttp2.END_STREAM, "GET", "/large"), 1);
            await().until(() -> held.containsKey("/large"));
            ClientEndPoint socket =
                    ClientEndPoint.of(held.get("/large").getConnectionMetaData().getConnection());
            await().during(Duration.ofMillis(500)).until(socket.getWriteFlusher()::isPending);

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

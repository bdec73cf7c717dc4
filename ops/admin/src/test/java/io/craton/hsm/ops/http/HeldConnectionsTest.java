package io.craton.hsm.ops.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.core.tls.TlsFiles;
import io.craton.hsm.listener.ListenerSettings;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.http.CallerGate.Decision;
import io.craton.hsm.ops.route.Route;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients that hold connections open or send requests slowly cannot block other clients. */
@Timeout(60)
@Tag("full")
class HeldConnectionsTest {
    private static final int PATIENCE_MILLIS = 30_000;

    record Said(String word) {}

    @TempDir
    Path directory;

    private final List<Socket> held = new ArrayList<>();
    private RenewableTls tls;
    private ApiListener listener;

    @BeforeEach
    void start() throws IOException {
        TlsFiles files = TestAuthority.create(directory, "ca").issue("n1");
        tls = TestAuthority.foreign(files);
        Route<Said, Said> echo = Route.of(
                new Endpoint<>(AdminOperation.SIGN_IN_PASSWORD, Said.class, Said.class), call -> call.request());

        listener = ApiListener.start(
                "test",
                new ListenerSettings("127.0.0.1", 0, tls),
                (_, _) -> Decision.Anonymous.ANONYMOUS,
                new MemoryTrail().operators(),
                List.of(echo));
    }

    @AfterEach
    void stop() throws IOException {
        for (Socket each : held) {
            each.close();
        }
        listener.close();
    }

    private Socket connect(int source) throws IOException {
        Socket socket = new Socket(
                InetAddress.ofLiteral("127.0.0.1"), listener.port(), InetAddress.ofLiteral("127.0.0." + source), 0);
        socket.setSoTimeout(PATIENCE_MILLIS);
        held.add(socket);
        return socket;
    }

    private void answersOthers() throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("https://127.0.0.1:" + listener.port() + "/api/v1/sign-in"))
                .header("Content-Type", "application/json")
                .timeout(Duration.ofSeconds(20))
                .POST(HttpRequest.BodyPublishers.ofString("{\"word\":\"here\"}"))
                .build();
        try (HttpClient client =
                HttpClient.newBuilder().sslContext(tls.context()).build()) {
            assertThat(client.send(request, BodyHandlers.ofString()).body()).contains("here");
        }
    }

    @Test
    void idleConnectionsDoNotBlockOthersAndTimeOut() throws Exception {
        for (int i = 0; i < 300; i++) {
            connect(2 + i % 6);
        }
        answersOthers();
        // The client sent no handshake.
        assertThat(held.getLast().getInputStream().read()).isEqualTo(-1);
    }

    @Test
    void slowRequestsDoNotBlockOthersAndTimeOut() throws Exception {
        for (int i = 0; i < 120; i++) {
            Socket socket = tls.context()
                    .getSocketFactory()
                    .createSocket(connect(2 + i % 6), "127.0.0.1", listener.port(), true);
            socket.getOutputStream()
                    .write(
                            "POST /api/v1/sign-in HTTP/1.1\r\nHost: n1\r\nContent-Type: application/json\r\nContent-Length: 99\r\n\r\n{"
                                    .getBytes(US_ASCII));
            held.set(held.size() - 1, socket);
        }
        answersOthers();
        assertThat(held.getFirst().getInputStream().read()).isEqualTo(-1);
    }
}

package io.craton.hsm.kms;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.actors.memory.NodeMemory;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.memory.MemoryBudget;
import io.craton.hsm.core.tls.RawHttp2;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.kms.vault.VaultClient;
import io.craton.hsm.listener.ListenerSettings;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class KmsListenerTest {
    private static final long PLENTY = 64 << 20;

    private static final AtomicBoolean IS_SERVING = new AtomicBoolean(true);
    private static final AtomicLong MEMORY_BYTES = new AtomicLong(PLENTY);
    private static final MemoryBudget MEMORY = new MemoryBudget(MEMORY_BYTES::get);
    private static final AtomicReference<KmsRequest> LATEST = new AtomicReference<>();

    private static KmsFixture fixture;
    private static KmsAccess access;
    private static RenewableTls tls;
    private static SSLContext withoutCertificate;
    private static KmsListener listener;
    private static HttpClient client;

    /** Returns the body, and authenticates requests that have a token. */
    private static final class Echo implements KmsAdapter {
        @Override
        public String protocol() {
            return "echo";
        }

        @Override
        public ApplicationInterface served() {
            return ApplicationInterface.NATIVE;
        }

        @Override
        public boolean serves(KmsRequest request) {
            return request.path().startsWith("/echo");
        }

        @Override
        public KmsResponse handle(KmsRequest request) {
            LATEST.set(request);
            if (request.query().equals("defect")) {
                throw new IllegalStateException("quoted secret");
            }
            if (request.query().equals("reserve")) {
                KmsRequest.reserveResult(1 << 20);
            }
            if (request.query().equals("long")) {
                return KmsResponse.json(200, new byte[1 << 20]);
            }
            request.header("token")
                    .ifPresent(token -> access.authenticate(ApplicationInterface.NATIVE, request, Optional.of(token)));
            return KmsResponse.json(200, request.body().clone());
        }

        @Override
        public KmsResponse refused(KmsRequest request, Refusal refusal) {
            return KmsResponse.json(
                    refusal.kind().httpStatus(),
                    requireNonNull(refusal.getMessage()).getBytes(US_ASCII));
        }
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        fixture = new KmsFixture();
        access = fixture.access();
        tls = TestAuthority.foreign(TestAuthority.create(directory, "ca").issue("n1", "IP:127.0.0.1"));
        withoutCertificate = SSLContext.getInstance("TLS");
        withoutCertificate.init(null, new TrustManager[] {tls.trustManager()}, null);
        listener = listen(0);
        client = HttpClient.newBuilder().sslContext(tls.context()).build();
    }

    private static KmsListener listen(int port) throws IOException {
        KmsNode node = new KmsNode("test", "n1", "1", IS_SERVING::get);
        List<KmsAdapter> adapters = new ArrayList<>(fixture.adapters());
        adapters.add(new Echo());
        return KmsListener.start(new ListenerSettings("127.0.0.1", port, tls), node, access, adapters, MEMORY);
    }

    @AfterEach
    void allMemoryIsGivenBack() {
        MEMORY_BYTES.set(PLENTY);
        await().pollDelay(Duration.ZERO).until(() -> MEMORY.use().usedBytes() == 0);
    }

    @AfterAll
    static void stop() {
        client.shutdownNow();
        listener.close();
    }

    @Test
    void healthFollowsTheNode() throws Exception {
        IS_SERVING.set(false);
        assertThat(send(to("/healthz")).statusCode()).isEqualTo(503);
        IS_SERVING.set(true);
        assertThat(send(to("/healthz")).statusCode()).isEqualTo(200);
    }

    @ParameterizedTest
    @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
    void theLongestBodyArrivesAndIsWipedAfterwards(HttpClient.Version version) throws Exception {
        byte[] body = new byte[KmsRequest.MAX_BODY_BYTES];
        new Random(1).nextBytes(body);

        HttpResponse<byte[]> response;
        try (HttpClient own = HttpClient.newBuilder()
                .sslContext(tls.context())
                .version(version)
                .build()) {
            response = own.send(to("/echo/a%2Fb?c=%20").POST(streamed(body)).build(), BodyHandlers.ofByteArray());
        }

        assertThat(response.version()).isEqualTo(version);
        assertThat(response.body()).isEqualTo(body);
        assertThat(response.headers().firstValue("cache-control")).contains("no-store");
        KmsRequest seen = LATEST.get();
        assertThat(List.of(seen.path(), seen.query(), seen.address()))
                .containsExactly("/echo/a%2Fb", "c=%20", "127.0.0.1");
        assertThat(seen.certificates()).isNotEmpty();
        await().untilAsserted(() -> assertThat(seen.body()).isEqualTo(new byte[body.length]));
    }

    @ParameterizedTest
    @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
    void theSmallestNodeReadsTheLongestDecryptionAndNoMore(HttpClient.Version version) throws Exception {
        MEMORY_BYTES.set(NodeMemory.Budget.REQUESTS.bytesAt(490 << 20));
        int limit = KmsRequest.MAX_REVERSING_BODY_BYTES;
        HttpRequest.Builder decrypt = to("/v1/transit/decrypt/key").header("x-vault-token", KmsFixture.OWNER);
        try (HttpClient own = HttpClient.newBuilder()
                .sslContext(withoutCertificate)
                .version(version)
                .build()) {
            assertThat(post(own, decrypt, limit).body()).contains("must be one JSON object");
            await().pollDelay(Duration.ZERO).until(() -> MEMORY.use().usedBytes() == 0);
            assertThat(post(own, decrypt, limit + 1).body()).contains("longer than 5 MiB");
        }
    }

    @Test
    void aLongerBodyIsRefusedWhetherOrNotItsLengthIsAnnounced() throws Exception {
        int length = KmsRequest.MAX_BODY_BYTES + 1;
        try (Socket announced = connect(withoutCertificate);
                Socket chunked = connect(tls.context())) {
            write(announced, "POST /echo HTTP/1.1\r\nhost: x\r\ncontent-length: " + length + "\r\n\r\n");
            write(announced, "a".repeat(length));
            write(chunked, "POST /echo HTTP/1.1\r\nhost: x\r\ntransfer-encoding: chunked\r\n\r\n");
            write(chunked, Integer.toHexString(length) + "\r\n" + "a".repeat(length));

            assertThat(statusLine(announced)).contains("413");
            assertThat(statusLine(chunked)).contains("413");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
    void theFirstRequestOfAConnectionMayBeLongOnlyWithAValidTokenInItsHeaders(HttpClient.Version version)
            throws Exception {
        int limit = HttpExchange.MAX_ANONYMOUS_BODY_BYTES;
        try (HttpClient own = HttpClient.newBuilder()
                .sslContext(withoutCertificate)
                .version(version)
                .build()) {
            assertThat(post(own, to("/echo"), limit).statusCode()).isEqualTo(200);
            assertThat(post(own, to("/echo"), limit + 1).body()).contains("needs a token in the headers");
            assertThat(post(own, to("/echo").header("authorization", "Bearer wrong"), KmsRequest.MAX_BODY_BYTES)
                            .statusCode())
                    .isEqualTo(401);
            assertThat(post(
                                    own,
                                    to("/echo").header("authorization", "Bearer " + KmsFixture.OWNER),
                                    KmsRequest.MAX_BODY_BYTES)
                            .body())
                    .hasSize(KmsRequest.MAX_BODY_BYTES);
        }
    }

    private static HttpResponse<String> post(HttpClient own, HttpRequest.Builder request, int bytes) throws Exception {
        return own.send(request.POST(streamed(new byte[bytes])).build(), BodyHandlers.ofString());
    }

    @Test
    void aNewConnectionMayStartAllItsStreamsBeforeItSendsABody() throws Exception {
        int streams = 128;
        try (RawHttp2 own = RawHttp2.to(withoutCertificate, listener.port(), 1_000)) {
            for (int i = 0; i < streams; i++) {
                own.send(
                        RawHttp2.request(1 + 2 * i, 0, "POST", "/echo", "authorization", "Bearer " + KmsFixture.OWNER),
                        1);
            }

            for (int i = streams - 1; i >= 0; i--) {
                own.send(new RawHttp2.Frame(RawHttp2.DATA, RawHttp2.END_STREAM, 1 + 2 * i, new byte[] {(byte) i}), 1);
                assertThat(own.receive(RawHttp2.DATA).payload()).containsExactly(i);
            }
        }
    }

    @Test
    void anonymousConnectionsTakeNothingFromTheBudgetOfApplications() throws Exception {
        try (RawHttp2 stranger = RawHttp2.to(withoutCertificate, listener.port(), 0)) {
            leaveResponsesUnread(stranger);
            for (int i = 0; i < 4; i++) {
                var _ = stranger.receive(RawHttp2.HEADERS);
            }

            assertThat(MEMORY.use().usedBytes()).isZero();
        }
    }

    @Test
    void unreadResponsesDoNotOverdrawTheBudget() throws Exception {
        MEMORY_BYTES.set(1 << 20);
        try (RawHttp2 greedy = RawHttp2.to(tls.context(), listener.port(), 0)) {
            leaveResponsesUnread(greedy);
            var _ = greedy.receive(RawHttp2.RESET);

            assertThat(MEMORY.use().usedBytes()).isLessThan(1 << 20);
        }
    }

    @Test
    void aParallelUploadWithoutMemoryIsRefusedAndKeepsItsConnection() throws Exception {
        MEMORY_BYTES.set(0);
        try (RawHttp2 own = RawHttp2.to(tls.context(), listener.port(), 0)) {
            // Its response stays unread, so that the upload is not the only request.
            own.send(RawHttp2.request(1, RawHttp2.END_STREAM, "GET", "/healthz"), 1);
            var _ = own.receive(RawHttp2.HEADERS);

            own.send(RawHttp2.request(3, 0, "POST", "/echo"), 1);

            assertThat(own.receive(RawHttp2.HEADERS).flags() & RawHttp2.END_STREAM)
                    .isOne();
            assertThat(own.receive(RawHttp2.RESET).payload()).as("NO_ERROR").containsOnly(0);
            assertThat(own.isClosedForTinyFrames(3, 1_000)).isFalse();
        }
    }

    private static void leaveResponsesUnread(RawHttp2 own) throws IOException {
        for (int i = 0; i < 127; i++) {
            own.send(RawHttp2.request(1 + 2 * i, RawHttp2.END_STREAM, "GET", "/healthz"), 1);
        }
    }

    @Test
    void tinyFramesBehindAnUnreadAnswerCostAStrangerItsConnection() throws Exception {
        try (RawHttp2 stranger = RawHttp2.to(withoutCertificate, listener.port(), 0)) {
            stranger.askForServices(1, 10);

            assertThat(stranger.isClosedForTinyFrames(1, 50_000)).isTrue();
        }
    }

    @Test
    void withoutMemoryOnlyOneShortRequestOfEachConnectionIsServed() throws Exception {
        MEMORY_BYTES.set(0);
        try (Socket longer = connect(tls.context())) {
            write(longer, "POST /echo HTTP/1.1\r\nhost: x\r\ncontent-length: 10000\r\n\r\n" + "a".repeat(10_000));

            assertThat(statusLine(longer)).contains("429");
        }
        assertThat(send(to("/echo").POST(streamed(new byte[1_000]))).statusCode())
                .isEqualTo(200);
    }

    @Test
    void aShortRequestGetsALongResponseOnlyIfThereIsMemory() throws Exception {
        assertThat(send(to("/echo?reserve")).statusCode()).isEqualTo(200);
        assertThat(send(to("/echo?long")).body()).hasSize(1 << 20);

        MEMORY_BYTES.set(512 << 10);
        assertThat(send(to("/echo?reserve")).statusCode()).isEqualTo(429);
        assertThat(send(to("/echo?long")).body()).contains("no memory for the response");
    }

    @Test
    void aLongListOfNamesIsChargedByItsLength() throws Exception {
        int names = Boolean.getBoolean("craton.long") ? 2_000 : 500;
        VaultClient vault = VaultClient.of(fixture);
        String padding = "x".repeat(200);
        for (int i = 0; i < names; i++) {
            vault.post("transit/keys/key" + i + padding, "{}").data();
            vault.post("secret/data/all/" + i + padding, "{'data':{}}").data();
        }
        List<String> whole = List.of("/v1/transit/keys?list=true", "/v1/secret/metadata/all?list=true");
        for (String target : whole) {
            assertThat(VaultClient.parse(asOwner(target).body()).at("/data/keys"))
                    .hasSize(names);
        }

        // Enough for one page of keys, and for about three quarters of the names.
        MEMORY_BYTES.set((1_100 << 10) + names * 700);
        for (String target : whole) {
            assertThat(asOwner(target).statusCode()).isEqualTo(429);
        }
        assertThat(asOwner("/v1/secret/metadata?list=true").body()).contains("[\"all/\"]");
        assertThat(VaultClient.parse(asOwner("/kms/v1/tokens/demo/keys?pageSize=5000")
                                .body())
                        .at("/keys"))
                .hasSize(250);
    }

    private static HttpResponse<String> asOwner(String target) throws Exception {
        await().pollDelay(Duration.ZERO).until(() -> MEMORY.use().usedBytes() == 0);
        return send(to(target).header("authorization", "Bearer " + KmsFixture.OWNER));
    }

    @Test
    void aDefectIsCountedAndItsMessageIsNotSent() throws Exception {
        long before = listener.counts().getLast().requests();
        HttpResponse<String> response = send(to("/echo?defect"));

        assertThat(response.statusCode()).isEqualTo(500);
        assertThat(response.body()).doesNotContain("secret");
        assertThat(listener.counts()).contains(new KmsListener.Count("echo", "failed", before + 1));
    }

    @ParameterizedTest
    @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
    void anAnonymousConnectionHasRoomForTheOpenApiDocument(HttpClient.Version version) throws Exception {
        try (HttpClient own = HttpClient.newBuilder()
                .sslContext(withoutCertificate)
                .version(version)
                .build()) {
            assertThat(own.send(to("/kms/v1/openapi.json").build(), BodyHandlers.ofString())
                            .body())
                    .contains("GenerateDataKey");
        }
    }

    @Test
    void anUnknownPathNamesTheApis() throws Exception {
        HttpResponse<String> response = send(to("/"));

        assertThat(response.statusCode()).isEqualTo(404);
        assertThat(response.body()).contains("/kms/v1/");
    }

    @Test
    void silentConnectionsDoNotDisplaceAnAuthenticatedOne() throws Exception {
        List<Socket> silent = new ArrayList<>();
        try (Socket known = connect(withoutCertificate);
                Socket anonymous = connect(withoutCertificate)) {
            write(known, "GET /echo HTTP/1.1\r\nhost: x\r\ntoken: " + KmsFixture.OWNER + "\r\n\r\n");
            write(anonymous, "GET /echo HTTP/1.1\r\nhost: x\r\n\r\n");
            assertThat(List.of(statusLine(known), statusLine(anonymous))).allMatch(line -> line.contains("200"));
            for (int i = 0; i < KmsListener.MAX_ANONYMOUS_CONNECTIONS; i++) {
                silent.add(new Socket("127.0.0.1", listener.port()));
            }

            assertThat(anonymous.getInputStream().read()).isEqualTo(-1);
            write(known, "GET /echo HTTP/1.1\r\nhost: x\r\n\r\n");
            assertThat(statusLine(known)).contains("200");
        } finally {
            for (Socket socket : silent) {
                socket.close();
            }
        }
    }

    @Test
    void aBodyThatNeverEndsLosesItsConnection() throws Exception {
        try (KmsListener own = fixture.listenImpatiently(new ListenerSettings("127.0.0.1", 0, tls), MEMORY);
                Socket slow = connect(tls.context(), own)) {
            write(
                    slow,
                    "POST /v1/transit/hash HTTP/1.1\r\nhost: x\r\ncontent-length: 90000\r\n\r\n" + "a".repeat(50_000));
            await().pollDelay(Duration.ZERO).until(() -> MEMORY.use().usedBytes() > 0);

            assertThat(slow.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void anOccupiedPortIsNamed() {
        assertThatThrownBy(() -> listen(listener.port()))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("the KMS listener cannot listen on 127.0.0.1:" + listener.port());
    }

    private static HttpRequest.Builder to(String target) {
        return HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + listener.port() + target))
                .timeout(Duration.ofSeconds(30));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return client.send(request.build(), BodyHandlers.ofString());
    }

    private static BodyPublisher streamed(byte[] body) {
        return BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body));
    }

    private static Socket connect(SSLContext context) throws IOException {
        return connect(context, listener);
    }

    /** Reads wait for less than the listener's idle timeout. */
    private static Socket connect(SSLContext context, KmsListener to) throws IOException {
        Socket socket = context.getSocketFactory().createSocket("127.0.0.1", to.port());
        socket.setSoTimeout(25_000);
        return socket;
    }

    private static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(US_ASCII));
    }

    /** Also consumes the rest of a short response. */
    private static String statusLine(Socket socket) throws IOException {
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII)).readLine();
    }
}

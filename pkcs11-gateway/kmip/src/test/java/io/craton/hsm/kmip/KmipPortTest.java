package io.craton.hsm.kmip;

import static io.craton.hsm.kmip.KmipClient.item;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.memory.MemoryBudget;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.core.tls.TlsRange;
import io.craton.hsm.kmip.server.KmipAdapter;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.TtlvCodec;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kmip.ttlv.value.ResultStatus;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.KmsListener;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.listener.ListenerSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KmipPortTest {
    private static final long PLENTY = 64 << 20;
    private static final AtomicLong MEMORY_BYTES = new AtomicLong(PLENTY);
    private static final MemoryBudget MEMORY = new MemoryBudget(MEMORY_BYTES::get);

    private static KmsFixture fixture;
    private static TestAuthority authority;
    private static RenewableTls tls;
    private static KmsListener listener;
    private static int port;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        fixture = new KmsFixture().with(KmipAdapter::new);
        authority = TestAuthority.create(directory, "ca");
        tls = TestAuthority.foreign(authority.issue("owner"));
        listener = listen();
        port = listener.listenForKmip(at(0, tls, true));
    }

    private static KmsListener listen() throws IOException {
        return KmsListener.start(
                new ListenerSettings("127.0.0.1", 0, tls),
                KmsFixture.NODE,
                fixture.access(),
                fixture.adapters(),
                MEMORY);
    }

    private static KmsListener.KmipPort at(int number, RenewableTls material, boolean allowsTls12) {
        TlsRange range = allowsTls12 ? TlsRange.TLS_1_2 : TlsRange.TLS_1_3;
        return new KmsListener.KmipPort(new ListenerSettings("127.0.0.1", number, material), range);
    }

    @AfterEach
    void allMemoryIsGivenBack() {
        MEMORY_BYTES.set(PLENTY);
        await().pollDelay(Duration.ZERO).until(() -> MEMORY.use().usedBytes() == 0);
    }

    @AfterAll
    static void stop() {
        listener.close();
    }

    private static SSLSocket connect() throws IOException {
        return connect(tls.context(), port, "TLSv1.3");
    }

    private static SSLSocket connect(SSLContext context, int number, String protocol) throws IOException {
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", number);
        socket.setEnabledProtocols(new String[] {protocol});
        socket.setSoTimeout(30_000);
        socket.setTcpNoDelay(true);
        return socket;
    }

    private static void ping(SSLSocket socket) {
        assertThat(KmipClient.of(socket).call(Operation.PING).items()).isEmpty();
    }

    private static byte[] ping(int bytes) {
        KmipClient client = KmipClient.of(fixture);
        int frame = TtlvCodec.size(client.message(List.of(), item(Operation.PING, Tag.DATA.of(new byte[0]))));
        return TtlvCodec.encode(client.message(List.of(), item(Operation.PING, Tag.DATA.of(new byte[bytes - frame]))));
    }

    private static Ttlv result(SSLSocket socket) throws IOException {
        return TtlvCodec.decode(KmipClient.read(socket.getInputStream())).get(Tag.BATCH_ITEM);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void aResumedSessionKeepsItsApplication(String protocol) throws IOException {
        long created;
        try (SSLSocket first = connect(tls.context(), port, protocol)) {
            ping(first);
            created = first.getSession().getCreationTime();
        }
        try (SSLSocket second = connect(tls.context(), port, protocol)) {
            ping(second);
            assertThat(second.getSession().getCreationTime()).isEqualTo(created);
        }
    }

    @Test
    void refusesHandshakesWithoutACertificateOrWithAWeakCipher() throws Exception {
        SSLContext anonymous = SSLContext.getInstance("TLS");
        anonymous.init(null, new TrustManager[] {tls.trustManager()}, null);
        try (SSLSocket nameless = connect(anonymous, port, "TLSv1.2");
                SSLSocket weak = connect(tls.context(), port, "TLSv1.2")) {
            weak.setEnabledCipherSuites(new String[] {"TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256"});

            assertThatThrownBy(nameless::startHandshake).isInstanceOf(IOException.class);
            assertThatThrownBy(weak::startHandshake).isInstanceOf(IOException.class);
        }
    }

    @Test
    void canDemandTls13AndClosesIdleConnectionsWhenItStops() throws IOException {
        KmsListener strict = listen();
        int number = strict.listenForKmip(at(0, tls, false));
        try (SSLSocket old = connect(tls.context(), number, "TLSv1.2");
                SSLSocket idle = connect(tls.context(), number, "TLSv1.3")) {
            try (strict) {
                assertThatThrownBy(old::startHandshake).isInstanceOf(IOException.class);
                ping(idle);
            }
            assertThat(idle.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void namesAPortThatIsTaken() {
        assertThatThrownBy(() -> listen().listenForKmip(at(port, tls, true)))
                .hasMessageStartingWith("the KMIP listener cannot listen on 127.0.0.1:" + port);
    }

    @Test
    void authenticatesEveryMessageAndCountsFailures() throws IOException {
        try (SSLSocket socket =
                connect(TestAuthority.foreign(authority.issue("nas")).context(), port, "TLSv1.3")) {
            fixture.application("nas", "slot=0 keys=all allow=use");
            ping(socket);
            long before = count("refused");

            fixture.removeApplication("nas");

            assertThat(KmipClient.of(socket).refused(Operation.PING))
                    .isEqualTo(ResultReason.AUTHENTICATION_NOT_SUCCESSFUL);
            assertThat(count("refused")).isEqualTo(before + 1);
        }
    }

    private static long count(String outcome) {
        return listener.counts().stream()
                .filter(it -> it.protocol().equals("kmip") && it.outcome().equals(outcome))
                .findFirst()
                .orElseThrow()
                .requests();
    }

    @Test
    void messagesMayArriveInPiecesOrTogether() throws IOException {
        byte[] message = ping(200);
        try (SSLSocket socket = connect()) {
            for (byte each : message) {
                socket.getOutputStream().write(each);
            }
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(400).put(message).put(message).array());
            socket.getOutputStream().write(ping(KmsRequest.MAX_BODY_BYTES));

            for (int i = 0; i < 4; i++) {
                assertThat(result(socket).get(ResultStatus.class)).isEqualTo(ResultStatus.SUCCESS);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {KmsRequest.MAX_REVERSING_BODY_BYTES - 7, Integer.MAX_VALUE, -1})
    void refusesALongerMessageWithoutReadingIt(int length) throws IOException {
        assertRefusedAtItsStart(length);
    }

    @Test
    void withoutMemoryOnlyShortMessagesAreRead() throws IOException {
        MEMORY_BYTES.set(0);

        assertRefusedAtItsStart(1 << 20);
        try (SSLSocket socket = connect()) {
            ping(socket);
        }
    }

    private static void assertRefusedAtItsStart(int length) throws IOException {
        try (SSLSocket socket = connect()) {
            socket.getOutputStream()
                    .write(ByteBuffer.wrap(ping(200)).putInt(4, length).array());

            assertThat(result(socket).get(ResultReason.class)).isEqualTo(ResultReason.SERVER_LIMIT_EXCEEDED);
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void closesAConnectionOfAnotherProtocol() throws IOException {
        try (SSLSocket socket = connect()) {
            socket.getOutputStream().write("GET / HTTP/1.1".getBytes(StandardCharsets.US_ASCII));

            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void answersEveryDamagedMessageAndGoesOn() throws IOException {
        long defects = count("failed");
        try (SSLSocket socket = connect()) {
            for (int position = 8; position < 120; position++) {
                for (int value : new int[] {0, 1, 2, 7, 12, 0x7F, 0xFF}) {
                    socket.getOutputStream()
                            .write(ByteBuffer.wrap(ping(200))
                                    .put(position, (byte) value)
                                    .array());
                    assertThat(result(socket).has(Tag.RESULT_STATUS)).isTrue();
                }
            }
            ping(socket);
        }
        assertThat(count("failed")).isEqualTo(defects);
    }

    @Test
    void closesClientsThatStallOrDoNotReadButKeepsIdleOnes() throws IOException {
        KmsListener own = fixture.listenImpatiently(new ListenerSettings("127.0.0.1", 0, tls), MEMORY);
        int number = own.listenForKmip(at(0, tls, true));
        try (own;
                SSLSocket idle = connect(tls.context(), number, "TLSv1.3");
                SSLSocket stalled = connect(tls.context(), number, "TLSv1.3");
                SSLSocket deaf = connect(tls.context(), number, "TLSv1.3")) {
            ping(idle);
            stalled.getOutputStream().write(ping(1 << 20), 0, 100);
            byte[] echoed = TtlvCodec.encode(KmipClient.of(fixture)
                    .message(List.of(Tag.CLIENT_CORRELATION_VALUE.of("a".repeat(1 << 20))), item(Operation.PING)));

            assertThatThrownBy(() -> {
                        for (int i = 0; i < 1_000; i++) {
                            deaf.getOutputStream().write(echoed);
                        }
                    })
                    .isInstanceOf(IOException.class);
            assertThat(stalled.getInputStream().read()).isEqualTo(-1);
            ping(idle);
        }
    }

    @Test
    void presentsARenewedCertificate() throws IOException {
        try (KmsListener own = listen()) {
            int number = own.listenForKmip(at(0, TestAuthority.foreign(authority.issue("n1")), true));
            X509Certificate renewed =
                    PemFiles.certificates(authority.issue("n1").certificate()).getFirst();

            await().untilAsserted(() -> {
                try (SSLSocket socket = connect(tls.context(), number, "TLSv1.2")) {
                    assertThat(socket.getSession().getPeerCertificates()[0]).isEqualTo(renewed);
                }
            });
        }
    }
}

package io.craton.hsm.ops.setup.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.outbound.Deadline;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.ops.setup.cluster.NodeFile;
import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.pki.Pem;
import io.craton.hsm.ops.setup.pki.Purpose;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Impostors, and clients that misbehave. */
@Tag("full")
class JoinListenerTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final List<JoinRequest> received = new CopyOnWriteArrayList<>();
    private JoinFixture cluster;
    private JoinToken token;
    private X509Certificate authority;

    @BeforeEach
    void start(@TempDir Path directory) {
        cluster = new JoinFixture(directory);
        token = cluster.token();
        authority = PemFiles.certificates(NodeFile.NODE_CA.in(cluster.first.configuration()))
                .getFirst();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private JoinListener listener(SSLContext context, Duration timeout) {
        return new JoinListener(
                JoinFixture.ANY_PORT,
                () -> context,
                (request, _) -> {
                    received.add(request);
                    return new JoinReply.Added();
                },
                timeout);
    }

    private static InetSocketAddress address(JoinListener listener) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), listener.port());
    }

    private void assertNotTrusted(SSLContext impostor, String reason) {
        try (JoinListener listener = listener(impostor, PATIENCE)) {
            Joiner joiner = new Joiner(cluster.machine("a"), address(listener), token);
            assertThatThrownBy(() -> joiner.install("", "192.0.2.12", UnaryOperator.identity()))
                    .isInstanceOf(SetupException.class)
                    .hasMessageContaining(reason);
        }
        assertThat(received).isEmpty();
    }

    @Test
    void tokenIsNotSentToAnotherClusterEvenIfThatShowsThePinnedCa(@TempDir Path directory) {
        try (JoinFixture other = new JoinFixture(directory)) {
            assertNotTrusted(ListenerCertificate.issue(other.first).context(), "does not belong to the cluster");

            KeyPair keys = Pem.newKeyPair();
            X509Certificate forged = other.first
                    .authority(Purpose.NODES, InstantSource.system())
                    .issue(ListenerCertificate.SUBJECT, List.of("x"), keys.getPublic(), Duration.ofDays(1));
            assertNotTrusted(ListenerCertificate.context(keys.getPrivate(), forged, authority), "not issued by");
        }
    }

    @Test
    void tokenIsNotSentToNodeOfTheSameCluster() {
        Path etc = cluster.first.configuration();
        X509Certificate node =
                PemFiles.certificates(NodeFile.CERTIFICATE.in(etc)).getFirst();

        assertNotTrusted(
                ListenerCertificate.context(PemFiles.privateKey(NodeFile.PRIVATE_KEY.in(etc), node), node, authority),
                "not its join listener");
    }

    @Test
    void tokenIsNotSentToFormerListener() {
        KeyPair keys = Pem.newKeyPair();
        X509Certificate expired = cluster.first
                .authority(Purpose.NODES, InstantSource.fixed(Instant.now().minus(Duration.ofDays(3))))
                .issue(ListenerCertificate.SUBJECT, List.of("x"), keys.getPublic(), Duration.ofDays(2));

        assertNotTrusted(ListenerCertificate.context(keys.getPrivate(), expired, authority), "not valid at this time");
    }

    @Test
    void refusesKeyThatTheClientDoesNotHave() throws IOException {
        JoinRequest request = new JoinRequest(
                JoinRequest.Step.FILES,
                token,
                "",
                "192.0.2.12",
                99,
                Pem.newKeyPair().getPublic());

        JoinReply reply = new JoinClient(cluster.address(), token)
                .send(request, Pem.newKeyPair().getPrivate());

        assertThat(reply).isEqualTo(new JoinReply.Refused("the request is not signed with the node's P-256 key"));
        assertThat(cluster.state(token)).isEqualTo("unused");
    }

    @Test
    void refusesAMachineWithVersionOneBeforeItShowsItsToken() throws IOException {
        String protocol = "craton-hsm join 1";
        try (Socket socket = new Socket();
                SSLSocket secure = new JoinClient(cluster.address(), token).connect(socket)) {
            DataOutputStream out = new DataOutputStream(secure.getOutputStream());
            out.writeInt(protocol.length());
            out.writeBytes(protocol);

            assertThat(new JoinCodec(secure).readReply())
                    .isInstanceOfSatisfying(
                            JoinReply.Refused.class,
                            refused -> assertThat(refused.reason()).contains("same version"));
        }
    }

    @Test
    void refusesOversizedFieldsWithoutReadingThem() throws IOException {
        for (int length : List.of(JoinCodec.MAX_FIELD_BYTES + 1, Integer.MAX_VALUE, -1)) {
            try (Socket socket = new Socket();
                    SSLSocket secure = new JoinClient(cluster.address(), token).connect(socket)) {
                new DataOutputStream(secure.getOutputStream()).writeInt(length);

                assertThat(new JoinCodec(secure).readReply()).isInstanceOf(JoinReply.Refused.class);
            }
        }
    }

    @Test
    void refusesTls12() throws Exception {
        SSLContext context = SSLContext.getInstance("TLSv1.2");
        context.init(null, new TrustManager[] {new PinnedTrust(token.pin())}, null);
        try (SSLSocket socket = (SSLSocket)
                context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), cluster.server.port())) {
            assertThatThrownBy(socket::startHandshake).isInstanceOf(SSLException.class);
        }
    }

    @Test
    void closesClientThatSendsOneByteAfterAnother() throws IOException {
        try (JoinListener listener =
                        listener(ListenerCertificate.issue(cluster.first).context(), Duration.ofMillis(300));
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), listener.port())) {
            // The header of a handshake record of 16,000 bytes.
            socket.getOutputStream().write(new byte[] {22, 3, 3, 0x3e, (byte) 0x80});

            await().atMost(PATIENCE)
                    .pollInterval(Duration.ofMillis(50))
                    .untilAsserted(() -> assertThatThrownBy(
                                    () -> socket.getOutputStream().write(0))
                            .isInstanceOf(IOException.class));
        }
    }

    @Test
    void idleConnectionsOfAnotherHostDoNotKeepMachineOut() throws Exception {
        List<Socket> idle = new ArrayList<>();
        try (JoinListener listener =
                        listener(ListenerCertificate.issue(cluster.first).context(), PATIENCE);
                Socket socket = new Socket();
                SSLSocket secure = new JoinClient(address(listener), token).connect(socket)) {
            try {
                for (int i = 0; i < JoinListener.MAX_CONNECTIONS; i++) {
                    idle.add(new Socket(
                            InetAddress.getLoopbackAddress(), listener.port(), InetAddress.ofLiteral("127.0.0.2"), 0));
                }
                idle.getFirst().setSoTimeout((int) PATIENCE.toMillis() / 2);
                assertThat(idle.getFirst().getInputStream().read()).isEqualTo(-1);

                KeyPair keys = Pem.newKeyPair();
                JoinCodec codec = new JoinCodec(secure);
                codec.write(
                        new JoinRequest(JoinRequest.Step.ADD, token, "", "", 1, keys.getPublic()), keys.getPrivate());
                assertThat(codec.readReply()).isEqualTo(new JoinReply.Added());
            } finally {
                idle.forEach(Deadline::abort);
            }
        }
    }
}

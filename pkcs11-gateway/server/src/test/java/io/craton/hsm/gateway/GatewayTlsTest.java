package io.craton.hsm.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.auth.application.AdmissionControl;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.SilentConnections;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.core.tls.TlsFiles;
import io.craton.hsm.gateway.GatewayClient.Identity;
import io.craton.hsm.gateway.wire.Ckm;
import io.craton.hsm.gateway.wire.Ckr;
import io.craton.hsm.gateway.wire.Reply;
import io.craton.hsm.gateway.wire.Request;
import io.craton.hsm.gateway.wire.Wire;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Remote applications: which are admitted, and which slots they see. */
@Timeout(60)
class GatewayTlsTest {
    private static final String TLS_13 = "TLSv1.3";
    private static final Duration PATIENCE = Duration.ofMillis(300);

    private static final Registered WEB = Registered.NOBODY.with("web", "0", "cn:web", Registered.ME);
    private static final Registered MAIL = Registered.NOBODY.with("mail", "1", "cn:mail");
    private static final Registered OTHER_USER = Registered.NOBODY.with("web", "all", "user:nobody-of-this-name");

    @TempDir
    private static Path folder;

    private static TestAuthority cluster;
    private static TestAuthority applications;
    private static TlsFiles node;

    @BeforeAll
    static void certify() {
        cluster = TestAuthority.create(folder, "cluster");
        applications = TestAuthority.create(folder, "applications");
        node = cluster.issue("n1");
    }

    private static RunningGateway gateway(int connections, Duration greeting, Registered allowed)
            throws IOException, GatewayStartException {
        return gateway(connections, greeting, List.of(), allowed);
    }

    private static RunningGateway gateway(
            int connections, Duration greeting, List<Path> revocationLists, Registered allowed)
            throws IOException, GatewayStartException {
        NetworkSettings network = new NetworkSettings(
                "127.0.0.1",
                0,
                TestAuthority.foreign(new TlsFiles(
                        applications.certificate(), node.certificate(), node.privateKey(), revocationLists)),
                connections);
        return RunningGateway.start(settings -> settings.withNetwork(Optional.of(network))
                .withAdmission(AdmissionControl.fixed(allowed.list()))
                .withTimeouts(greeting, Duration.ofSeconds(5), Duration.ofMillis(200)));
    }

    private static RunningGateway gateway(Registered allowed) throws IOException, GatewayStartException {
        return gateway(8, Duration.ofSeconds(20), allowed);
    }

    private static int port(RunningGateway gateway) throws IOException {
        return gateway.server.port().orElseThrow().port();
    }

    /** The TLS context of an application with this certificate, or with none. */
    private static SSLContext context(@Nullable TlsFiles own, String version) {
        try {
            SSLContext context = SSLContext.getInstance(version);
            context.init(own == null ? null : keys(own), new TrustManager[] {trust()}, null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Also accepts a certificate that our own loader would reject. */
    private static KeyManager[] keys(TlsFiles files) throws GeneralSecurityException, IOException {
        X509Certificate certificate = PemFiles.certificates(files.certificate()).getFirst();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry(
                "own", PemFiles.privateKey(files.privateKey(), certificate), new char[0], new Certificate[] {certificate
                });
        KeyManagerFactory factory = KeyManagerFactory.getInstance("SunX509");
        factory.init(store, new char[0]);
        return factory.getKeyManagers();
    }

    private static TrustManager trust() {
        return TestAuthority.foreign(node).trustManager();
    }

    private static GatewayClient connect(RunningGateway gateway, TlsFiles own) throws IOException {
        return new GatewayClient(SecureClient.connect(port(gateway), context(own, TLS_13)));
    }

    private static void assertNotLetIn(@Nullable TlsFiles own, String version)
            throws IOException, GatewayStartException {
        try (RunningGateway gateway = gateway(WEB)) {
            assertThatThrownBy(() -> {
                        try (GatewayClient client =
                                new GatewayClient(SecureClient.connect(port(gateway), context(own, version)))) {
                            client.greet(Identity.NONE);
                        }
                    })
                    .as("told by an alert")
                    .isInstanceOf(SSLException.class);
            await().untilAsserted(() ->
                    assertThat(gateway.metrics().handshakesRefused()).isOne());
            assertThat(gateway.metrics().applicationsPresent()).isZero();
        }
    }

    @Test
    void servesAnApplicationWithACertificate() throws IOException, GatewayStartException {
        Wire.MechanismUse sha256 = new Wire.MechanismUse(Ckm.SHA256, Slice.EMPTY);
        Slice data = Slice.of(new byte[Wire.MAX_DATA_BYTES]);
        try (RunningGateway gateway = gateway(WEB);
                GatewayClient client =
                        connect(gateway, applications.issue("web")).enter(Identity.NONE)) {
            long session = client.get(new Request.OpenSession(0, true), Reply.OpenSession.class)
                    .session();
            assertThat(client.get(new Request.GenerateRandom(session, 65_536), Reply.GenerateRandom.class)
                            .data()
                            .length())
                    .as("a reply of several records")
                    .isEqualTo(65_536);
            assertThat(client.code(new Request.Digest(session, sha256, data)))
                    .as("a request of many records")
                    .isEqualTo(Ckr.OK);
        }
    }

    @Test
    void showsAnApplicationItsOwnSlotsOnly() throws IOException, GatewayStartException {
        try (RunningGateway gateway = gateway(WEB.with("mail", "1", "cn:mail"));
                GatewayClient web = connect(gateway, applications.issue("web")).enter(Identity.NONE);
                GatewayClient mail =
                        connect(gateway, applications.issue("mail")).enter(Identity.NONE)) {
            long session = web.get(new Request.OpenSession(0, true), Reply.OpenSession.class)
                    .session();
            assertThat(mail.get(new Request.SlotList(), Reply.SlotList.class).slots())
                    .singleElement()
                    .satisfies(slot -> assertThat(slot.slot()).isEqualTo(1));
            assertThat(mail.code(new Request.OpenSession(0, true))).isEqualTo(Ckr.SLOT_ID_INVALID);
            assertThat(mail.code(new Request.TokenInfo(0))).isEqualTo(Ckr.SLOT_ID_INVALID);
            assertThat(mail.code(new Request.GenerateRandom(session, 64))).isEqualTo(Ckr.SESSION_HANDLE_INVALID);
            gateway.hsm.node.initialize(new SlotId(1), "mail");
            assertThat(mail.code(new Request.OpenSession(1, true))).isEqualTo(Ckr.OK);
        }
    }

    @Test
    void refusesAnApplicationThatIsNotListed() throws IOException, GatewayStartException {
        try (RunningGateway gateway = gateway(MAIL);
                GatewayClient client = connect(gateway, applications.issue("web"))) {
            assertThat(client.greet(Identity.NONE).header().code()).isEqualTo(Ckr.ACTION_PROHIBITED);
            assertThat(client.isClosedByGateway()).isTrue();
            assertThat(gateway.metrics().handshakesRefused()).isOne();
        }
    }

    @Test
    void onlyGrantsDecideWhichSlotsACertificateSees() throws IOException, GatewayStartException {
        try (RunningGateway gateway = gateway(MAIL)) {
            assertThat(slots(gateway, applications.issueIn("mail", "slot-0"))).containsExactly(1L);
        }
    }

    private static List<Long> slots(RunningGateway gateway, TlsFiles certificate) throws IOException {
        try (GatewayClient client = connect(gateway, certificate).enter(Identity.NONE)) {
            return client.get(new Request.SlotList(), Reply.SlotList.class).slots().stream()
                    .map(Wire.SlotEntry::slot)
                    .toList();
        }
    }

    @Test
    void recognisesAnApplicationThatReconnectsFromElsewhere() throws IOException, GatewayStartException {
        try (RunningGateway gateway = gateway(WEB);
                GatewayClient here = gateway.client()) {
            long session = here.get(new Request.OpenSession(0, true), Reply.OpenSession.class)
                    .session();
            try (GatewayClient there =
                    connect(gateway, applications.issue("web")).enter(here.identity())) {
                assertThat(there.code(new Request.GenerateRandom(session, 64))).isEqualTo(Ckr.OK);
            }
            try (GatewayClient stranger = connect(gateway, applications.issue("mail"))) {
                assertThat(stranger.greet(here.identity()).header().code()).isEqualTo(Ckr.ACTION_PROHIBITED);
            }
        }
    }

    @Test
    void anApplicationKeepsItsSessionsWhenItsNetworkBreaksDown() throws IOException, GatewayStartException {
        TlsFiles web = applications.issue("web");
        try (RunningGateway gateway = gateway(WEB)) {
            SecureClient line = SecureClient.connect(port(gateway), context(web, TLS_13));
            GatewayClient first = new GatewayClient(line).enter(Identity.NONE);
            long session = first.get(new Request.OpenSession(0, true), Reply.OpenSession.class)
                    .session();
            line.reset();
            await().until(() -> gateway.metrics().connectionsOpen() == 0);
            await().pollDelay(PATIENCE.multipliedBy(3)).until(() -> true);
            try (GatewayClient again = connect(gateway, web).enter(first.identity())) {
                assertThat(again.code(new Request.GenerateRandom(session, 64))).isEqualTo(Ckr.OK);
            }
        }
    }

    /** As proxies and load balancers do. */
    @Test
    void anApplicationKeepsItsSessionsWhenItsConnectionIsClosedInGoodOrder() throws IOException, GatewayStartException {
        TlsFiles web = applications.issue("web");
        try (RunningGateway gateway = gateway(WEB)) {
            GatewayClient first = connect(gateway, web).enter(Identity.NONE);
            long session = first.get(new Request.OpenSession(0, true), Reply.OpenSession.class)
                    .session();
            first.close();
            await().until(() -> gateway.metrics().connectionsOpen() == 0);
            await().pollDelay(PATIENCE.multipliedBy(3)).until(() -> true);
            try (GatewayClient again = connect(gateway, web).enter(first.identity())) {
                assertThat(again.code(new Request.GenerateRandom(session, 64))).isEqualTo(Ckr.OK);
                assertThat(again.code(new Request.Goodbye())).isEqualTo(Ckr.OK);
            }
            assertThat(gateway.metrics().applicationsGone()).isOne();
        }
    }

    @Test
    void refusesLocalUsersWhoAreNotListed() throws IOException, GatewayStartException {
        try (RunningGateway gateway = gateway(OTHER_USER);
                GatewayClient client = GatewayClient.connect(gateway.socket)) {
            assertThat(client.greet(Identity.NONE).header().code()).isEqualTo(Ckr.ACTION_PROHIBITED);
        }
    }

    @Test
    void opensTheSocketToAllUsersOnlyIfTheListNamesLocalOnes() throws IOException, GatewayStartException {
        try (RunningGateway remoteOnly = gateway(MAIL);
                RunningGateway local = gateway(OTHER_USER)) {
            assertThat(Files.getPosixFilePermissions(remoteOnly.socket))
                    .isEqualTo(PosixFilePermissions.fromString("rw-rw----"));
            assertThat(Files.getPosixFilePermissions(local.socket))
                    .isEqualTo(PosixFilePermissions.fromString("rw-rw-rw-"));
        }
    }

    @Test
    void limitsTheConnectionsOfUnlistedUsersSeparately() throws IOException, GatewayStartException {
        List<GatewayClient> silent = new ArrayList<>();
        try (RunningGateway gateway = gateway(OTHER_USER)) {
            for (int i = 0; i <= GatewayServer.MAX_UNLISTED_CONNECTIONS; i++) {
                silent.add(GatewayClient.connect(gateway.socket));
            }

            assertThat(silent.getLast().greet(Identity.NONE).header().code()).isEqualTo(Ckr.TOKEN_RESOURCE_EXCEEDED);
            assertThat(silent.get(silent.size() - 2)
                            .greet(Identity.NONE)
                            .header()
                            .code())
                    .isEqualTo(Ckr.ACTION_PROHIBITED);
        } finally {
            for (GatewayClient client : silent) {
                client.close();
            }
        }
    }

    @Test
    void silentConnectionsDoNotKeepApplicationsOut() throws IOException, GatewayStartException {
        try (RunningGateway gateway = gateway(8, Duration.ofMinutes(5), MAIL);
                GatewayClient before =
                        connect(gateway, applications.issue("mail")).enter(Identity.NONE);
                SilentConnections _ = SilentConnections.to(port(gateway))) {
            assertThat(slots(gateway, applications.issue("mail"))).containsExactly(1L);
            assertThat(before.code(new Request.SlotList())).isEqualTo(Ckr.OK);
        }
    }

    @Test
    void refusesACallerWithoutACertificate() throws IOException, GatewayStartException {
        assertNotLetIn(null, TLS_13);
    }

    @Test
    void refusesACertificateOfAnotherAuthority() throws IOException, GatewayStartException {
        assertNotLetIn(cluster.issue("web"), TLS_13);
    }

    @Test
    void refusesACertificateThatWasRevokedAndNoOther() throws IOException, GatewayStartException {
        TlsFiles revoked = applications.issue("mail");
        List<Path> lists = List.of(applications.revoke(revoked.certificate()));
        try (RunningGateway gateway = gateway(8, Duration.ofSeconds(20), lists, WEB.with("mail", "1", "cn:mail"));
                GatewayClient web = connect(gateway, applications.issue("web"))) {
            assertThat(web.greet(Identity.NONE).header().code()).isEqualTo(Ckr.OK);
            assertThatThrownBy(() -> {
                        try (GatewayClient mail = connect(gateway, revoked)) {
                            mail.greet(Identity.NONE);
                        }
                    })
                    .isInstanceOf(SSLException.class);
        }
    }

    @Test
    void refusesACertificateThatHasExpired() throws IOException, GatewayStartException {
        assertNotLetIn(applications.issueExpired("web"), TLS_13);
    }

    @Test
    void refusesTls12() throws IOException, GatewayStartException {
        assertNotLetIn(applications.issue("web"), "TLSv1.2");
    }

    @Test
    void closesConnectionsWithSlowHandshakes() throws IOException, GatewayStartException {
        try (RunningGateway gateway = gateway(8, PATIENCE, WEB);
                Socket silent = new Socket(InetAddress.getLoopbackAddress(), port(gateway))) {
            assertThat(silent.getInputStream().read()).isNegative();
            await().untilAsserted(() ->
                    assertThat(gateway.metrics().handshakesTimedOut()).isOne());
        }
    }

    @Test
    void leavesTheUnixSocketItsPlacesWhenThePortIsFull() throws IOException, GatewayStartException {
        try (RunningGateway gateway = gateway(1, Duration.ofSeconds(20), WEB);
                GatewayClient first =
                        connect(gateway, applications.issue("web")).enter(Identity.NONE)) {
            try (Socket second = new Socket(InetAddress.getLoopbackAddress(), port(gateway))) {
                assertThat(second.getInputStream().read()).isNegative();
            }
            assertThat(gateway.metrics().connectionsRefused()).isOne();
            assertThat(first.code(new Request.Ping())).isEqualTo(Ckr.OK);
            try (GatewayClient local = gateway.client()) {
                assertThat(local.code(new Request.Ping())).isEqualTo(Ckr.OK);
            }
        }
    }

    @Test
    void tellsAProbeWhetherTheNodeIsCutOff() throws IOException, GatewayStartException {
        AtomicBoolean isCutOff = new AtomicBoolean();
        NetworkSettings network = new NetworkSettings("127.0.0.1", 0, TestAuthority.foreign(node), 8);
        try (RunningGateway gateway = RunningGateway.start(
                settings -> settings.withNetwork(Optional.of(network)).withCutOff(isCutOff::get))) {
            for (SocketAddress address : List.of(
                    UnixDomainSocketAddress.of(gateway.socket), new InetSocketAddress("127.0.0.1", port(gateway)))) {
                isCutOff.set(false);
                assertThat(probe(address)).isEmpty();
                isCutOff.set(true);
                assertThat(probe(address)).containsExactly(0xFF);
            }
            assertThat(gateway.metrics().handshakesRefused()).isZero();
        }
    }

    /** The majority returns before a request, or after the first check of that request. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void trustsItsOwnClockForCertificatesOnlyWhileItHasNoMajority(int checks)
            throws IOException, GatewayStartException {
        AtomicInteger checksWithoutMajority = new AtomicInteger(Integer.MAX_VALUE);
        AdmissionControl admission =
                new AdmissionControl(WEB.list(), () -> checksWithoutMajority.getAndDecrement() > 0, () -> {}, _ -> {});
        NetworkSettings network = new NetworkSettings("127.0.0.1", 0, TestAuthority.foreign(node), 8);
        TlsFiles web = cluster.issue("web");
        TimeOfDay.CLOCK.follow(new UnknownTime());
        try (RunningGateway gateway = RunningGateway.start(settings -> settings.withNetwork(Optional.of(network))
                        .withAdmission(admission)
                        .withCutOff(() -> true));
                GatewayClient early = connect(gateway, web).enter(Identity.NONE)) {
            assertThat(early.code(new Request.Ping())).isEqualTo(Ckr.OK);

            admission.confirm(System.nanoTime());
            checksWithoutMajority.set(checks);

            assertThat(early.code(new Request.Ping())).isEqualTo(Ckr.DEVICE_ERROR);
            assertThat(early.isClosedByGateway()).isTrue();
            assertThatThrownBy(() -> connect(gateway, web).enter(Identity.NONE)).isInstanceOf(IOException.class);
        } finally {
            TimeOfDay.CLOCK.release();
        }
    }

    private static final class UnknownTime implements ClusterTime {
        @Override
        public boolean isAgreed() {
            return false;
        }

        @Override
        public Instant instant() {
            return Instant.now();
        }
    }

    private static byte[] probe(SocketAddress address) throws IOException {
        try (SocketChannel channel = SocketChannel.open(address)) {
            return Channels.newInputStream(channel.shutdownOutput()).readAllBytes();
        }
    }
}

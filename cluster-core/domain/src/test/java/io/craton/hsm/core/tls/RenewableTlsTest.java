package io.craton.hsm.core.tls;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Shell;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which replaced files are loaded, and when. */
class RenewableTlsTest {
    private final List<String> said = new ArrayList<>();

    /** This clock stands still, so it starts later than any certificate that the test issues. */
    private Instant now = Instant.now().plus(Duration.ofHours(1));

    private long nanos;
    private Path folder;
    private TestAuthority authority;
    private TlsFiles files;

    @BeforeEach
    void makeCertificates(@TempDir Path temporary) {
        folder = temporary;
        authority = TestAuthority.create(temporary, "ca");
        files = authority.issue("n1");
    }

    private RenewableTls open(TlsUse use, TlsFiles of) {
        RenewableTls.Listener listener = new RenewableTls.Listener() {
            @Override
            public void renewed(TlsUse renewed, TlsMaterial material) {
                said.add("renewed " + renewed);
            }

            @Override
            public void refused(TlsUse refused, String reason) {
                said.add(reason);
            }
        };
        return new RenewableTls(use, of, listener, () -> now, () -> nanos);
    }

    private RenewableTls open() {
        return open(TlsUse.NODE, files);
    }

    private void pass(Duration time) {
        nanos += time.toNanos();
        now = now.plus(time);
    }

    /** Two checks: one sees the change, and the next sees no further change. */
    private X509Certificate afterAChange(RenewableTls tls) {
        tls.current();
        pass(RenewableTls.CHECK_INTERVAL);
        tls.current();
        pass(RenewableTls.CHECK_INTERVAL);
        return tls.current().certificate();
    }

    @Test
    void issuesAnRsaCertificateOnlyWhenAClientAsksAndRenewsItWithTheOther() throws Exception {
        Shell.run("bash", "-c", """
                cd %s; openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -config /dev/null -days 999 -subj /CN=n1 \\
                  -addext basicConstraints=CA:true,pathlen:0 -addext keyUsage=digitalSignature,keyCertSign -addext subjectAltName=DNS:n1 \\
                  -addext 'nameConstraints=permitted;DNS:n1' -addext subjectKeyIdentifier=hash -keyout own.key -out own.pem 2>&1
                """.formatted(folder));
        RenewableTls tls = open(
                TlsUse.GATEWAY,
                new TlsFiles(authority.certificate(), folder.resolve("own.pem"), folder.resolve("own.key")));
        List<X509Certificate> issued = new ArrayList<>();
        tls.issueOwnCertificates(issued::add);

        assertThat(List.of(shownTo("ECDSA", tls))).isEqualTo(issued);
        X509Certificate first = shownTo("RSA", tls);
        assertThat(shownTo("RSA", tls)).isEqualTo(first);
        pass(Duration.ofDays(46));
        X509Certificate second = shownTo("RSA", tls);

        assertThat(issued).map(it -> it.getPublicKey().getAlgorithm()).containsExactly("EC", "RSA", "EC", "RSA");
        assertThat(second.getNotAfter())
                .isAfter(first.getNotAfter())
                .isEqualTo(tls.current().certificate().getNotAfter());
    }

    /** The server's choice for a client that offers one cipher suite. */
    private static X509Certificate shownTo(String keyType, RenewableTls tls) throws SSLException {
        SSLEngine client = tls.context().createSSLEngine();
        client.setUseClientMode(true);
        client.setEnabledCipherSuites(new String[] {"TLS_ECDHE_" + keyType + "_WITH_AES_128_GCM_SHA256"});
        SSLEngine server = tls.contextWithRsa().createSSLEngine();
        server.setUseClientMode(false);
        ByteBuffer hello = ByteBuffer.allocate(1 << 15);
        client.wrap(ByteBuffer.allocate(0), hello);
        server.unwrap(hello.flip(), ByteBuffer.allocate(1 << 15));
        server.getDelegatedTask().run();
        return (X509Certificate) server.getHandshakeSession().getLocalCertificates()[0];
    }

    private static void replace(Path target, Path source) throws IOException {
        Path draft = target.resolveSibling(target.getFileName() + ".new");
        Files.copy(source, draft, StandardCopyOption.REPLACE_EXISTING);
        Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
    }

    private static void append(Path target, Path source) throws IOException {
        Files.write(target, Files.readAllBytes(source), StandardOpenOption.APPEND);
    }

    private static X509Certificate in(Path file) {
        return PemFiles.certificates(file).getFirst();
    }

    @Test
    void takesOverAKeyAndItsCertificateReplacedOneAfterTheOther() throws IOException {
        RenewableTls tls = open();
        TlsFiles next = authority.issue("next");
        replace(files.privateKey(), next.privateKey());
        pass(RenewableTls.CHECK_INTERVAL);
        tls.current();
        replace(files.certificate(), next.certificate());
        assertThat(afterAChange(tls)).isEqualTo(in(next.certificate()));
        assertThat(said).containsExactly("renewed NODE");
        assertThat(tls.status().loaded()).isEqualTo(now);
    }

    @Test
    void looksAtTheFilesOnceASecond() throws IOException {
        RenewableTls tls = open();
        TlsMaterial first = tls.current();
        TlsFiles next = authority.issue("next");
        replace(files.privateKey(), next.privateKey());
        replace(files.certificate(), next.certificate());
        pass(RenewableTls.CHECK_INTERVAL);
        tls.current();
        pass(RenewableTls.CHECK_INTERVAL.minusNanos(1));
        assertThat(tls.current()).isSameAs(first);
        pass(Duration.ofNanos(1));
        assertThat(tls.current().certificate()).isEqualTo(in(next.certificate()));
    }

    @Test
    void toleratesAtMostOneMinuteOfClockSkew() {
        Instant made = in(files.certificate()).getNotBefore().toInstant();
        now = made.minusSeconds(50);
        assertThat(open().current().certificate()).isEqualTo(in(files.certificate()));
        now = made.minusSeconds(70);
        assertThatThrownBy(this::open)
                .isInstanceOf(TlsFilesException.class)
                .hasMessageContaining("is not valid before");
    }

    @Test
    void keepsTheLastGoodOnesAndReportsOnceWhatIsWrong() throws IOException {
        RenewableTls tls = open();
        X509Certificate first = tls.current().certificate();
        replace(files.privateKey(), authority.issue("other").privateKey());
        assertThat(afterAChange(tls)).isEqualTo(first);
        for (int i = 0; i < 3; i++) {
            pass(RenewableTls.RETRY_INTERVAL);
            assertThat(tls.current().certificate()).isEqualTo(first);
        }
        assertThat(said)
                .hasSize(1)
                .first()
                .asString()
                .contains(files.privateKey().toString());
        assertThat(tls.status().refusal()).hasValueSatisfying(refusal -> {
            assertThat(refusal.reason()).isEqualTo(said.getFirst());
            assertThat(refusal.at()).isEqualTo(now);
        });
    }

    @Test
    void forgetsTheRefusalWhenTheFilesAreGoodAgain() throws IOException {
        RenewableTls tls = open();
        Path kept = Files.copy(files.certificate(), folder.resolve("kept"));
        Files.writeString(files.certificate(), "-----BEGIN CERTIFICATE-----\nMIIB");
        afterAChange(tls);
        assertThat(said)
                .hasSize(1)
                .first()
                .asString()
                .contains(files.certificate().toString());
        replace(files.certificate(), kept);
        assertThat(afterAChange(tls)).isEqualTo(in(kept));
        assertThat(tls.status().refusal()).isEmpty();
        assertThat(said).hasSize(2).last().isEqualTo("renewed NODE");
    }

    @Test
    void refusesFilesThatAreGone() throws IOException {
        RenewableTls tls = open();
        Files.delete(files.privateKey());
        afterAChange(tls);
        assertThat(said)
                .hasSize(1)
                .first()
                .asString()
                .contains(files.privateKey().toString());
    }

    @Test
    void refusesACertificateOfNoAuthorityInTheFile() throws IOException {
        RenewableTls tls = open();
        TlsFiles foreign = TestAuthority.create(folder, "foreign").issue("n1");
        replace(files.privateKey(), foreign.privateKey());
        replace(files.certificate(), foreign.certificate());
        afterAChange(tls);
        assertThat(said).hasSize(1).first().asString().contains("not signed by any CA");
    }

    @Test
    void refusesToDropTheAuthorityOfItsOwnCertificate() throws IOException {
        RenewableTls tls = open();
        replace(
                requireNonNull(files.authorities()),
                TestAuthority.create(folder, "next").certificate());
        afterAChange(tls);
        assertThat(said).hasSize(1).first().asString().contains("not signed by any CA");
        assertThat(tls.trustManager().getAcceptedIssuers()).hasSize(1);
    }

    @Test
    void trustsEveryAuthorityInTheFile() throws IOException, CertificateException {
        RenewableTls tls = open();
        TestAuthority next = TestAuthority.create(folder, "next");
        X509Certificate[] peer = chainOf(open(TlsUse.NODE, next.issue("n2")));
        assertThatThrownBy(() -> tls.trustManager().checkClientTrusted(peer, "EC"))
                .isInstanceOf(CertificateException.class);
        append(requireNonNull(files.authorities()), next.certificate());
        afterAChange(tls);
        tls.trustManager().checkClientTrusted(peer, "EC");
        assertThat(tls.trustManager().getAcceptedIssuers()).hasSize(2);
    }

    @Test
    void judgesPeersAndRevocationListsByItsClockAndNotByThatOfTheMachine() throws CertificateException {
        X509Certificate[] peer = {in(authority.issue("peer").certificate())};
        X509TrustManager withList = open(
                        TlsUse.GATEWAY,
                        new TlsFiles(
                                files.authorities(),
                                files.certificate(),
                                files.privateKey(),
                                List.of(authority.revoke())))
                .trustManager();
        X509Certificate[] node = chainOf(open());
        X509TrustManager withoutList = open().trustManager();
        Instant start = now;

        now = start;
        withList.checkClientTrusted(peer, "EC");
        now = start.plus(Duration.ofHours(30));
        withoutList.checkClientTrusted(node, "EC");
        assertThatExceptionOfType(CertificateException.class).isThrownBy(() -> withList.checkClientTrusted(peer, "EC"));
        for (int days : List.of(-3, 3)) {
            now = start.plus(Duration.ofDays(days));
            assertThatExceptionOfType(CertificateException.class)
                    .isThrownBy(() -> withoutList.checkClientTrusted(node, "EC"));
        }
    }

    @Test
    void refusesExpiredAndAcceptsNewlyValidCertificates() throws IOException {
        RenewableTls tls = open();
        X509Certificate first = tls.current().certificate();
        now = now.plus(Duration.ofDays(3));
        replace(files.certificate(), files.certificate());
        assertThat(afterAChange(tls)).isEqualTo(first);
        assertThat(said).hasSize(1).first().asString().contains("expired at");
        now = now.minus(Duration.ofDays(3));
        pass(RenewableTls.RETRY_INTERVAL);
        tls.current();
        assertThat(tls.status().refusal()).isEmpty();
    }

    @Test
    void showsOperatorsACertificateOfAnyAuthority() {
        TlsFiles foreign = TestAuthority.create(folder, "operators").issue("n1");
        TlsFiles mixed = new TlsFiles(requireNonNull(files.authorities()), foreign.certificate(), foreign.privateKey());
        assertThat(open(TlsUse.ADMIN, mixed).current().certificate()).isEqualTo(in(foreign.certificate()));
        assertThatThrownBy(() -> open(TlsUse.NODE, mixed)).isInstanceOf(TlsFilesException.class);
    }

    @Test
    void aHandshakeInTheMiddleOfAChangeGetsTheKeyOfItsCertificate() throws IOException {
        RenewableTls tls = open();
        String alias = tls.keyManager().chooseEngineServerAlias("EC", null, null);
        X509Certificate first = tls.current().certificate();
        TlsFiles next = authority.issue("next");
        replace(files.privateKey(), next.privateKey());
        replace(files.certificate(), next.certificate());
        afterAChange(tls);
        String later = tls.keyManager().chooseEngineServerAlias("EC", null, null);
        assertThat(tls.keyManager().getCertificateChain(alias)).startsWith(first);
        assertThat(tls.keyManager().getPrivateKey(alias))
                .isNotEqualTo(tls.keyManager().getPrivateKey(later));
        assertThat(tls.keyManager().getCertificateChain(later)).startsWith(in(next.certificate()));
    }

    @Test
    void opensNothingThatDoesNotFitTogether() throws IOException {
        Path missing = folder.resolve("missing.pem");
        TlsFiles stranger = TestAuthority.create(folder, "other").issue("stranger");
        Path large = Files.write(folder.resolve("large.pem"), new byte[1024 * 1024 + 1]);
        assertRefused(new TlsFiles(missing, files.certificate(), files.privateKey()), missing.toString());
        assertRefused(
                new TlsFiles(requireNonNull(files.authorities()), missing, files.privateKey()), missing.toString());
        assertRefused(
                new TlsFiles(requireNonNull(files.authorities()), files.certificate(), missing), missing.toString());
        assertRefused(new TlsFiles(large, files.certificate(), files.privateKey()), large.toString());
        assertRefused(
                new TlsFiles(files.privateKey(), files.certificate(), files.privateKey()),
                files.privateKey().toString());
        assertRefused(
                new TlsFiles(requireNonNull(files.authorities()), files.certificate(), files.certificate()),
                "PEM private key");
        assertRefused(
                new TlsFiles(requireNonNull(files.authorities()), files.certificate(), stranger.privateKey()),
                "does not match the certificate");
        assertRefused(
                new TlsFiles(requireNonNull(files.authorities()), stranger.certificate(), stranger.privateKey()),
                "is not signed by any CA");
    }

    private static void assertRefused(TlsFiles files, String part) {
        assertThatThrownBy(() -> TestAuthority.tls(files))
                .isInstanceOf(TlsFilesException.class)
                .message()
                .doesNotContain("\n")
                .contains(part);
    }

    @Test
    void nodesTrustOnlyNodesWithTheirOwnProfile() throws Exception {
        RenewableTls standard = open();
        RenewableTls approved = open();
        RenewableTls stranger =
                open(TlsUse.NODE, TestAuthority.create(folder, "other").issue("n9"));
        approved.profile().setApproved(true);

        present(standard, standard);
        present(approved, approved);
        assertThatThrownBy(() -> present(stranger, approved)).isInstanceOf(CertificateException.class);
        assertThat(approved.profile().conflict()).isEmpty();

        assertThatThrownBy(() -> present(approved, standard)).hasMessageContaining("n1 has fips");
        assertThatThrownBy(() -> present(standard, approved)).hasMessageContaining("n1 has default");
        assertThat(approved.profile().conflict()).isPresent();
        pass(NodeProfile.CONFLICT_LIFETIME);
        assertThat(approved.profile().conflict()).isEmpty();
    }

    @Test
    void nodesRefuseTheChainsOfVersionOneInBothProfiles() {
        for (boolean isApproved : new boolean[] {false, true}) {
            RenewableTls node = open();
            node.profile().setApproved(isApproved);
            X509Certificate own = node.current().certificate();
            X509Certificate ca = node.current().authorities().getFirst();

            for (X509Certificate[] chain : new X509Certificate[][] {{own}, {own, ca}, {own, own}, {own, ca, own}}) {
                assertThatThrownBy(() -> node.trustManager().checkClientTrusted(chain, "EC"))
                        .isInstanceOf(NodeProfile.OldVersionException.class);
            }
            assertThat(node.profile().conflict().orElseThrow()).contains("n1", "1.0.0");
        }
    }

    private static void present(RenewableTls from, RenewableTls to) throws CertificateException {
        to.trustManager().checkClientTrusted(chainOf(from), "EC");
    }

    private static X509Certificate[] chainOf(RenewableTls tls) {
        return tls.current().chain().toArray(X509Certificate[]::new);
    }
}

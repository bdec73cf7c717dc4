package io.craton.hsm.auth.application;

import static io.craton.hsm.auth.application.TestRegistry.ADDRESS;
import static io.craton.hsm.auth.application.TestRegistry.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.auth.application.ApplicationAuthenticator.Proof;
import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.ApplicationCommand.Settings;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.application.SecretKind;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.tls.EnrolledClients;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.TestAuthority;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applications renew their own API tokens, access keys and self-signed certificates. */
class RenewalTest {

    private static final Duration LIFETIME = Duration.ofDays(90);

    private static final Duration HALF = LIFETIME.dividedBy(2);

    private static final Duration DAY = Duration.ofDays(1);

    private final TestRegistry registry = new TestRegistry();

    @BeforeEach
    void register() {
        registry.create("web");
    }

    private String renew(String shown) {
        return registry.authenticator.renew(shown, ADDRESS).secret();
    }

    private IssuedSecret dueToken() {
        IssuedSecret issued = registry.apiToken("web", LIFETIME);
        registry.pass(HALF.plus(DAY));
        return issued;
    }

    private void allow(boolean allowed) {
        registry.change(new ApplicationCommand.Change("web", Settings.ofSelfRenewal(allowed)));
    }

    @Test
    void aTokenIsReplacedOnlyInTheSecondHalfOfItsLifeAndNothingElseChanges() {
        String first = registry.apiToken("web", LIFETIME).secret();
        RegisteredApplication before = registry.current().find("web").orElseThrow();
        registry.pass(HALF);
        assertThat(renew(first)).isEqualTo(first);

        registry.pass(Duration.ofMillis(1));
        var renewed = registry.authenticator.renew(first, ADDRESS);

        assertThat(renewed.secret()).isNotEqualTo(first);
        assertThat(renewed.application().expires()).isEqualTo(registry.now.plus(LIFETIME));
        assertThat(registry.nameOf(renewed.secret())).isEqualTo("web");
        assertThat(registry.current().find("web").orElseThrow())
                .usingRecursiveComparison()
                .ignoringFields("credentials")
                .isEqualTo(before);
    }

    @Test
    void everyHolderGetsTheSameSuccessorWithoutAWriteUntilItsTokenExpires() {
        String first = dueToken().secret();
        String signIn = registry.signIn(new Proof.Bearer(first));
        String second = renew(first);
        long revision = registry.current().revision();

        assertThat(List.of(renew(first), renew(second))).containsOnly(second);
        assertThat(List.of(first, signIn)).map(registry::nameOf).containsOnly("web");
        assertThat(registry.current().revision()).isEqualTo(revision);

        registry.pass(HALF);
        registry.assertRefused(first, "has expired");
        assertFails(() -> renew(first), ProblemKind.NOT_SIGNED_IN);
        assertThat(registry.nameOf(second)).isEqualTo("web");
    }

    @Test
    void twoRenewalsAtOnceGiveOneSuccessor() {
        String first = dueToken().secret();
        List<String> got = new ArrayList<>();
        registry.beforeRenewal = () -> got.add(renew(first));

        assertThat(List.of(renew(first))).isEqualTo(got);
    }

    @Test
    void revokingTheIdEndsACopyThatWasRenewedBefore() {
        IssuedSecret stolen = dueToken();
        String copy = renew(stolen.secret());

        registry.remove("web", stolen.credential().text());

        for (String each : List.of(stolen.secret(), copy)) {
            registry.assertRefused(each, "unknown or revoked");
            assertFails(() -> renew(each), ProblemKind.NOT_SIGNED_IN);
        }
    }

    @Test
    void aRevocationThatOvertakesARenewalWins() {
        IssuedSecret stolen = dueToken();
        registry.beforeRenewal =
                () -> registry.remove("web", stolen.credential().text());

        assertFails(() -> renew(stolen.secret()), ProblemKind.NOT_SIGNED_IN);
        assertThat(registry.current().find("web").orElseThrow().credentials()).isEmpty();
    }

    @Test
    void aSignInTokenRenewsNothing() {
        String signIn = registry.signIn(new Proof.Bearer(dueToken().secret()));

        assertFails(() -> renew(signIn), ProblemKind.NOT_SIGNED_IN);
    }

    @Test
    void anOperatorForbidsItAlsoDuringARenewal() {
        String token = dueToken().secret();
        registry.beforeRenewal = () -> allow(false);

        assertFails(() -> renew(token), ProblemKind.NOT_ALLOWED);
        assertThat(registry.current().find("web").orElseThrow().generated(SecretKind.API_TOKEN))
                .allMatch(it -> it.replaced() == null);

        allow(true);
        assertThat(renew(token)).isNotEqualTo(token);
    }

    private static Proof signed(String id, String secret) {
        String scope = "20260101/demo/kms/aws4_request";
        return new Proof.SignedRequest(
                id, scope, "text", new SigningKey(secret.getBytes(StandardCharsets.UTF_8), scope).sign("text"));
    }

    @Test
    void anAccessKeyGetsANewSecretUnderItsId() {
        IssuedSecret key = registry.accessKey("web", LIFETIME);
        String id = key.credential().id();
        registry.pass(HALF.plus(DAY));
        assertThat(registry.nameOf(signed(id, key.secret()))).isEqualTo("web");
        assertFails(() -> renew(id + ":wrong"), ProblemKind.NOT_SIGNED_IN);
        registry.assertRefused(id + ":" + key.secret(), "");

        String next = renew(id + ":" + key.secret());
        assertThat(registry.nameOf(signed(id, key.secret()))).isEqualTo("web");
        registry.pass(HALF);

        assertThat(registry.nameOf(signed(id, next))).isEqualTo("web");
        registry.assertRefused(signed(id, key.secret()), "has expired");
    }

    private Proof.Certificate enrol(Path folder) throws IOException {
        Path file = TestAuthority.create(folder, "ca", "Craton HSM enrolled applications")
                .issue("web", "DNS:web", (int) LIFETIME.toDays())
                .certificate();
        X509Certificate certificate = PemFiles.certificates(file).getFirst();
        registry.add("web", credential(certificate));
        return new Proof.Certificate(List.of(certificate));
    }

    private static String credential(X509Certificate certificate) {
        return "certificate:"
                + EnrolledClients.applicationFingerprint(certificate).orElseThrow();
    }

    private void use(Proof certificate, int times) {
        for (int i = 0; i < times; i++) {
            registry.pass(HALF.plus(DAY));
            assertThat(registry.nameOf(certificate)).isEqualTo("web");
        }
    }

    @Test
    void aCertificateStaysValidWhileItIsUsedAndDoesNotReturnAfterThat(@TempDir Path folder) throws IOException {
        Proof certificate = enrol(folder);
        use(certificate, 5);

        registry.pass(LIFETIME.plus(DAY));

        registry.assertRefused(certificate, "has expired");
        registry.assertRefused(certificate, "has expired");
    }

    @Test
    void aCertificateExpiresInSpiteOfItsUseIfAnOperatorForbidsRenewals(@TempDir Path folder) throws IOException {
        Proof certificate = enrol(folder);
        allow(false);
        use(certificate, 1);

        registry.pass(HALF);

        registry.assertRefused(certificate, "has expired");
    }

    @Test
    void aRemovedCertificateLosesItsRenewals(@TempDir Path folder) throws IOException {
        Proof.Certificate certificate = enrol(folder);
        use(certificate, 3);

        registry.remove("web", credential(certificate.chain().getFirst()));
        registry.add("web", credential(certificate.chain().getFirst()));

        registry.assertRefused(certificate, "has expired");
    }
}

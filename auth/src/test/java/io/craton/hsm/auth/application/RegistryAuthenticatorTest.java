package io.craton.hsm.auth.application;

import static io.craton.hsm.auth.application.TestRegistry.ADDRESS;
import static io.craton.hsm.auth.application.TestRegistry.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.auth.application.ApplicationAuthenticator.Proof;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.tls.CertificatesPem;
import io.craton.hsm.core.tls.TestAuthority;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** API tokens, certificates, and the sign-in tokens of both. */
class RegistryAuthenticatorTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration MOMENT = Duration.ofMillis(1);

    private static X509Certificate ofWeb;

    private final TestRegistry registry = new TestRegistry();

    @SuppressWarnings("NullAway") // JUnit creates instances after @BeforeAll
    private final Proof certificate = new Proof.Certificate(List.of(ofWeb));

    @BeforeAll
    static void issue(@TempDir Path folder) throws IOException {
        Path file = TestAuthority.create(folder, "ca").issue("web").certificate();
        ofWeb = CertificatesPem.read(Files.readString(file)).getFirst();
    }

    @BeforeEach
    void register() {
        registry.create("web", "cn:web");
    }

    @Test
    void storesOnlyTheDigestOfAnApiTokenAndAcceptsNothingElse() {
        IssuedSecret issued = registry.apiToken("web", DAY);
        String token = issued.secret();
        String secret = token.substring(token.lastIndexOf('_') + 1);

        assertThat(token).matches("craton_api_[0-9a-f]{16}_[0-9a-f]{64}");
        assertThat(issued.credential().verifier().toHex())
                .isEqualTo(Sha256.hex(token.getBytes(StandardCharsets.UTF_8)));
        assertThat(registry.nameOf(token)).isEqualTo("web");
        registry.assertRefused(
                token.replace(secret, issued.credential().verifier().toHex()), "wrong secret");
        registry.assertRefused(token + "0", "unknown");
        registry.assertRefused(ApiTokens.PREFIX, "unknown");
        registry.assertRefused("", "neither");
        assertThat(List.of(registry.failures, issued, issued.credential(), new Proof.Bearer(token))
                        .toString())
                .doesNotContain(secret);
    }

    @Test
    void anApiTokenEndsAtItsExpiryAndSoDoesItsSignIn() {
        String token = registry.apiToken("web", Duration.ofMinutes(5)).secret();
        String signIn = registry.signIn(new Proof.Bearer(token));

        registry.pass(Duration.ofMinutes(5).minus(MOMENT));
        assertThat(List.of(token, signIn)).map(registry::nameOf).containsOnly("web");

        registry.pass(MOMENT);
        registry.assertRefused(token, "has expired");
        registry.assertRefused(signIn, "has expired");
    }

    @Test
    void revokingOneOfTwoApiTokensEndsOnlyItsOwnSignIns() {
        IssuedSecret old = registry.apiToken("web", DAY);
        String next = registry.apiToken("web", DAY).secret();
        String ofOld = registry.signIn(new Proof.Bearer(old.secret()));
        String ofNext = registry.signIn(new Proof.Bearer(next));
        String ofCertificate = registry.signIn(certificate);

        registry.remove("web", old.credential().text());

        registry.assertRefused(old.secret(), "unknown or revoked");
        registry.assertRefused(ofOld, "removed");
        assertThat(List.of(next, ofNext, ofCertificate)).map(registry::nameOf).containsOnly("web");
    }

    @Test
    void aLaterApplicationOfTheSameNameAcceptsNoEarlierToken() {
        String token = registry.apiToken("web", DAY).secret();
        List<String> all = List.of(token, registry.signIn(new Proof.Bearer(token)), registry.signIn(certificate));

        registry.change(new ApplicationCommand.Revoke("web"));
        all.forEach(it -> registry.assertRefused(it, ""));
        registry.assertRefused(certificate, "is revoked");

        registry.create("web", "cn:web");
        all.forEach(it -> registry.assertRefused(it, ""));
        assertThat(registry.nameOf(certificate)).isEqualTo("web");
    }

    @Test
    void aSignInLastsAnHourOnEveryNodeOfItsClusterAndCannotSignIn() {
        Proof signIn = new Proof.Bearer(registry.signIn(certificate));

        registry.pass(RegistryAuthenticator.SIGN_IN_LIFETIME.first().minus(MOMENT));
        assertThat(registry.node("the cluster key")
                        .authenticate(signIn, TestRegistry.USED, "192.0.2.2")
                        .peer()
                        .name())
                .isEqualTo("web");
        assertFails(
                () -> registry.node("another key").authenticate(signIn, TestRegistry.USED, ADDRESS),
                ProblemKind.NOT_SIGNED_IN);
        assertFails(() -> registry.signIn(signIn), ProblemKind.NOT_SIGNED_IN);

        registry.pass(MOMENT);
        registry.assertRefused(signIn, "has expired");
    }

    @Test
    void refusesASignInTokenWithAnyByteChangedOrCut() {
        String token =
                registry.signIn(new Proof.Bearer(registry.apiToken("web", DAY).secret()));
        byte[] bytes = Base64.getUrlDecoder().decode(token.substring(SignInTokens.PREFIX.length()));

        for (int i = 0; i < bytes.length; i++) {
            byte[] changed = bytes.clone();
            changed[i] ^= 1;
            registry.assertRefused(
                    SignInTokens.PREFIX + Base64.getUrlEncoder().encodeToString(changed), "not from this cluster");
            registry.assertRefused(token.substring(0, SignInTokens.PREFIX.length() + i), "sign-in token");
            // Ends the throttling.
            registry.pass(Duration.ofSeconds(10));
        }
    }

    @Test
    void aCertificateThatIsAddedAgainDoesNotBringBackItsSignIns() {
        String signIn = registry.signIn(certificate);
        String ofApiToken =
                registry.signIn(new Proof.Bearer(registry.apiToken("web", DAY).secret()));

        registry.remove("web", "cn:web");
        registry.assertRefused(signIn, "removed");
        registry.add("web", "cn:web");

        registry.assertRefused(signIn, "removed");
        assertThat(List.of(registry.signIn(certificate), ofApiToken))
                .map(registry::nameOf)
                .containsOnly("web");
    }

    @Test
    void aSignInDoesNotFollowItsCertificateToAnotherApplicationAndBack() {
        String signIn = registry.signIn(certificate);

        registry.remove("web", "cn:web");
        registry.create("mail", "cn:web");
        registry.assertRefused(signIn, "removed");

        registry.remove("mail", "cn:web");
        registry.add("web", "cn:web");
        registry.assertRefused(signIn, "removed");
    }

    @Test
    void aRevocationListReachesOpenConnectionsAndSignIns() {
        String signIn = registry.signIn(certificate);

        registry.revokedByList.add(ofWeb);
        registry.pass(CheckedChains.VALIDITY);

        registry.assertRefused(certificate, "serial number");
        registry.assertRefused(signIn, "serial number");
    }

    @Test
    void aCertificateEndsAtItsExpiryAndSoDoesItsSignIn() {
        registry.now = ofWeb.getNotAfter().toInstant().minusSeconds(1);
        String signIn = registry.signIn(certificate);

        registry.pass(Duration.ofSeconds(2));

        registry.assertRefused(certificate, "has expired");
        registry.assertRefused(signIn, "has expired");
    }

    @Test
    void boundsTokensAndChains() {
        registry.assertRefused("a".repeat(RegistryAuthenticator.MAX_TOKEN_CHARS), "neither");
        registry.assertRefused("a".repeat(RegistryAuthenticator.MAX_TOKEN_CHARS + 1), "too long");
        registry.assertRefused(new Proof.Certificate(List.of()), "no certificate");
        assertFails(
                () -> registry.signIn(new Proof.Certificate(Collections.nCopies(20, ofWeb))),
                ProblemKind.MALFORMED_REQUEST);
    }

    @Test
    void throttlesTheFailuresOfAnAddressButNeverAValidCredential() {
        String token = registry.apiToken("web", DAY).secret();
        for (int i = 0; i < FailureThrottle.MAX_FAILURES; i++) {
            assertFails(() -> registry.nameOf("wrong"), ProblemKind.NOT_SIGNED_IN);
        }

        assertFails(() -> registry.nameOf("wrong"), ProblemKind.TOO_MANY_ATTEMPTS);
        assertThat(registry.nameOf(token)).isEqualTo("web");
        assertFails(
                () -> registry.authenticator.authenticate(new Proof.Bearer("wrong"), TestRegistry.USED, "192.0.2.2"),
                ProblemKind.NOT_SIGNED_IN);

        registry.pass(FailureThrottle.WINDOW);
        registry.assertRefused("wrong", "neither");
    }

    @Test
    void theThrottleCountsAnIpv6NetworkAsOneAddressAndForgetsTheOldest() {
        FailureThrottle throttle = new FailureThrottle(() -> registry.now);
        for (int i = 0; i < FailureThrottle.MAX_FAILURES; i++) {
            assertThat(throttle.failed("2001:db8::" + i)).isFalse();
        }
        assertThat(throttle.failed("2001:db8::ffff")).isTrue();

        for (int i = 0; i < FailureThrottle.MAX_ADDRESSES; i++) {
            assertThat(throttle.failed("10.0." + i / 256 + "." + i % 256)).isFalse();
        }
        assertThat(throttle.failed("2001:db8::ffff")).isFalse();
    }

    @Test
    void aNodeThatIsCutOffRefusesRequestsOnceItsListIsASecondOld() {
        Proof token = new Proof.Bearer(registry.apiToken("web", DAY).secret());
        Proof signIn = new Proof.Bearer(registry.signIn(token));
        AdmissionControl cutOff = new AdmissionControl(registry.list(), () -> true, () -> {}, _ -> {});
        ApplicationAuthenticator node = registry.node("the cluster key", cutOff);

        cutOff.confirm(System.nanoTime() - Duration.ofSeconds(1).toNanos());

        for (Proof proof : List.of(token, signIn, certificate)) {
            assertFails(() -> node.authenticate(proof, TestRegistry.USED, ADDRESS), ProblemKind.UNAVAILABLE);
        }
    }

    @Test
    void aRequestThatFindsAnOldListIsDecidedByTheNextOne() {
        IssuedSecret issued = registry.apiToken("web", DAY);
        AtomicReference<Runnable> read = new AtomicReference<>(() -> {});
        AdmissionControl behind = new AdmissionControl(
                registry.list(), () -> false, () -> Thread.startVirtualThread(read.get()), _ -> {});
        behind.confirm(System.nanoTime() - Duration.ofSeconds(1).toNanos());
        registry.remove("web", issued.credential().text());
        read.set(() -> {
            behind.replace(registry.list());
            behind.confirm(System.nanoTime());
        });

        assertThat(behind.confirmationInterval()).isEmpty();
        assertFails(
                () -> registry.node("the cluster key", behind)
                        .authenticate(new Proof.Bearer(issued.secret()), TestRegistry.USED, ADDRESS),
                ProblemKind.NOT_SIGNED_IN);
        assertThat(behind.confirmationInterval()).contains(Duration.ofMillis(250));
    }
}

package io.craton.hsm.auth.application;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.auth.application.ApplicationAuthenticator.Proof.SignedRequest;
import io.craton.hsm.core.PastedSecrets;
import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.fault.ProblemKind;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class AccessKeysTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final String SCOPE = "20260101/demo/kms/aws4_request";

    private final TestRegistry registry = new TestRegistry();
    private final IssuedSecret key;

    AccessKeysTest() {
        registry.create("web");
        key = registry.accessKey("web", DAY);
    }

    private static SignedRequest signed(IssuedSecret key, String scope) {
        return new SignedRequest(
                key.credential().id(),
                scope,
                "text",
                new SigningKey(key.secret().getBytes(UTF_8), scope).sign("text"));
    }

    @Test
    void signsTheExampleOfAws() {
        String scope = "20150830/us-east-1/iam/aws4_request";
        SigningKey example = new SigningKey("wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY".getBytes(UTF_8), scope);

        assertThat(example.sign("AWS4-HMAC-SHA256\n20150830T123600Z\n" + scope
                        + "\nf536975d06c0309214f805bb90ccff089219ecd68b2577efef23edd43b7e1a59"))
                .isEqualTo("5d672d79c15b13162d9279b0855cfba6789a8edb4c82c400e06b5924a6f2b5d7");
    }

    @Test
    void hasTheFormThatXksRequiresAndPrintsNoSecret() {
        SignedRequest request = signed(key, SCOPE);

        assertThat(key.credential().id()).matches("[A-Z2-7]{20,30}");
        assertThat(key.secret()).matches("[A-Za-z0-9+/=]{43,64}");
        assertThat(PastedSecrets.masked(key.secret())).isEqualTo("cratonsk(secret)");
        assertThat(List.of(key, key.credential(), request).toString())
                .doesNotContain(key.secret(), request.signature());
    }

    @Test
    void everySecretThatAnApplicationGetsIsRecognised() {
        String token = registry.apiToken("web", DAY).secret();
        String signIn = registry.signIn(signed(key, SCOPE));
        registry.pass(Duration.ofHours(13));
        String shown = key.credential().id() + ":" + key.secret();
        String renewed =
                registry.authenticator.renew(shown, TestRegistry.ADDRESS).secret();

        assertThat(renewed).isNotEqualTo(key.secret()).matches("[A-Za-z0-9+/=]{43,64}");
        assertThat(List.of(token, signIn, renewed))
                .allSatisfy(secret -> assertThat(PastedSecrets.masked(secret)).endsWith(PastedSecrets.MASK));
    }

    @Test
    void aSignatureHoldsOnlyForItsKeyScopeAndText() {
        SignedRequest right = signed(key, SCOPE);
        String id = right.accessKeyId();
        assertThat(registry.nameOf(right)).isEqualTo("web");

        for (SignedRequest wrong : List.of(
                new SignedRequest(registry.accessKey("web", DAY).credential().id(), SCOPE, "text", right.signature()),
                new SignedRequest(id, SCOPE.replace("demo", "other"), "text", right.signature()),
                new SignedRequest(id, SCOPE, "other", right.signature()),
                new SignedRequest(id, SCOPE, "text", ""),
                signed(key, SCOPE.replace("demo", "r".repeat(129))))) {
            TestRegistry.assertFails(() -> registry.nameOf(wrong), ProblemKind.WRONG_SECRET);
            assertThat(registry.failures.getLast()).contains(wrong.accessKeyId());
        }
        assertThat(registry.nameOf(signed(key, SCOPE.replace("demo", "r".repeat(128)))))
                .isEqualTo("web");
    }

    @Test
    void anApiTokenIsNoAccessKey() {
        registry.assertRefused(signed(registry.apiToken("web", DAY), SCOPE), "unknown or revoked");
    }

    @Test
    void aCachedSigningKeyOutlastsNeitherRevocationNorExpiry() {
        IssuedSecret next = registry.accessKey("web", DAY);
        assertThat(registry.nameOf(signed(key, SCOPE))).isEqualTo("web");

        registry.remove("web", key.credential().text());
        registry.assertRefused(signed(key, SCOPE), "unknown or revoked");
        assertThat(registry.nameOf(signed(next, SCOPE))).isEqualTo("web");

        registry.pass(DAY);
        registry.assertRefused(signed(next, SCOPE), "has expired");

        registry.change(new ApplicationCommand.Revoke("web"));
        registry.assertRefused(signed(next, SCOPE), "unknown or revoked");
    }

    @Test
    void keepsABoundedNumberOfSigningKeysThatStrangersCannotDisplace() {
        for (int i = 1; i < AccessKeys.MAX_SIGNING_KEYS; i++) {
            registry.nameOf(signed(key, SCOPE.replace("demo", "r" + i)));
        }
        registry.nameOf(signed(key, SCOPE));
        String further = SCOPE.replace("demo", "further");
        TestRegistry.assertFails(
                () -> registry.nameOf(new SignedRequest(key.credential().id(), further, "text", "00")),
                ProblemKind.WRONG_SECRET);
        registry.openings = 0;

        registry.nameOf(signed(key, SCOPE));
        assertThat(registry.openings).isZero();

        registry.nameOf(signed(key, further));
        registry.nameOf(signed(key, SCOPE));
        assertThat(registry.openings).isEqualTo(1);
        registry.nameOf(signed(key, SCOPE.replace("demo", "r1")));
        assertThat(registry.openings).isEqualTo(2);
    }
}

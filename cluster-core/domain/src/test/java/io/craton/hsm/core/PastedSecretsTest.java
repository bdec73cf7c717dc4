package io.craton.hsm.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.access.AccessRequest;
import io.craton.hsm.core.access.AccessTerms;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.audit.ChainHead;
import io.craton.hsm.core.audit.Step;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.NameRules;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class PastedSecretsTest {
    /** The secret part of every sample repeats this. */
    private static final String PART = "5e7a";

    private static final String HEX = PART.repeat(16);
    private static final String API_TOKEN = "craton_api_0123456789abcdef_" + HEX;

    @Test
    void noKeyOrSecretGetsACredentialAsItsName() {
        assertThat(NameRules.isValid(API_TOKEN)).isFalse();
        assertThat(NameRules.isValid("backup/cratonsk" + PART.repeat(13))).isFalse();
        assertThat(NameRules.isValid("sessions/token:" + HEX)).isTrue();
    }

    @Test
    void aSecretInPlaceOfACommandIsNotRepeated() {
        assertThat(UnknownArguments.masked(List.of(API_TOKEN), true))
                .singleElement()
                .asString()
                .doesNotContain(PART);
    }

    static Stream<String> secrets() {
        return Stream.of(
                API_TOKEN,
                API_TOKEN.toUpperCase(Locale.ROOT),
                "token:0123456789abcdef_" + HEX,
                "craton_signin_AQ-_" + PART.repeat(30),
                "craton1-01234567-" + PART.repeat(8) + "-" + "0".repeat(64),
                "craton-share1-0123456789abcdef-02-01-" + HEX + "-01234567",
                "craton-share1-0123456789abcdef-02-01-" + (PART + " ").repeat(16) + "-01234567",
                "cratonsk" + PART.repeat(13),
                "access-key:" + HEX,
                "CRATABCDEFGHIJKLMNOP:" + HEX,
                "AWS_SECRET_ACCESS_KEY=" + HEX,
                "hvs." + PART.repeat(6),
                "hvs.CAES-_" + PART.repeat(22),
                "eyJhbGciOiJFZERTQSJ9.eyJzdWIiOiJhIn0." + PART.repeat(21),
                pem("PRIVATE KEY", ""),
                pem("OPENSSH PRIVATE KEY", ""),
                pem("RSA PRIVATE KEY", "Proc-Type: 4,ENCRYPTED\n\n"));
    }

    private static String pem(String label, String headers) {
        return "-----BEGIN " + label + "-----\n" + headers + HEX + "\n" + PART + "==\n-----END " + label + "-----";
    }

    @ParameterizedTest
    @MethodSource("secrets")
    void masksASecretWhereverItStands(String secret) {
        for (String text : List.of(
                secret,
                "token:" + secret,
                "/keys/" + secret + "/sign",
                "[x" + secret + ", " + secret + "]",
                Printable.shortened("n".repeat(40) + secret))) {
            String masked = PastedSecrets.masked(text);

            assertThat(masked).contains(PastedSecrets.MASK).doesNotContainIgnoringCase(PART);
            assertThat(masked.length()).isLessThanOrEqualTo(text.length());
            assertThat(PastedSecrets.masked(masked)).isEqualTo(masked);
            assertThat(PastedSecrets.kindIn(text)).isPresent();
            assertThat(PastedSecrets.kindIn(masked)).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("secrets")
    void noAuditRecordOrRefusalRepeatsIt(String secret) {
        AuditAction act = AuditAction.of("Sign", AuditAction.detail("names", List.of(secret)));
        AuditEntry entry = new AuditEntry(
                Instant.EPOCH, new Actor.Person(secret, secret), act, secret, secret, List.of(new Step(act, "", 1)));
        Refusal refusal = Refusal.malformed("There is no key " + secret + ".");

        assertThat(List.of(
                        new String(ChainHead.before("n1").add(entry).line(), StandardCharsets.UTF_8),
                        refusal.toString(),
                        refusal.detail().orElseThrow()))
                .allSatisfy(text -> assertThat(text).doesNotContainIgnoringCase(PART));
    }

    @Test
    void approversSeeNoSecretInARequestForAKey() {
        AccessRequest request = new AccessRequest(
                "shop",
                new SlotId(0),
                new ObjectHandle(2),
                "key " + API_TOKEN,
                AccessTerms.inAdvance(List.of(), null, Duration.ofHours(1), List.of(), "for " + API_TOKEN),
                new AccessRequest.Origin("", "native", API_TOKEN, ""));

        assertThat(request.toString()).doesNotContain(PART);
    }

    @Test
    void keepsWhatIsPublic() {
        assertThat(PastedSecrets.masked("remove token:" + API_TOKEN + " from $shop"))
                .isEqualTo("remove token:craton_api_0123456789abcdef_(secret) from $shop");
        assertThat(PastedSecrets.masked("{\"a\":\"-----BEGIN PRIVATE KEY-----\\n" + HEX + "\",\"b\":1}"))
                .isEqualTo("{\"a\":\"-----BEGIN PRIVATE KEY-----(secret)\",\"b\":1}");
        assertThat(PastedSecrets.masked(URLEncoder.encode(pem("EC PRIVATE KEY", ""), StandardCharsets.UTF_8)))
                .isEqualTo("-----BEGIN+EC+PRIVATE+KEY-----(secret)-----END+EC+PRIVATE+KEY-----");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[token:0123456789abcdef, access-key:CRATABCDEFGHIJKLMNOP, token:fedcba9876543210]",
                "certificate:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef",
                "craton_api_signing_key_for_production_in_europe",
                "backups/hvs.production-signing-key-2026",
                "eyJhZnRlciI6ImEga2V5IGluIGEgY3Vyc29yIn0",
                "The file must begin with -----BEGIN PRIVATE KEY-----, and this one does not.",
                "-----BEGIN PUBLIC KEY-----\nMCowBQYDK2VwAyEA0123456789abcdef\n-----END PUBLIC KEY-----",
                "the join token starts with craton1- and has 114 characters"
            })
    void leavesNamesAndDigestsAlone(String text) {
        assertThat(PastedSecrets.masked(text)).isEqualTo(text);
        assertThat(PastedSecrets.kindIn(text)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"eyJ", "hvs.", "craton_api_", "craton-share1-", "-----BEGIN PRIVATE KEY-----"})
    void findsASecretAfterAMegabyteOfBeginnings(String beginning) {
        String text = beginning.repeat(1_000_000 / beginning.length()) + "\" " + API_TOKEN;

        assertThat(PastedSecrets.masked(text)).endsWith("abcdef_(secret)");
    }
}

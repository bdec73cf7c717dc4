package io.craton.hsm.auth.application;

import static io.craton.hsm.auth.application.TestRegistry.assertFails;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.OctetKeyPair;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.craton.hsm.auth.TestPki;
import io.craton.hsm.auth.application.ApplicationAuthenticator.Proof;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.JwtIssuer;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.fault.ProblemKind;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JwtCredentialTest {
    private static final String ISSUER = "https://ci.example";
    private static final String WEB = "jwt:ci,sub=web";
    private static final String DISCOVERY = "/.well-known/openid-configuration";

    private static ECKey key;
    private static ECKey other;
    private static RSAKey rsa;

    private final TestRegistry registry = new TestRegistry();

    /** The documents of an issuer, on the loopback interface. */
    private static final class Published implements AutoCloseable {
        final Map<String, String> documents = new ConcurrentHashMap<>();
        final AtomicInteger requests = new AtomicInteger();
        private final HttpServer server;

        Published() throws IOException {
            this(HttpServer.create());
        }

        static Published overHttps(SSLContext tls) throws IOException {
            HttpsServer server = HttpsServer.create();
            server.setHttpsConfigurator(new HttpsConfigurator(tls));
            return new Published(server);
        }

        private Published(HttpServer server) throws IOException {
            this.server = server;
            server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/", exchange -> {
                requests.incrementAndGet();
                byte[] body = documents
                        .getOrDefault(exchange.getRequestURI().getPath(), "")
                        .getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(body.length == 0 ? 404 : 200, 0);
                exchange.getResponseBody().write(body);
                exchange.close();
            });
            server.start();
        }

        String url() {
            return (server instanceof HttpsServer ? "https" : "http") + "://127.0.0.1:"
                    + server.getAddress().getPort();
        }

        @Override
        public void close() {
            server.stop(0);
        }
    }

    @BeforeAll
    static void generateKeys() throws JOSEException {
        key = new ECKeyGenerator(Curve.P_256).keyID("ec").generate();
        other = new ECKeyGenerator(Curve.P_256).keyID("other").generate();
        rsa = new RSAKeyGenerator(2048).keyID("rsa").generate();
    }

    @BeforeEach
    void register() {
        trust("ci", key, rsa);
        registry.create("web", WEB);
    }

    private void trust(String name, JWK... keys) {
        registry.change(new ApplicationCommand.SetIssuer(stored(name, jwks(keys))));
    }

    private static JwtIssuer stored(String name, String jwks) {
        return new JwtIssuer(name, ISSUER, "craton", "", jwks, "");
    }

    private static String jwks(JWK... keys) {
        return new JWKSet(List.of(keys)).toString();
    }

    private JWTClaimsSet.Builder claims() {
        return new JWTClaimsSet.Builder()
                .issuer(ISSUER)
                .audience("craton")
                .subject("web")
                .claim("exp", in(300));
    }

    private long in(long seconds) {
        return registry.now.getEpochSecond() + seconds;
    }

    private static String signed(JWTClaimsSet.Builder claims) throws JOSEException {
        return signed(claims, key);
    }

    private static String signed(JWTClaimsSet.Builder claims, ECKey by) throws JOSEException {
        return signed(claims, header(JWSAlgorithm.ES256).keyID(by.getKeyID()), new ECDSASigner(by));
    }

    private static JWSHeader.Builder header(JWSAlgorithm algorithm) {
        return new JWSHeader.Builder(algorithm);
    }

    private static String signed(JWTClaimsSet.Builder claims, JWSHeader.Builder header, JWSSigner signer)
            throws JOSEException {
        SignedJWT jwt = new SignedJWT(header.build(), claims.build());
        jwt.sign(signer);
        return jwt.serialize();
    }

    private String signed(JWSHeader.Builder header, KeyPair ed25519) throws GeneralSecurityException {
        byte[] input = new SignedJWT(header.build(), claims().build()).getSigningInput();
        Signature signer = Signature.getInstance("Ed25519");
        signer.initSign(ed25519.getPrivate());
        signer.update(input);
        return new String(input, StandardCharsets.US_ASCII) + "." + Base64URL.encode(signer.sign());
    }

    @Test
    void acceptsEcdsaAndRsaWithOrWithoutAKeyId() throws JOSEException {
        assertThat(List.of(
                        signed(claims()),
                        signed(claims(), header(JWSAlgorithm.RS256).type(JOSEObjectType.JWT), new RSASSASigner(rsa)),
                        signed(claims(), header(JWSAlgorithm.PS384).keyID("rsa"), new RSASSASigner(rsa))))
                .map(registry::nameOf)
                .containsOnly("web");
    }

    @Test
    void acceptsEd25519UnderBothNamesOfItsAlgorithm() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("Ed25519");
        KeyPair pair = generator.generateKeyPair();
        byte[] x = Arrays.copyOfRange(pair.getPublic().getEncoded(), 12, 44);
        trust("ci", key, new OctetKeyPair.Builder(Curve.Ed25519, Base64URL.encode(x)).build());

        for (JWSAlgorithm algorithm : List.of(JWSAlgorithm.EdDSA, JWSAlgorithm.Ed25519)) {
            assertThat(registry.nameOf(signed(header(algorithm), pair))).isEqualTo("web");
        }
        for (String forged : List.of(
                signed(header(JWSAlgorithm.EdDSA), generator.generateKeyPair()),
                signed(header(JWSAlgorithm.EdDSA), pair) + "AA",
                signed(header(JWSAlgorithm.ES256), pair),
                signed(header(JWSAlgorithm.EdDSA).criticalParams(Set.of("x")).customParam("x", 1), pair))) {
            registry.assertRefused(forged, "no key of the issuer");
        }
    }

    @Test
    void refusesUnsignedJwtsAndMacsUnderThePublicKey() throws JOSEException {
        registry.assertRefused(new PlainJWT(claims().build()).serialize(), "neither");
        registry.assertRefused(
                signed(
                        claims(),
                        header(JWSAlgorithm.HS256).keyID("rsa"),
                        new MACSigner(rsa.toPublicKey().getEncoded())),
                "algorithm");
    }

    @Test
    void refusesOtherKeysChangedClaimsAndTheSignatureOfZeros() throws JOSEException {
        List<String> parts = List.of(signed(claims()).split("\\.", -1));
        String ofMail = signed(claims().subject("mail"));

        for (String forged : List.of(
                signed(claims(), header(JWSAlgorithm.ES256).keyID("ec"), new ECDSASigner(other)),
                signed(claims(), header(JWSAlgorithm.ES256).jwk(other.toPublicJWK()), new ECDSASigner(other)),
                signed(claims(), header(JWSAlgorithm.ES256).keyID("rsa"), new ECDSASigner(key)),
                parts.get(0) + "." + parts.get(1) + ofMail.substring(ofMail.lastIndexOf('.')),
                parts.get(0) + "." + parts.get(1) + "." + Base64URL.encode(new byte[64]))) {
            registry.assertRefused(forged, "no key of the issuer");
        }
    }

    @Test
    void usesAKeyOnlyForItsPurposeAndAlgorithm() throws JOSEException {
        trust(
                "ci",
                new ECKey.Builder(key).keyUse(KeyUse.ENCRYPTION).build(),
                new RSAKey.Builder(rsa).algorithm(JWSAlgorithm.PS256).build());

        registry.assertRefused(signed(claims()), "no key of the issuer");
        registry.assertRefused(signed(claims(), header(JWSAlgorithm.RS256), new RSASSASigner(rsa)), "no key");
    }

    @Test
    void refusesOtherTypesAndCriticalHeaders() throws JOSEException {
        JWSSigner signer = new ECDSASigner(key);
        registry.assertRefused(
                signed(claims(), header(JWSAlgorithm.ES256).type(new JOSEObjectType("logout+jwt")), signer), "type");
        registry.assertRefused(
                signed(
                        claims(),
                        header(JWSAlgorithm.ES256).criticalParams(Set.of("x")).customParam("x", 1),
                        signer),
                "no key");
    }

    @Test
    void refusesMalformedClaims() {
        String header = Base64URL.encode("{\"alg\":\"ES256\"}").toString();
        for (String claims :
                List.of("null", "[]", "{\"exp\":\"never\"}", "{\"aud\":[1]}", "{\"a\":" + "[".repeat(12_000))) {
            registry.assertRefused(header + "." + Base64URL.encode(claims) + ".AAAA", "");
        }
    }

    @Test
    void requiresTheExactIssuerAndAudience() throws JOSEException {
        assertThat(registry.nameOf(signed(claims().audience(List.of("other", "craton")))))
                .isEqualTo("web");

        for (JWTClaimsSet.Builder wrong : List.of(
                claims().audience("craton2"),
                claims().claim("aud", null),
                claims().issuer(ISSUER + "/"),
                claims().claim("iss", null))) {
            registry.assertRefused(signed(wrong), "the issuer and the audience");
        }
    }

    @Test
    void requiresAnExpiryAndToleratesAMinuteBetweenClocks() throws JOSEException {
        assertThat(registry.nameOf(signed(claims().claim("exp", in(-59))))).isEqualTo("web");
        assertThat(registry.nameOf(signed(claims().claim("nbf", in(60))))).isEqualTo("web");

        registry.assertRefused(signed(claims().claim("exp", in(-60))), "has expired");
        registry.assertRefused(signed(claims().claim("nbf", in(61))), "not valid yet");
        registry.assertRefused(signed(claims().claim("exp", null)), "no expiry");
    }

    @Test
    void refusesTimesWhoseMillisecondsOverflow() throws JOSEException {
        // Times 1000, this is 0 modulo 2^64.
        long wrap = 1L << 61;

        registry.assertRefused(signed(claims().claim("nbf", Long.MAX_VALUE / 1_000 + 1)), "out of range");
        registry.assertRefused(signed(claims().claim("nbf", wrap)), "out of range");
        registry.assertRefused(signed(claims().claim("nbf", 1e300)), "out of range");
        registry.assertRefused(signed(claims().claim("exp", Long.MIN_VALUE / 1_000 - 1)), "out of range");
        registry.assertRefused(signed(claims().claim("exp", 253_402_300_800L)), "out of range");
        assertThat(registry.nameOf(
                        signed(claims().claim("exp", 253_402_300_799L).claim("nbf", 0.5))))
                .isEqualTo("web");
    }

    @Test
    void matchesEveryClaimByValuePrefixElementOrPointer() throws JOSEException {
        registry.create("job", "jwt:ci,sub=repo:shop/*,groups=release,/kubernetes.io/namespace=shop,protected=true");

        assertThat(registry.nameOf(signed(job()))).isEqualTo("job");
        for (JWTClaimsSet.Builder wrong : List.of(
                job().subject("repo:shop2/web"),
                job().claim("groups", List.of("releases")),
                job().claim("kubernetes.io", "shop"),
                job().claim("protected", null),
                claims().subject("web2"),
                claims().subject("Web"))) {
            registry.assertRefused(signed(wrong), "no application matches");
        }
    }

    private JWTClaimsSet.Builder job() {
        return claims().subject("repo:shop/web")
                .claim("groups", List.of("test", "release"))
                .claim("kubernetes.io", Map.of("namespace", "shop"))
                .claim("protected", true);
    }

    @Test
    void refusesAJwtThatMatchesTwoApplicationsEvenIfOneIsRevoked() throws JOSEException {
        registry.create("wide", "jwt:ci,sub=w*");
        registry.assertRefused(signed(claims()), "several applications: web, wide");

        registry.change(new ApplicationCommand.Revoke("web"));
        registry.assertRefused(signed(claims()), "several applications");

        registry.remove("wide", "jwt:ci,sub=w*");
        registry.assertRefused(signed(claims()), "web is revoked");
    }

    @Test
    void tellsIssuersWithTheSameNameApartByTheirKeys() throws JOSEException {
        trust("staging", other);
        registry.create("staged", "jwt:staging,sub=web");

        assertThat(registry.nameOf(signed(claims(), key))).isEqualTo("web");
        assertThat(registry.nameOf(signed(claims(), other))).isEqualTo("staged");
    }

    @Test
    void namesTheIssuerAndTheSubjectForTheAuditLogAlsoAfterASignIn() throws JOSEException {
        String jwt = signed(claims());

        for (String token : List.of(jwt, registry.signIn(new Proof.Bearer(jwt)))) {
            var application =
                    registry.authenticator.authenticate(new Proof.Bearer(token), TestRegistry.USED, "192.0.2.1");
            assertThat(application.credential()).startsWith("jwt:").doesNotContain(",");
            assertThat(application.subject()).isEqualTo("web");
        }
    }

    @Test
    void aSignInOutlastsItsJwtButNotItsCredential() throws JOSEException {
        String signIn = registry.signIn(new Proof.Bearer(signed(claims())));
        registry.pass(Duration.ofMinutes(30));
        assertThat(registry.nameOf(signIn)).isEqualTo("web");

        registry.remove("web", WEB);
        registry.assertRefused(signed(claims()), "removed from the application web");
        registry.add("web", WEB);

        registry.assertRefused(signIn, "removed");
        assertThat(registry.nameOf(signed(claims()))).isEqualTo("web");
    }

    @Test
    void changingOrRemovingAnIssuerEndsItsSignInsForGood() throws JOSEException {
        String first = registry.signIn(new Proof.Bearer(signed(claims())));
        trust("ci", key, rsa);
        assertThat(registry.nameOf(first)).isEqualTo("web");

        trust("ci", other);
        registry.assertRefused(signed(claims()), "no key of the issuer");
        trust("ci", key, rsa);
        registry.assertRefused(first, "issuer was changed");

        String second = registry.signIn(new Proof.Bearer(signed(claims())));
        registry.change(new ApplicationCommand.RemoveIssuer("ci"));
        registry.assertRefused(signed(claims()), "no JWT issuer");
        trust("ci", key, rsa);
        registry.assertRefused(second, "issuer was changed");
    }

    @Test
    void refusesIssuersWithPrivateWeakOrTooManyKeysOrWithoutHttps() throws JOSEException {
        JWK small = new RSAKeyGenerator(1024, true).generate();
        String tooMany = new JWKSet(Collections.<JWK>nCopies(IssuerKeys.MAX_KEYS + 1, key)).toString();

        for (JwtIssuer issuer : List.of(
                stored("ci", new JWKSet(key).toString(false)),
                stored("ci", jwks(small)),
                stored("ci", tooMany),
                stored("ci", "not JSON"),
                new JwtIssuer("ci", "http://ci.example", "craton", "", "", ""),
                new JwtIssuer("ci", ISSUER, "craton", "file:///etc/passwd", "", ""))) {
            assertThatIllegalArgumentException().isThrownBy(() -> IssuerKeys.check(issuer));
        }
    }

    @Test
    void discoversKeysOnlyFromADocumentThatNamesTheIssuer() throws IOException, JOSEException {
        try (Published issuer = new Published()) {
            String metadata = "{\"issuer\":\"%s\",\"jwks_uri\":\"" + issuer.url() + "/keys\"}";
            issuer.documents.putAll(Map.of(DISCOVERY, metadata.replace("%s", ISSUER), "/keys", jwks(key)));
            registry.change(new ApplicationCommand.SetIssuer(new JwtIssuer("ci", issuer.url(), "craton", "", "", "")));
            String jwt = signed(claims().issuer(issuer.url()));

            assertFails(() -> registry.nameOf(jwt), ProblemKind.UNAVAILABLE);
            assertThat(registry.warnings).singleElement().asString().contains("names another issuer");

            issuer.documents.put(DISCOVERY, metadata.replace("%s", issuer.url()));
            registry.pass(IssuerKeys.MIN_INTERVAL);
            assertThat(registry.nameOf(jwt)).isEqualTo("web");
        }
    }

    @Test
    @Tag("full")
    void fetchesKeysOverHttpsOnlyWithACertificateOfTheIssuersCaForItsHost(@TempDir Path directory) throws Exception {
        TestPki ca = new TestPki(directory, "ca");
        String trusted = Files.readString(ca.file("ca.pem"));

        assertThat(nameWithKeysFrom(ca.serverTls(), trusted)).isEqualTo("web");

        SSLContext ofAnotherCa = new TestPki(directory, "other").serverTls();
        SSLContext ofAnotherHost = ca.serverTls("/CN=directory.example", "elsewhere");
        SSLContext unknownToThePlatform = ca.serverTls();
        assertFails(() -> nameWithKeysFrom(ofAnotherCa, trusted), ProblemKind.UNAVAILABLE);
        assertFails(() -> nameWithKeysFrom(ofAnotherHost, trusted), ProblemKind.UNAVAILABLE);
        assertFails(() -> nameWithKeysFrom(unknownToThePlatform, ""), ProblemKind.UNAVAILABLE);
        assertThat(registry.warnings).hasSize(3).allMatch(warning -> warning.contains("SSLHandshakeException"));
    }

    private String nameWithKeysFrom(SSLContext tls, String authorities) {
        try (Published issuer = Published.overHttps(tls)) {
            String metadata = "{\"issuer\":\"%1$s\",\"jwks_uri\":\"%1$s/keys\"}".formatted(issuer.url());
            issuer.documents.putAll(Map.of(DISCOVERY, metadata, "/keys", jwks(key)));
            registry.change(
                    new ApplicationCommand.SetIssuer(new JwtIssuer("ci", issuer.url(), "craton", "", "", authorities)));
            return registry.nameOf(signed(claims().issuer(issuer.url())));
        } catch (IOException | JOSEException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void followsARotationOfFetchedKeysAndOutlastsAnOutageForAnHour() throws IOException, JOSEException {
        try (Published issuer = new Published()) {
            issuer.documents.put("/keys", jwks(key));
            registry.change(new ApplicationCommand.SetIssuer(
                    new JwtIssuer("ci", ISSUER, "craton", issuer.url() + "/keys", "", "")));
            assertThat(registry.nameOf(signed(claims()))).isEqualTo("web");

            issuer.documents.put("/keys", jwks(other));
            registry.assertRefused(signed(claims(), other), "no key of the issuer");
            assertThat(issuer.requests).hasValue(1);
            registry.pass(IssuerKeys.MIN_INTERVAL);
            assertThat(registry.nameOf(signed(claims(), other))).isEqualTo("web");
            registry.assertRefused(signed(claims()), "no key of the issuer");

            issuer.documents.clear();
            registry.pass(IssuerKeys.REFRESH_AFTER);
            assertThat(registry.nameOf(signed(claims(), other))).isEqualTo("web");
            await().atMost(Duration.ofMinutes(1)).until(() -> !registry.warnings.isEmpty());
            assertThat(registry.nameOf(signed(claims(), other))).isEqualTo("web");

            registry.pass(IssuerKeys.MAX_AGE.minus(IssuerKeys.REFRESH_AFTER));
            String late = signed(claims(), other);
            assertFails(() -> registry.nameOf(late), ProblemKind.UNAVAILABLE);
        }
    }

    @Test
    void aRemovedCredentialKeepsItsJwtsOutOfAWiderApplication() throws JOSEException {
        registry.create("wide", "jwt:ci,sub=w*");

        registry.remove("web", "jwt:ci,sub=web");
        registry.assertRefused(signed(claims()), "removed from the application web");

        registry.add("wide", "jwt:ci,sub=web");
        assertThat(registry.nameOf(signed(claims()))).isEqualTo("wide");
    }

    @Test
    void aRemovedPatternCanBeSplitIntoNarrowerOnes() throws JOSEException {
        registry.create("wide", "jwt:ci,sub=w*");

        registry.remove("wide", "jwt:ci,sub=w*");

        assertThat(registry.nameOf(signed(claims()))).isEqualTo("web");
    }

    @Test
    void removingAnIssuerOpensNothingToAnotherWithOtherKeys() throws JOSEException {
        trust("staging", other);
        trust("twin", key);
        for (String name : List.of("staging", "twin")) {
            registry.create(name, "jwt:" + name + ",sub=web");
            registry.change(new ApplicationCommand.AddGrant(name, Grant.parse("slot=0 keys=all")));
        }

        assertThat(OpenedApplications.by(new ApplicationCommand.RemoveIssuer("ci"), registry.current())
                        .applications())
                .extracting(RegisteredApplication::name)
                .containsExactly("twin");
    }
}

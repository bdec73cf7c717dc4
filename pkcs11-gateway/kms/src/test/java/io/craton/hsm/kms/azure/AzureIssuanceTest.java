package io.craton.hsm.kms.azure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.Overlap;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AzureNote;
import io.craton.hsm.core.object.KeyTags;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.core.x509.CertificateWriter;
import io.craton.hsm.core.x509.Extensions;
import io.craton.hsm.keys.certificate.CertificateSigner;
import io.craton.hsm.keys.certificate.CertificateText;
import io.craton.hsm.keys.certificate.KeyCertificates;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.azure.AzureClient.Reply;
import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.DSAPublicKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Creates certificates through the Key Vault API. OpenSSL is the CA, and the JDK reads the results. */
class AzureIssuanceTest {
    private static final String NAMED = "'key_props':{'kty':'EC'},'x509_props':{'subject':'CN=www'},";
    private static final String SELF = "'issuer':{'name':'Self'}";
    private static final String UNKNOWN = "'issuer':{'name':'Unknown'}";
    private static final String PENDING = "/certificates/www/pending";

    @TempDir
    private static Path folder;

    private final KmsFixture fixture = new KmsFixture();
    private AzureClient client = AzureClient.of(fixture);

    @BeforeAll
    static void createAuthority() {
        TestAuthority.create(folder, "ca");
    }

    private Reply create(String policy) {
        return client.send("POST /certificates/www/create", "{'policy':{" + policy + "}}");
    }

    private X509Certificate current() throws Exception {
        byte[] encoded =
                Base64.getDecoder().decode(client.send("GET /certificates/www").text("/cer"));
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
    }

    private Key stored() {
        return fixture.keys().find(KeySelector.name("www"));
    }

    private X509Certificate issued(Reply pending) throws Exception {
        assertThat(pending.text("/status")).isEqualTo("inProgress");
        Files.write(folder.resolve("csr"), Base64.getDecoder().decode(pending.text("/csr")));
        TestAuthority.openssl(
                folder, "x509 -req -inform DER -in csr -CA ca.pem -CAkey ca.key -copy_extensions copy -out www.pem");
        return PemFiles.certificates(folder.resolve("www.pem")).getFirst();
    }

    private Reply merge(X509Certificate certificate) throws Exception {
        return client.send(
                "POST " + PENDING + "/merge",
                "{'x5c':['%s','%s']}",
                Files.readAllBytes(folder.resolve("ca.pem")),
                certificate.getEncoded());
    }

    @Test
    void signsACertificateAsItsPolicySays() throws Exception {
        Reply created = create(SELF + """
                ,'key_props':{'kty':'RSA-HSM','exportable':true},'secret_props':{'contentType':'application/x-pem-file'},
                'x509_props':{'sans':{'dns_names':['example.com'],'upns':['me@example.com']},'validity_months':24,
                    'ekus':['1.3.6.1.5.5.7.3.3'],'key_usage':['digitalSignature','decipherOnly']},
                'lifetime_actions':[{'trigger':{'days_before_expiry':90},'action':{'action_type':'AutoRenew'}}]""");

        assertThat(created.response().status()).isEqualTo(202);
        assertThat(created.text("/status")).isEqualTo("inProgress");
        assertThat(client.send("GET " + PENDING).text("/status")).isEqualTo("completed");
        X509Certificate www = current();
        www.verify(www.getPublicKey());
        assertThat(www.getSubjectX500Principal().getName()).isEqualTo("CN=example.com");
        assertThat(www.getSubjectAlternativeNames())
                .map(List::getLast)
                .map(String::valueOf)
                .containsExactly("example.com", "me@example.com");
        assertThat(www.getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.3");
        assertThat(www.getKeyUsage()).containsExactly(true, false, false, false, false, false, false, false, true);
        assertThat(Duration.between(
                                www.getNotBefore().toInstant(),
                                www.getNotAfter().toInstant())
                        .toDays())
                .isBetween(730L, 731L);
        assertThat(List.of(
                        "issuer/name",
                        "key_props/kty",
                        "key_props/key_size",
                        "lifetime_actions/0/trigger/days_before_expiry"))
                .map(it -> client.send("GET /certificates/www/policy").text("/" + it))
                .containsExactly("Self", "RSA-HSM", "2048", "90");
        assertThat(client.send("GET /secrets/www").text("/value")).startsWith("-----BEGIN PRIVATE KEY");
    }

    @Test
    void renewsByTheStoredPolicyAlsoInApprovedMode() throws Exception {
        for (KmsFixture node : List.of(fixture, new KmsFixture(InMemoryNode.inApprovedMode()))) {
            client = AzureClient.of(node);
            create(NAMED + SELF).id();
            X509Certificate first = current();
            assertThat(client.send(
                                    "PATCH /certificates/www/policy",
                                    "{'key_props':{'crv':'P-384'},'id':'x','attributes':{}}")
                            .text("/key_props/exportable"))
                    .isEqualTo("false");
            client.send("POST /certificates/www/create", "{}").id();

            X509Certificate second = current();
            assertThat(second.getSubjectX500Principal()).isEqualTo(first.getSubjectX500Principal());
            assertThat(client.send("GET /keys/www").text("/key/crv")).isEqualTo("P-384");

            create("'key_props':{'reuse_key':true}").id();
            assertThat(current()).isNotEqualTo(second);
            assertThat(current().getPublicKey()).isEqualTo(second.getPublicKey());
            assertThat(client.list("/certificates/www/versions")).hasSize(2);
            create("'key_props':{'exportable':true}").isError(409, "exportable");
        }
    }

    @Test
    void keepsTheCurrentCertificateUntilTheNextIsMerged() throws Exception {
        create(NAMED + UNKNOWN).id();
        assertThat(client.send("GET /certificates/www").text("/cer")).isEmpty();
        client.send("GET /secrets/www").isError(404, "NotFound");
        X509Certificate first = issued(client.send("GET " + PENDING));
        assertThat(merge(first).response().status()).isEqualTo(201);
        merge(first).isError(404, "no pending request");
        assertThat(fixture.keys().list("").keys()).as("the key and its issuer").hasSize(2);

        X509Certificate second = issued(create(""));
        assertThat(issued(create("")).getPublicKey())
                .isEqualTo(second.getPublicKey())
                .isNotEqualTo(first.getPublicKey());
        merge(first).isError(400, "belongs to the key");
        assertThat(current()).isEqualTo(first);
        merge(second).id();
        assertThat(current()).isEqualTo(second);

        create("'key_props':{'reuse_key':true}").id();
        X509Certificate third = issued(client.send("GET " + PENDING));
        merge(third).id();
        assertThat(current()).isEqualTo(third);
        assertThat(client.send("GET " + PENDING).text("/status")).isEqualTo("completed");
        assertThat(stored().versions()).hasSize(2);
    }

    private Reply createDisabled(String issuer) {
        return client.send(
                "POST /certificates/www/create", "{'attributes':{'enabled':false},'policy':{" + NAMED + issuer + "}}");
    }

    /** Ends the request before it sends this to the token, without a chance to clean up. */
    private void dieBefore(String request, Runnable work) {
        class Death extends Error {}
        assertThatExceptionOfType(Death.class)
                .isThrownBy(() -> fixture.beforeEachRequest(
                        type -> {
                            if (type.equals(request)) {
                                throw new Death();
                            }
                        },
                        work));
    }

    private String latestKey() {
        return "/keys/www/"
                + client.list("/keys/www/versions").stream()
                        .max(String::compareTo)
                        .orElseThrow();
    }

    private Reply sign() {
        return client.use(latestKey(), "sign", "ES256", new byte[32]);
    }

    private void assertUnusable() {
        sign().isError(403, "Forbidden");
        assertThat(stored().versions().getLast().state()).isIn(KeyState.PRE_ACTIVE, KeyState.DISABLED);
        assertThat(client.send("GET " + latestKey().replace("/keys/", "/certificates/"))
                        .text("/attributes/enabled"))
                .isEqualTo("false");
    }

    private void enable() {
        client.send("PATCH /certificates/www", "{'attributes':{'enabled':true}}")
                .id();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Sign", "ReplaceCertificates"})
    void neverLetsTheKeyOfADisabledCertificateSignAnythingElse(String step) throws Exception {
        for (int version = 1; version <= 2; version++) {
            dieBefore(step, () -> createDisabled(SELF));
            assertThat(stored().versions()).hasSize(version);
            assertUnusable();
            assertThatExceptionOfType(Refusal.class)
                    .isThrownBy(() -> new CertificateSigner(
                                    fixture.keys(),
                                    stored().selecting(stored().versions().getLast()),
                                    "")
                            .request())
                    .withMessageContaining("Only an active key can sign");

            createDisabled(SELF).id();
            assertThat(stored().current().number()).isEqualTo(version);
            current().verify(current().getPublicKey());
            assertUnusable();

            enable();
            sign().bytes("/value");
        }
        create(NAMED + SELF).id();
        assertThat(stored().current().number()).isEqualTo(3);
        sign().bytes("/value");
    }

    @Test
    void givesTheRequestOfADisabledCertificateAsOftenAsItIsAskedFor() throws Exception {
        for (int version = 1; version <= 2; version++) {
            PublicKey key = issued(createDisabled(UNKNOWN)).getPublicKey();
            assertThat(issued(createDisabled(UNKNOWN)).getPublicKey()).isEqualTo(key);
            client.send("PATCH " + latestKey(), "{'attributes':{'enabled':false}}")
                    .id();
            assertUnusable();

            merge(issued(client.send("GET " + PENDING))).id();

            assertThat(stored().current().number()).isEqualTo(version);
            assertUnusable();
            enable();
            sign().bytes("/value");
        }
    }

    @Test
    void rotatesTheKeyOfADisabledCertificateThatWaitsToAUsableVersion() {
        createDisabled(UNKNOWN).id();

        client.send("POST /keys/www/rotate").id();

        assertThat(stored().versions()).map(Key.Version::state).containsExactly(KeyState.PRE_ACTIVE, KeyState.ACTIVE);
        byte[] signature = sign().bytes("/value");
        assertThat(client.send(
                                "POST " + latestKey() + "/verify",
                                "{'alg':'ES256','digest':'%s','value':'%s'}",
                                new byte[32],
                                signature)
                        .text("/value"))
                .isEqualTo("true");
    }

    @Test
    void enablesACertificateThatStillWaitsForItsMerge() throws Exception {
        createDisabled(UNKNOWN).id();
        enable();
        sign().bytes("/value");

        client.send("PATCH /certificates/www", "{'attributes':{'enabled':false}}")
                .id();
        assertUnusable();
        merge(issued(client.send("POST /certificates/www/create", "{'attributes':{'enabled':true}}")))
                .id();
        sign().bytes("/value");
    }

    @Test
    void mergesBase64TextAndPkcs7() throws Exception {
        String merge = "POST " + PENDING + "/merge";
        X509Certificate first = issued(create(NAMED + UNKNOWN));
        client.send(merge, "{'x5c':['%s']}", new byte[3]).isError(400, "DER, PEM or PKCS#7");
        client.send(merge, "{'x5c':['%s']}", Base64.getEncoder().encode(first.getEncoded()))
                .id();
        assertThat(current()).isEqualTo(first);

        X509Certificate second = issued(create(""));
        TestAuthority.openssl(folder, "crl2pkcs7 -nocrl -certfile ca.pem -certfile www.pem -outform DER -out www.p7b");
        client.send(merge, "{'x5c':['%s']}", Files.readAllBytes(folder.resolve("www.p7b")))
                .id();
        assertThat(current()).isEqualTo(second);
    }

    @Test
    void withdrawsItsOwnRequestsButNoVersionThatSomeoneElseHasStaged() throws Exception {
        create(NAMED + SELF).id();
        for (String policy : List.of(UNKNOWN, UNKNOWN + ",'key_props':{'reuse_key':true}")) {
            X509Certificate unwanted = issued(create(policy));
            client.send("DELETE " + PENDING).id();
            merge(unwanted).isError(404, "NotFound");
            assertThat(stored().versions()).hasSize(1);
        }

        fixture.keys().rotation().rotate(stored(), Overlap.of(Duration.ZERO), Staging.ALWAYS);
        create(SELF).isError(409, "staged");
        client.send("DELETE " + PENDING).id();
        assertThat(stored().inStage(Key.Stage.STAGED)).isPresent();
    }

    @Test
    void liftsNoRestrictionOfAKeyThatARenewalKeeps() {
        create(NAMED + SELF).id();
        client.send("PATCH /keys/www", "{'key_ops':['verify']}");

        create("'key_props':{'reuse_key':true}").isError(403, "cannot sign");

        assertThat(stored().current().constraints().permitted()).containsExactly(Operation.VERIFY);
        assertThat(client.send("GET " + PENDING).text("/status")).isEqualTo("completed");
    }

    @Test
    void mergesNothingIfTheRestOfTheRequestIsRefused() throws Exception {
        byte[] issued = issued(create(NAMED + UNKNOWN)).getEncoded();
        String merge = "POST " + PENDING + "/merge";

        client.as("merger", "slot=0 label=www allow=create,destroy,sign")
                .send(merge, "{'x5c':['%s'],'attributes':{'enabled':false}}", issued)
                .isError(403, "lifecycle");
        client.send(merge, "{'x5c':['%s'],'tags':{'a':'" + "b".repeat(KeyTags.MAX_BYTES) + "'}}", issued)
                .isError(400, "tags");

        assertThat(stored().current().certificates()).isEmpty();
    }

    @Test
    void createsNoKeyForAnApplicationThatCannotStoreItsCertificate() {
        client.as("typed", "slot=0 label=www key-type=ec allow=create,destroy,sign")
                .send("POST /certificates/www/create", "{'policy':{" + NAMED + SELF + "}}")
                .isError(403, "create");

        assertThat(fixture.keys().list("").keys()).isEmpty();
    }

    @Test
    void stagesNoVersionOfAKeyThatCannotSign() throws Exception {
        client.create("www", "'kty':'RSA','key_ops':['encrypt','decrypt']");
        byte[] publicKey =
                fixture.keys().object(stored().selected()).publicKey().toByteArray();
        new KeyCertificates(fixture.keys()).replaceChain(stored(), CertificateText.chain(unsigned(publicKey)));

        create(SELF).isError(400, "may sign");

        assertThat(stored().versions()).hasSize(1);
    }

    @Test
    void letsOnlyThoseWhoMaySignChooseWhatARequestSays() {
        create(NAMED + UNKNOWN).id();

        client.as("janitor", "slot=0 label=www allow=lifecycle,destroy")
                .send("PATCH /certificates/www/policy", "{'x509_props':{'subject':'CN=bank'}}")
                .isError(403, "sign");
    }

    @Test
    void refusesIssuersWhoseKeysTakeTooLongToVerify() throws Exception {
        create(NAMED + UNKNOWN).id();
        Map.of(
                        dsa(odd(4_096), odd(256).nextProbablePrime()),
                        "belongs",
                        dsa(odd(4_097), odd(256).nextProbablePrime()),
                        "must consist",
                        dsa(odd(4_096), odd(257).nextProbablePrime()),
                        "must consist",
                        dsa(odd(4_096), BigInteger.TWO.pow(255)),
                        "must consist",
                        dsa(BigInteger.ZERO, odd(256).nextProbablePrime()),
                        "must consist",
                        rsa(256),
                        "belongs",
                        rsa(257),
                        "must consist")
                .forEach((publicKey, word) -> client.send(
                                "POST " + PENDING + "/merge", "{'x5c':['%s']}", unsigned(publicKey.getEncoded()))
                        .isError(400, word));
    }

    private static PublicKey dsa(BigInteger modulus, BigInteger order) throws Exception {
        return KeyFactory.getInstance("DSA")
                .generatePublic(new DSAPublicKeySpec(BigInteger.TEN, modulus, order, BigInteger.TWO));
    }

    private static PublicKey rsa(int exponentBits) throws Exception {
        return KeyFactory.getInstance("RSA").generatePublic(new RSAPublicKeySpec(odd(3_072), odd(exponentBits)));
    }

    private static BigInteger odd(int bits) {
        return BigInteger.ONE.setBit(bits - 1);
    }

    private static byte[] unsigned(byte[] publicKey) {
        X500Principal name = new X500Principal("CN=www");
        CertificateWriter writer = new CertificateWriter(
                BigInteger.ONE,
                CertificateWriter.ECDSA_WITH_SHA256,
                name,
                Instant.EPOCH,
                Instant.EPOCH.plus(Duration.ofDays(365)));
        return CertificateWriter.signed(
                writer.toBeSigned(name, publicKey, List.of(Extensions.END_ENTITY)), writer.algorithm(), new byte[8]);
    }

    @Test
    void createsADisabledCertificate() throws Exception {
        String disabled = "{'policy':{" + NAMED + "%s},'attributes':{'enabled':false}}";
        client.send("POST /certificates/www/create", disabled, SELF.replace('\'', '"'))
                .id();
        client.send("GET /keys/www").isError(403, "KeyDisabled");

        X509Certificate next =
                issued(client.send("POST /certificates/www/create", disabled, UNKNOWN.replace('\'', '"')));
        // The one change completes the rotation. The version is not enabled meanwhile.
        assertThat(fixture.requestsOf(
                        () -> assertThat(assertDoesNotThrow(() -> merge(next)).text("/attributes/enabled"))
                                .isEqualTo("false")))
                .containsOnlyOnce("ReplaceCertificates")
                .doesNotContain("Change");
        assertThat(current()).isEqualTo(next);
    }

    @Test
    void createsNothingForABadPolicyOrWithoutARight() {
        Map.of(
                        "'x509_props':{}",
                        "subject",
                        "'x509_props':{'subject':'CN=a','ekus':['1.x']}",
                        "object identifier",
                        "'x509_props':{'subject':'CN=a','key_usage':['x']}",
                        "key usage",
                        "'x509_props':{'subject':'CN=a','validity_months':1201}",
                        "months",
                        "'x509_props':{'subject':'CN=a'},'key_props':{'kty':'oct'}",
                        "RSA or EC",
                        NAMED + "'lifetime_actions':['" + "x".repeat(AzureNote.MAX_BYTES) + "']",
                        "longer")
                .forEach((policy, word) -> create(SELF + "," + policy).isError(400, word));
        create(SELF + ",'x509_props':{'subject':'CN=a','ekus':[null]}").isError(400, "BadParameter");
        create(SELF + ",'x509_props':{'sans':{'emails':[null]}}").isError(400, "BadParameter");
        create(NAMED + "'issuer':{'name':'DigiCert'}").isError(400, "Unknown");
        client.create("plain", "'kty':'EC'");
        client.send("POST /certificates/plain/create", "{'policy':{" + NAMED + SELF + "}}")
                .isError(409, "without a certificate");

        for (String rights : List.of("create,destroy", "create,sign", "sign,destroy")) {
            client = client.as(rights.replace(',', '-'), "slot=0 label=www allow=" + rights);
            create(NAMED + SELF).isError(403, "AccessDenied");
        }
        assertThat(fixture.keys().list("").keys()).hasSize(1);
        client = client.as("web", "slot=0 label=www allow=create,sign,destroy");
        create(NAMED + SELF).id();
    }
}

package io.craton.hsm.ops.route.key;

import static io.craton.hsm.ops.route.KeyFixture.done;
import static io.craton.hsm.ops.route.KeyFixture.refusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.audit.Checkpoint;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.tls.CertificatesPem;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.core.x509.CertificateWriter;
import io.craton.hsm.core.x509.Extensions;
import io.craton.hsm.formats.statement.StatementFormat;
import io.craton.hsm.formats.statement.StatementVerifier;
import io.craton.hsm.formats.statement.TransferFile;
import io.craton.hsm.keys.attest.KeyClaims;
import io.craton.hsm.ops.backup.TokenBackupKey;
import io.craton.hsm.ops.backup.TokenBackups;
import io.craton.hsm.ops.http.JsonCaller.Reply;
import io.craton.hsm.ops.route.AttestationFixture;
import io.craton.hsm.ops.route.KeyFixture;
import java.io.OutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@SuppressWarnings("NullAway.Init")
@Tag("full")
class AttestationTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final X500Principal ROOT = new X500Principal("CN=root");
    private static final X500Principal SIGNER = new X500Principal("CN=signer");

    private static AttestationFixture attestation;

    private final KeyFixture keys = new KeyFixture();
    private KeyPair rootKey;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        attestation = new AttestationFixture(directory);
    }

    @AfterAll
    static void stop() {
        attestation.close();
    }

    @BeforeEach
    void connect() throws Exception {
        attestation.reset();
        keys.attestWith(attestation.service);
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        rootKey = generator.generateKeyPair();
    }

    @AfterEach
    void close() {
        keys.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ec", "ed25519", "aes"})
    void attestsAGeneratedKey(String type) throws Exception {
        selfSign();
        String key = keys.generate(type, "signing");

        StatementVerifier.Verified verified = verified(attest(key));

        JsonNode claims = JSON.readTree(verified.claims());
        assertThat(claims.path("type").asText()).isEqualTo("key-attestation");
        assertThat(claims.path("nonce").asText()).isEqualTo("12345678");
        assertThat(claims.at("/cluster/softwareVersion").asText()).isEqualTo("1.2.3");
        assertThat(claims.at("/token/label").asText()).isEqualTo("demo");
        assertThat(Checkpoint.parse(claims.path("auditCheckpoint").asText())).isPresent();
        assertThat(claims.path("key").toString())
                .contains(
                        "\"origin\":\"generated\"",
                        "\"neverExtractable\":true",
                        "\"state\":\"active\"",
                        "\"transportKey\":false");
        if (!type.equals("aes")) {
            assertThat(PemText.of("PUBLIC KEY", verified.publicKey().toByteArray()))
                    .isEqualTo(keys.show(key).path("publicKey").asText());
        }
    }

    @Test
    void attestsAStatefulKeyWithItsOneTimeKeys() throws Exception {
        selfSign();
        String key = done(keys.call(
                        AdminOperation.KEY_GENERATE,
                        "",
                        Map.of("type", "hss", "label", "firmware", "parameters", "H5/W8")))
                .path("key")
                .asText();

        StatementVerifier.Verified verified = verified(keys.call(AdminOperation.KEY_USAGE_STATEMENT, key, Map.of()));

        assertThat(JSON.readTree(verified.claims()).at("/key/oneTimeKeys/max").asText())
                .isEqualTo("32");
        assertThat(refusal(keys.call(AdminOperation.TRANSFER_EXPORT, key, Map.of("to", "any"))))
                .contains("stateful");
    }

    @Test
    void claimsNoHistoryForImportedAndDerivedKeys() throws Exception {
        selfSign();
        done(keys.call(
                AdminOperation.KEY_IMPORT,
                "",
                Map.of(
                        "label",
                        "imported",
                        "pem",
                        PemText.of("PRIVATE KEY", rootKey.getPrivate().getEncoded()))));
        ObjectHandle base = handle(done(keys.call(
                        AdminOperation.KEY_GENERATE, "", Map.of("type", "aes", "label", "base", "usage", "derive")))
                .path("key")
                .asText());
        OperationSpec use = new OperationSpec(
                Mechanism.CONCATENATE_BASE_AND_DATA, new MechanismParameters.Data(Octets.ofHex("01")), base);
        keys.as(
                "app",
                1,
                session -> new HsmRequest.DeriveKey(
                        session, use, Template.of(named("derived").build())));

        assertThat(claims(keys.labelled("imported")).path("key").toString())
                .contains("\"origin\":\"imported\"", "\"neverExtractable\":false");
        assertThat(claims(keys.labelled("derived")).path("key").toString())
                .contains(
                        "\"origin\":\"imported-or-derived\"",
                        "\"neverExtractable\":false",
                        "\"alwaysSensitive\":false");
    }

    @Test
    void claimsNoRestrictionsForACopyOrItsOriginal() throws Exception {
        selfSign();
        String original = keys.generate("ec", "original");
        assertThat(claims(original).path("key").toString()).contains("\"hasCopies\":false", "\"usages\":[\"sign\"");

        keys.as(
                "app",
                1,
                session -> new HsmRequest.CopyObject(
                        session, handle(original), Template.of(named("copy").build())));

        JsonNode ofOriginal = claims(original).path("key");
        JsonNode ofCopy = claims(keys.labelled("copy")).path("key");
        assertThat(ofOriginal.toString())
                .contains("\"isCopy\":false", "\"hasCopies\":true", "\"neverExtractable\":true");
        assertThat(ofCopy.toString()).contains("\"isCopy\":true").doesNotContain("limits");
        assertThat(List.of(ofOriginal, ofCopy)).noneMatch(key -> key.has("usages") || key.has("copyable"));
    }

    @Test
    void claimsNoUsagesForAKeyThatCouldHaveBeenUnwrappedWithOthers() throws Exception {
        selfSign();
        String key = TransferTest.extractable(keys, "ec");
        Template closed = Template.of(
                Attributes.builder().put(AttributeType.EXTRACTABLE, false).build());
        assertThat(keys.ask(session -> new HsmRequest.SetAttributes(session, handle(key), closed))
                        .isDone())
                .isTrue();

        assertThat(claims(key).path("key").toString())
                .contains("\"extractable\":false")
                .doesNotContain("usages", "allowedMechanisms");
    }

    @Test
    void knowsOfCopiesInSessionsAndInDerivedKeys() throws Exception {
        selfSign();
        String copied = keys.generate("aes", "copied");
        String base = done(keys.call(
                        AdminOperation.KEY_GENERATE, "", Map.of("type", "aes", "label", "base", "usage", "derive")))
                .path("key")
                .asText();
        Template inSession =
                Template.of(Attributes.builder().put(AttributeType.TOKEN, false).build());
        OperationSpec use = new OperationSpec(
                Mechanism.XOR_BASE_AND_DATA, new MechanismParameters.Data(Octets.wrap(new byte[32])), handle(base));

        keys.as("app", 1, session -> new HsmRequest.CopyObject(session, handle(copied), inSession));
        keys.as("app", 1, session -> new HsmRequest.DeriveKey(session, use, inSession));

        assertThat(claims(copied).at("/key/hasCopies").booleanValue()).isTrue();
        assertThat(claims(base).at("/key/hasCopies").booleanValue()).isTrue();
    }

    @Test
    void doesNotCallAKeyInATokenBackupNeverExtractable() throws Exception {
        selfSign();
        String older = keys.generate("ec", "older");
        TokenBackups backups = keys.node().serving().tokenBackups();
        try (TokenBackupKey key = TokenBackupKey.withShares(backups.crypto(), 2, 2)) {
            backups.write(
                    Refusal.valueOf(backups.open(backups.tokens().pin(new SlotId(0)))),
                    key,
                    OutputStream.nullOutputStream(),
                    _ -> {});
        }
        String newer = keys.generate("ec", "newer");

        assertThat(claims(older).path("key").toString())
                .contains("\"inTokenBackup\":true", "\"neverExtractable\":false", "\"alwaysSensitive\":false");
        assertThat(claims(newer).path("key").toString())
                .contains("\"inTokenBackup\":false", "\"neverExtractable\":true");
    }

    @Test
    void doesNotCallAKeyFromAPasswordGenerated() {
        Attributes key = Attributes.builder()
                .put(AttributeType.LOCAL, true)
                .put(AttributeType.KEY_GEN_MECHANISM, AttributeValue.of(Mechanism.PKCS5_PBKD2))
                .build();

        assertThat(KeyClaims.origin(key)).isEqualTo("derived");
    }

    @Test
    void refusesPublicKeysAndBadNonces() throws Exception {
        selfSign();
        String key = keys.generate("ec", "signing");

        assertThat(refusal(attest(keys.show(key).at("/objects/1/object").asText())))
                .contains("private or secret key");
        assertThat(refusal(keys.call(AdminOperation.KEY_ATTEST, key, Map.of("nonce", "x".repeat(257)))))
                .contains("nonce");
        done(keys.call(AdminOperation.KEY_ATTEST, key, Map.of("nonce", "x".repeat(256))));
    }

    @Test
    void statesTheLimitsAndCountersOfAKey() throws Exception {
        selfSign();
        Attributes limited = named("limited")
                .put(AttributeType.VALUE_LEN, 32)
                .put(AttributeType.VENDOR_USAGE_LIMITS, ascii("sign=10"))
                .build();
        keys.as(
                "app",
                1,
                session -> new HsmRequest.GenerateKey(session, Mechanism.GENERIC_SECRET_KEY_GEN, Template.of(limited)));
        String key = keys.labelled("limited");
        keys.sign("app", key, Mechanism.SHA256_HMAC, 3);

        JsonNode usage = JSON.readTree(verified(keys.call(AdminOperation.KEY_USAGE_STATEMENT, key, Map.of()))
                .claims());

        assertThat(usage.path("type").asText()).isEqualTo("key-usage");
        assertThat(usage.at("/key/limits/0").toString())
                .isEqualTo(
                        "{\"operation\":\"sign\",\"period\":\"total\",\"max\":10,\"used\":3,\"reserved\":0,\"blocked\":false}");
        assertThat(claims(key).at("/key/limits/0").toString())
                .isEqualTo("{\"operation\":\"sign\",\"period\":\"total\",\"max\":10}");
    }

    @Test
    void signsNothingWithoutAKeyOrAValidCertificate() throws Exception {
        String key = keys.generate("ec", "signing");
        assertThat(refusal(attest(key))).contains("no attestation key");

        selfSign();
        attestation.clockOffset.set(Duration.ofDays(4_000));
        assertThat(refusal(attest(key))).contains("expired");
    }

    @Test
    void keepsSigningWithTheOldKeyUntilItsSuccessorIsCertified() throws Exception {
        selfSign();
        String key = keys.generate("ec", "signing");
        Octets next = pendingKey();
        assertThat(pendingKey()).isEqualTo(next);
        assertThat(verified(attest(key)).signer().getSubjectX500Principal()).isEqualTo(SIGNER);
        List<X509Certificate> old = trusted();

        X509Certificate root = root(Extensions.ROOT_AUTHORITY);
        attestation.service.certify(
                List.of(issued(new X500Principal("CN=next"), next, StatementFormat.issuerExtensions(next)), root));

        List<X509Certificate> statement =
                CertificatesPem.read(done(attest(key)).path("statement").asText());
        assertThat(StatementVerifier.verify(statement, List.of(root), Instant.now())
                        .signer()
                        .getSubjectX500Principal()
                        .getName())
                .isEqualTo("CN=next");
        assertThatThrownBy(() -> StatementVerifier.verify(statement, old, Instant.now()))
                .hasMessageContaining("trusted CA");
        assertThatThrownBy(() -> StatementVerifier.verify(
                        statement, List.of(root), Instant.now().plus(Duration.ofDays(2))))
                .hasMessageContaining("valid only");
        assertThat(attestation.service.keys().pending()).isEmpty();
    }

    @Test
    void refusesChainsUnderWhichAStatementWouldBeInvalid() throws Exception {
        Octets key = pendingKey();
        Octets other = Octets.wrap(rootKey.getPublic().getEncoded());
        X509Certificate root = root(Extensions.ROOT_AUTHORITY);
        X509Certificate good = issued(SIGNER, key, StatementFormat.issuerExtensions(key));
        Octets purpose = Extensions.purposes(false, StatementFormat.PURPOSE);

        assertRefused("not for the key", issued(SIGNER, other, StatementFormat.issuerExtensions(other)), root);
        assertRefused("including the root", good);
        assertRefused("path length", good, root(Extensions.AUTHORITY));
        assertRefused("may not issue", issued(SIGNER, key, List.of(Extensions.END_ENTITY, purpose)), root);
        assertRefused(
                "may not issue",
                issued(SIGNER, key, List.of(Extensions.AUTHORITY, Extensions.SIGNS_DATA, purpose)),
                root);
        assertRefused("extended key usage", issued(SIGNER, key, List.of(Extensions.AUTHORITY)), root);
        assertThat(attestation.service.keys().active()).isEmpty();
    }

    /** As a CA that copies the extensions of a request would issue it. */
    @Test
    void rejectsAStatementThatTheCaItselfHasSigned() throws Exception {
        X509Certificate root = root(Extensions.ROOT_AUTHORITY);
        X509Certificate forged =
                signed(StatementFormat.toBeSigned(root, BigInteger.TWO, Instant.now(), pendingKey(), "{}"));

        assertThatThrownBy(() -> StatementVerifier.verify(List.of(forged), List.of(root), Instant.now()))
                .hasMessageContaining("extended key usage");
    }

    @Test
    void signsTheDigestOfADocumentUnderItsType() throws Exception {
        selfSign();

        String statement = attestation.service.signDocument("ceremony-transcript", new byte[] {1});

        assertThat(StatementVerifier.verify(CertificatesPem.read(statement), trusted(), Instant.now())
                        .claims())
                .contains("\"type\":\"ceremony-transcript\"", Sha256.hex(new byte[] {1}));
    }

    @Test
    void namesTheVerifiedSourceOfATransfer() throws Exception {
        String authority = CertificatesPem.write(List.of(root(Extensions.ROOT_AUTHORITY)));
        KeyFixture target = keys.second();
        TransferTest.connect(keys, target);
        String key = TransferTest.extractable(keys, "aes");
        assertThat(refusal(receive(target, TransferTest.export(keys, key), authority)))
                .contains("no statement");
        selfSign();
        String file = TransferTest.export(keys, key);
        String ours = CertificatesPem.write(trusted());
        String swapped = TransferFile.parse(TransferTest.export(keys, key)).pem() + TransferFile.statementOf(file);

        assertThat(refusal(receive(target, file, authority))).contains("trusted CA");
        assertThat(refusal(receive(target, swapped, ours))).contains("not about this transfer");
        assertThat(done(receive(target, file, ours)).path("words").asText())
                .contains("token \"demo\" of \"CN=signer\"");
    }

    @Test
    void replacesAKeyThatACaHasCertifiedOnlyByForce() throws Exception {
        Octets key = pendingKey();
        attestation.service.certify(
                List.of(issued(SIGNER, key, StatementFormat.issuerExtensions(key)), root(Extensions.ROOT_AUTHORITY)));
        AdminOperation certify = AdminOperation.ATTESTATION_KEY_CERTIFY;

        assertThat(refusal(keys.asSecurityOfficer(certify, Map.of("selfSigned", true))))
                .contains("valid certificate from a CA");
        assertThat(trusted()).hasSize(2);

        done(keys.asSecurityOfficer(certify, Map.of("selfSigned", true, "force", true)));
        assertThat(trusted()).hasSize(1);
    }

    private static Reply receive(KeyFixture target, String file, String authority) {
        return target.call(AdminOperation.TRANSFER_IMPORT, "", Map.of("transfer", file, "authority", authority));
    }

    private static void assertRefused(String reason, X509Certificate... chain) {
        assertThatThrownBy(() -> attestation.service.certify(List.of(chain)))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining(reason);
    }

    private static void selfSign() throws Exception {
        attestation.service.selfSign(SIGNER);
    }

    private static Octets pendingKey() throws Exception {
        attestation.service.request(SIGNER);
        return attestation.service.keys().pending().orElseThrow().publicKey();
    }

    private static List<X509Certificate> trusted() throws Exception {
        return CertificatesPem.read(attestation.service.keys().chain());
    }

    private Reply attest(String key) {
        return keys.call(AdminOperation.KEY_ATTEST, key, Map.of("nonce", "12345678"));
    }

    private JsonNode claims(String key) throws Exception {
        return JSON.readTree(verified(attest(key)).claims());
    }

    private static StatementVerifier.Verified verified(Reply reply) throws Exception {
        return StatementVerifier.verify(
                CertificatesPem.read(done(reply).path("statement").asText()), trusted(), Instant.now());
    }

    private X509Certificate root(Octets constraints) throws GeneralSecurityException {
        return issued(ROOT, Octets.wrap(rootKey.getPublic().getEncoded()), List.of(constraints));
    }

    private X509Certificate issued(X500Principal subject, Octets key, List<Octets> extensions)
            throws GeneralSecurityException {
        Instant now = Instant.now();
        return signed(new CertificateWriter(
                        BigInteger.ONE,
                        CertificateWriter.ECDSA_WITH_SHA256,
                        ROOT,
                        now.minusSeconds(60),
                        now.plus(Duration.ofDays(1)))
                .toBeSigned(subject, key.toByteArray(), extensions));
    }

    private X509Certificate signed(byte[] toBeSigned) throws GeneralSecurityException {
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(rootKey.getPrivate());
        signature.update(toBeSigned);
        byte[] certificate =
                CertificateWriter.signed(toBeSigned, CertificateWriter.ECDSA_WITH_SHA256, signature.sign());
        return CertificatesPem.read(PemText.of("CERTIFICATE", certificate)).getFirst();
    }

    private static Attributes.Builder named(String label) {
        return Attributes.builder().put(AttributeType.TOKEN, true).put(AttributeType.LABEL, ascii(label));
    }

    private static Octets ascii(String text) {
        return Octets.wrap(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static ObjectHandle handle(String key) {
        return new ObjectHandle(Long.parseLong(key));
    }
}

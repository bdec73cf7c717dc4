package io.craton.hsm.ops.route.key;

import static io.craton.hsm.ops.route.KeyFixture.done;
import static io.craton.hsm.ops.route.KeyFixture.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyEdits;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.lifecycle.Constraints;
import io.craton.hsm.core.lifecycle.KeyConstraints;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.formats.statement.TransferFile;
import io.craton.hsm.keys.token.ObjectCreator;
import io.craton.hsm.keys.transfer.TransferredObjects;
import io.craton.hsm.ops.http.JsonCaller.Reply;
import io.craton.hsm.ops.route.AttestationFixture;
import io.craton.hsm.ops.route.KeyFixture;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two tokens of an in-memory node. The tests share them, because a transport key takes long to generate. */
@SuppressWarnings("NullAway.Init")
public class TransferTest {
    private static KeyFixture source;
    private static KeyFixture target;
    private static JsonNode transportKey;
    private static AttestationFixture attestation;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        attestation = new AttestationFixture(directory);
        source = new KeyFixture();
        source.attestWith(attestation.service);
        target = source.second();
        transportKey = connect(source, target);
    }

    @AfterAll
    static void stop() {
        source.close();

        attestation.close();
    }

    @Test
    void copiesAKeyPairWithItsCertificate() {
        String key = extractable(source, "ec");
        done(source.call(AdminOperation.KEY_SELF_SIGN, key, Map.of("subject", "CN=moved")));
        String file = export(source, key);

        JsonNode copy = target.show(done(receive(file)).path("key").asText());

        JsonNode original = source.show(key);
        for (String field :
                List.of("/publicKey", "/certificates/0/pem", "/key/label", "/key/id", "/key/usages", "/key/kind")) {
            assertThat(copy.at(field)).isEqualTo(original.at(field));
        }
        assertThat(attribute(copy, "local")).isEqualTo("false");
        done(target.call(AdminOperation.KEY_CSR, copy.at("/key/key").asText(), Map.of("subject", "CN=moved")));
        assertThat(done(receive(file)).path("words").asText()).contains("already has");
        assertThat(target.show(copy.at("/key/key").asText()).path("objects")).hasSize(3);
    }

    @Test
    void copiesASecretKeyAndCanKeepItInTheTarget() {
        String key = extractable(source, "aes");

        JsonNode copy = target.show(done(target.call(
                        AdminOperation.TRANSFER_IMPORT,
                        "",
                        Map.of("transfer", export(source, key), "extractable", false)))
                .path("key")
                .asText());

        assertThat(attribute(copy, "check-value")).isEqualTo(attribute(source.show(key), "check-value"));
        assertThat(attribute(copy, "extractable")).isEqualTo("false");
    }

    @Test
    void refusesAFileWhoseAttributesWereChanged() throws Der.MalformedException {
        TransferFile file = TransferFile.parse(export(source, extractable(source, "aes")));
        TransferFile.Manifest sent = file.readManifest();
        Attributes more = sent.key().toBuilder().put(AttributeType.DERIVE, true).build();
        Octets changed =
                new TransferFile.Manifest(sent.transportKey(), more, sent.related(), sent.constraints()).encode();

        assertThat(refusal(receive(new TransferFile(changed, file.wrappedKey()).pem())))
                .contains("has been changed");
        assertThat(refusal(source.call(AdminOperation.TRANSFER_IMPORT, "", Map.of("transfer", file.pem()))))
                .contains("does not have");
        assertThat(refusal(receive("nothing"))).contains("not a valid transfer file");
    }

    @Test
    void refusesKeysThatMustNotLeave() {
        assertThat(refusal(send(source.generate("ec", "confined"), "target"))).contains("not extractable");

        String limited = extractable(source, "aes");
        change(limited, AttributeType.VENDOR_USAGE_LIMITS, "encrypt=5");
        assertThat(refusal(send(limited, "target"))).contains("usage limit");

        String expired = extractable(source, "aes");
        change(expired, AttributeType.END_DATE, "20000101");
        assertThat(refusal(send(expired, "target"))).contains("does not let this key leave");
    }

    @Test
    void keepsTheConstraintsOfBothKeysOfAPair() {
        String key = extractable(source, "ec");
        List<KeyEdit> edits = List.of(
                new KeyEdit.Expires(KeyEdit.MAX_MILLIS),
                new KeyEdit.ProcessStart(KeyEdit.MAX_MILLIS - 1),
                new KeyEdit.DeletionProtection(true));
        Refusal.valueOf(source.once(session -> new KeyRequest.Change(
                KeyScope.of(session), new ObjectHandle(Long.parseLong(key)), new KeyChange.Edit(edits, false))));

        ObjectHandle copy =
                new ObjectHandle(done(receive(export(source, key))).path("key").asLong());

        Key arrived = Refusal.valueOf(
                target.once(session -> new KeyRequest.Find(KeyScope.of(session), new KeySelector.WithHandle(copy))));
        assertThat(arrived.current().handles())
                .hasSize(2)
                .map(part -> Refusal.valueOf(
                                target.once(session -> new KeyRequest.ReadState(KeyScope.of(session), part)))
                        .record()
                        .constraints())
                .containsOnly(new Constraints(
                        KeyEdits.applied(edits, KeyConstraints.NONE),
                        KeyEdits.applied(edits, VersionConstraints.NONE, 0)));
    }

    @Test
    void keepsTheEndOfAKey() {
        String key = extractable(source, "aes");
        change(key, AttributeType.END_DATE, "29991231");

        assertThat(target.show(done(receive(export(source, key))).path("key").asText())
                        .at("/key/validUntil")
                        .asText())
                .isEqualTo("2999-12-31");
        assertThat(TransferredObjects.of(
                                Attributes.NONE,
                                new KeyValidity(
                                        KeyState.ACTIVE,
                                        0,
                                        Instant.parse("2030-05-02T10:00:00Z").toEpochMilli()))
                        .bytes(AttributeType.END_DATE))
                .contains(ascii("20300501"));
    }

    @Test
    void sendsOnlyToKeysThatTheSecurityOfficerTrusts() {
        String publicKey = transportKey.path("publicKey").asText();
        done(source.call(
                AdminOperation.KEY_GENERATE,
                "",
                Map.of("type", "rsa", "bits", 2_048, "label", "mine", "usage", "wrap")));

        assertThat(refusal(send(extractable(source, "aes"), "mine"))).contains("trusts no transport key");
        assertThat(refusal(trust(source, publicKey, "00".repeat(32), KeyFixture.SO_PIN)))
                .contains("fingerprint");
        assertThat(refusal(trust(
                        source, publicKey, transportKey.path("fingerprint").asText(), "wrong-pin")))
                .contains("PIN_INCORRECT");
    }

    @Test
    void neverLetsTheTargetsUsersDecryptWithTheTransportKey() {
        ObjectHandle key = new ObjectHandle(transportKey.path("key").asLong());
        Attributes decrypt =
                Attributes.builder().put(AttributeType.DECRYPT, true).build();
        MechanismParameters.RsaAes parameters = (MechanismParameters.RsaAes) TransferFile.parameters(Octets.EMPTY);
        Attributes aes = Attributes.builder()
                .put(ObjectClass.SECRET_KEY)
                .put(KeyType.AES)
                .build();

        assertThat(target.once(session -> new HsmRequest.SetAttributes(session, key, Template.of(decrypt))))
                .isEqualTo(Outcome.refused(Fault.ACTION_PROHIBITED));
        assertThat(target.once(session -> new HsmRequest.CopyObject(session, key, Template.of(decrypt))))
                .isEqualTo(Outcome.refused(Fault.ACTION_PROHIBITED));
        assertThat(target.once(session -> new HsmRequest.UnwrapKey(
                        session,
                        new OperationSpec(Mechanism.RSA_PKCS_OAEP, parameters.oaep(), key),
                        new byte[384],
                        Template.of(aes))))
                .isEqualTo(Outcome.refused(KeyRule.MECHANISM_NOT_ALLOWED));
    }

    @Test
    void takesOnlyListedAttributesFromAFile() {
        Attributes forged = Attributes.builder()
                .put(AttributeType.LOCAL, true)
                .put(AttributeType.TRUSTED, true)
                .put(AttributeType.SENSITIVE, false)
                .build();

        assertThat(TransferredObjects.key(forged, true).asMap())
                .containsOnlyKeys(AttributeType.TOKEN, AttributeType.SENSITIVE, AttributeType.EXTRACTABLE);
        assertThat(TransferredObjects.key(forged, true).flag(AttributeType.SENSITIVE))
                .isTrue();
    }

    @Test
    void aTransportKeyCannotTakeTheLabelOfAVersion() {
        assertThat(refusal(target.call(AdminOperation.TRANSFER_PREPARE, "", Map.of("label", "root.v2"))))
                .contains("label of a version");
    }

    /** Returns the target's transport key, which the source trusts as "target". */
    public static JsonNode connect(KeyFixture from, KeyFixture to) {
        JsonNode key = done(to.call(AdminOperation.TRANSFER_PREPARE, "", Map.of("label", "transport")));
        assertThat(done(to.call(AdminOperation.TRANSFER_PREPARE, "", Map.of("label", "transport"))))
                .isEqualTo(key);
        done(trust(
                from,
                key.path("publicKey").asText(),
                key.path("fingerprint").asText().replaceAll("(.{8})", "$1 "),
                KeyFixture.SO_PIN));
        return key;
    }

    private static Reply trust(KeyFixture token, String publicKey, String fingerprint, String soPin) {
        return token.asSecurityOfficer(
                AdminOperation.TRANSFER_TRUST,
                Map.of("label", "target", "publicKey", publicKey, "fingerprint", fingerprint, "soPin", soPin));
    }

    public static String extractable(KeyFixture token, String type) {
        return done(token.call(
                        AdminOperation.KEY_GENERATE,
                        "",
                        Map.of(
                                "type",
                                type,
                                "label",
                                "moving-" + ObjectCreator.randomId().toHex(),
                                "extractable",
                                true)))
                .path("key")
                .asText();
    }

    public static String export(KeyFixture token, String key) {
        return done(token.call(AdminOperation.TRANSFER_EXPORT, key, Map.of("to", "target")))
                .path("transfer")
                .asText();
    }

    private static Reply send(String key, String to) {
        return source.call(AdminOperation.TRANSFER_EXPORT, key, Map.of("to", to));
    }

    private static Reply receive(String file) {
        return target.call(AdminOperation.TRANSFER_IMPORT, "", Map.of("transfer", file));
    }

    private static void change(String key, AttributeType type, String value) {
        Attributes changes = Attributes.builder().put(type, ascii(value)).build();
        assertThat(source.once(session -> new HsmRequest.SetAttributes(
                        session, new ObjectHandle(Long.parseLong(key)), Template.of(changes))))
                .isEqualTo(Outcome.OK);
    }

    private static Octets ascii(String text) {
        return Octets.wrap(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static String attribute(JsonNode details, String type) {
        return details.at("/objects/0/attributes")
                .valueStream()
                .filter(it -> it.path("type").asText().equals(type))
                .findFirst()
                .orElseThrow()
                .path("value")
                .asText();
    }
}

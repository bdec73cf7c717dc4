package io.craton.hsm.kms.vault.transit;

import static io.craton.hsm.kms.vault.transit.TransitKeysTest.assertDenied;
import static io.craton.hsm.kms.vault.transit.TransitKeysTest.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.vault.Reply;
import io.craton.hsm.kms.vault.VaultClient;
import io.craton.hsm.kms.vault.VaultClient.Answer;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.OAEPParameterSpec;
import javax.crypto.spec.PSource;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;

/** Imports, restores and exports through Transit. VaultMigrationIT does so with a real Vault. */
class TransitExchangeTest {
    private final KmsFixture fixture = new KmsFixture();
    private final VaultClient vault = VaultClient.of(fixture);

    @Test
    void restoresAllVersionsUnderTheirNumbers() throws GeneralSecurityException {
        assertThat(restore(backup(3, 5), "").status()).isEqualTo(204);

        JsonNode key = vault.get("transit/keys/k").data();
        assertThat(key.get("min_available_version").asInt()).isEqualTo(3);
        assertThat(key.get("exportable").asBoolean()).isFalse();
        assertThat(decrypt(5).text("plaintext")).isEqualTo("BQ==");
        assertRefused(decrypt(3), "too old");
        vault.post("transit/keys/k/config", "{'min_decryption_version':3}").data();
        assertThat(decrypt(3).text("plaintext")).isEqualTo("Aw==");
        assertThat(vault.post("transit/keys/k/rotate", "{}").text("latest_version"))
                .isEqualTo("6");
    }

    @Test
    void addsTheMissingVersionsWhenARestoreIsRepeated() throws GeneralSecurityException {
        for (int latest : List.of(2, 2, 4)) {
            assertThat(restore(backup(1, latest), "").status()).isEqualTo(204);
        }
        assertThat(decrypt(4).text("plaintext")).isEqualTo("BA==");

        ObjectNode other = backup(1, 5);
        other.withObject("/policy/keys/2").put("key", value(9));
        assertRefused(restore(other, ""), "other versions");
        assertThat(vault.get("transit/keys/k").text("latest_version")).isEqualTo("4");
    }

    @Test
    void restoresSixteenVersionsInOneCommit() throws GeneralSecurityException {
        vault.post("transit/keys/other", "{}").data();

        assertThat(commitsOf(() -> restore(backup(1, 16), "").isEmpty())).isEqualTo(1);
        assertThat(commitsOf(() -> restore(backup(1, 32), "").isEmpty())).isEqualTo(1);

        for (int version : List.of(2, 16, 17, 32)) {
            decrypt(version).data();
        }
    }

    @Test
    void givesALongHistoryItsSettingsWithTheLastVersion() throws GeneralSecurityException {
        ObjectNode backup = backup(1, 40);
        backup.withObject("/policy")
                .put("auto_rotate_period", Duration.ofHours(2).toNanos());

        restore(backup, "").isEmpty();

        JsonNode key = vault.get("transit/keys/k").data();
        assertThat(Stream.of("latest_version", "min_encryption_version", "deletion_allowed", "auto_rotate_period"))
                .extracting(it -> key.get(it).asText())
                .containsExactly("40", "0", "false", "7200");
        decrypt(40).data();
        vault.post("transit/keys/k/rotate", "{}").data();
    }

    @Test
    void removesALongHistoryThatFailsHalfway() {
        takeLabel("k.v20");

        assertRefused(restore(backup(1, 40), ""), "Another object has the label");

        vault.get("transit/keys/k").isNotFound();
        assertThat(fixture.keys().list("").keys()).hasSize(1);
    }

    @Test
    void keepsAnUnfinishedKeyFromEncryptingUntilARepetitionCompletesIt() {
        Key obstacle = takeLabel("k.v20");
        VaultClient maker = vault.as("maker", "slot=0 keys=all allow=use,create,lifecycle");
        Supplier<Answer> restore =
                () -> maker.post("transit/restore", "{'backup':'%s'}", text(Json.write(backup(1, 40))));

        assertRefused(restore.get(), "Repeat the request");
        assertRefused(vault.post("transit/encrypt/k", "{'plaintext':''}"), "minimum encryption version");
        vault.post("transit/keys/k/rotate", "{}").error(400);

        fixture.keys().destroy(obstacle, true);
        restore.get().isEmpty();
        assertThat(vault.post("transit/encrypt/k", "{'plaintext':''}").text("ciphertext"))
                .startsWith("vault:v40:");
    }

    @Test
    void restoresVersionsThatHaveTheSameKeyPair() {
        ObjectNode backup = backup(1, 3);
        backup.withObject("/policy").put("type", 1).put("min_decryption_version", 1);
        for (int number = 1; number <= 3; number++) {
            backup.withObject("/policy/keys/" + number).put("ec_d", Math.min(number, 2) + 100);
        }

        restore(backup, "").isEmpty();

        JsonNode versions = vault.get("transit/keys/k").data().get("keys");
        assertThat(versions.at("/3/public_key"))
                .isEqualTo(versions.at("/2/public_key"))
                .isNotEqualTo(versions.at("/1/public_key"));
    }

    /** Only PKCS#11 can give a key such a label. */
    private Key takeLabel(String label) {
        KeySpec aes = KeySpec.named("aes");
        Template key = Template.of(aes.template(label, KeyProperties.DEFAULT, ObjectClass.SECRET_KEY));
        ObjectHandle handle =
                fixture.keys().token().inSession(it -> new HsmRequest.GenerateKey(it, aes.mechanism(), key));
        return fixture.keys().find(handle);
    }

    private long commitsOf(Runnable request) {
        return fixture.node().costOf(request).commits();
    }

    @Test
    void aBackupKeepsWhetherItsKeyWasImported() {
        ObjectNode backup = backup(1, 2);
        backup.withObject("/policy").put("allow_plaintext_backup", true).put("AllowImportedKeyRotation", true);
        for (boolean isImported : List.of(false, true)) {
            backup.withObject("/policy").put("Imported", isImported);
            restore(backup, ",'exportable':true,'name':'" + isImported + "'").isEmpty();
            vault.post(
                            "transit/restore/copy-" + isImported,
                            "{'backup':'%s'}",
                            vault.get("transit/backup/" + isImported).text("backup"))
                    .isEmpty();

            JsonNode copy = vault.get("transit/keys/copy-" + isImported).data();
            assertThat(copy.get("imported_key").asBoolean()).isEqualTo(isImported);
            assertThat(copy.path("imported_key_allow_rotation").asBoolean()).isEqualTo(isImported);
        }
        // Vault has rotated the imported key, which then no longer counts as one.
        ObjectNode rotated = backup(1, 3);
        rotated.withObject("/policy").put("allow_plaintext_backup", true);
        restore(rotated, ",'exportable':true,'name':'true'").isEmpty();
    }

    @Test
    void importsAPublicKeyThatOnlyVerifiesAndEncrypts() {
        for (String type : List.of("ecdsa-p256", "rsa-2048")) {
            String pem = vault.post("transit/keys/" + type, "{'type':'%s'}", type)
                    .data()
                    .at("/keys/1/public_key")
                    .toString();
            String request = "{'type':'%s','public_key':%s}";
            String name = "public-" + type;
            String path = "transit/keys/" + name;
            for (String other : List.of("ecdsa-p384", "rsa-3072")) {
                assertRefused(vault.post(path + "/import", request, other, pem), "not of the type");
            }
            assertRefused(vault.post(path + "/import", "{'public_key':%s}", pem), "Set the parameter");
            assertDenied(
                    vault.as("user-" + type, "slot=0 keys=all allow=use").post(path + "/import", request, type, pem),
                    "create");

            vault.post(path + "/import", request, type, pem).isEmpty();

            assertThat(vault.get(path).data().at("/keys/1/public_key")).hasToString(pem);
            JsonNode signature =
                    vault.post("transit/sign/" + type, "{'input':''}").data().get("signature");
            assertThat(vault.post("transit/verify/" + name, "{'input':'','signature':%s}", signature)
                            .text("valid"))
                    .isEqualTo("true");
            assertRefused(vault.post("transit/sign/" + name, "{'input':''}"), "no private key");
            assertRefused(vault.post(path + "/import", request, type, pem), "already has");
            assertRefused(vault.post(path + "/import_version", request, type, pem), "name of its own");
            vault.post("transit/hmac/" + name, "{'input':''}").error(400);
            vault.post(path + "/rotate", "{}").error(400);
            assertRefused(vault.delete(path), "Deletion is not allowed");
        }
        for (String padding : List.of("oaep", "pkcs1v15")) {
            String ciphertext = vault.post(
                            "transit/encrypt/public-rsa-2048", "{'plaintext':'AQ==','padding_scheme':'%s'}", padding)
                    .text("ciphertext");
            assertThat(vault.post(
                                    "transit/decrypt/rsa-2048",
                                    "{'ciphertext':'%s','padding_scheme':'%s'}",
                                    ciphertext,
                                    padding)
                            .text("plaintext"))
                    .isEqualTo("AQ==");
        }
        vault.post("transit/keys/public-rsa-2048/config", "{'deletion_allowed':true}")
                .data();
        vault.delete("transit/keys/public-rsa-2048").isEmpty();
        vault.post("transit/sign/rsa-2048", "{'input':''}").data();
    }

    @Test
    void importsAnEd25519PublicKeyOnlyInPem() throws GeneralSecurityException {
        KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        Signature signer = Signature.getInstance("Ed25519");
        signer.initSign(pair.getPrivate());
        String pem = PemText.of("PUBLIC KEY", pair.getPublic().getEncoded()).replace("\n", "\\n");
        String request = "{'type':'ed25519','public_key':'%s','derived':%s}";

        assertRefused(vault.post("transit/keys/k/import", request, "AAAA", false), "PEM");
        assertRefused(vault.post("transit/keys/k/import", request, pem, true), "derived");
        vault.post("transit/keys/k/import", request, pem, false).isEmpty();

        assertThat(vault.post("transit/verify/k", "{'input':'','signature':'vault:v1:%s'}", text(signer.sign()))
                        .text("valid"))
                .isEqualTo("true");
    }

    @Test
    void addsNoVersionToAGeneratedKey() {
        vault.post("transit/keys/k", "{'exportable':true}").data();
        ObjectNode backup = backup(1, 2);
        backup.withObject("/policy")
                .put("min_decryption_version", 1)
                .withObject("/keys/1")
                .set("key", vault.get("transit/export/encryption-key/k").data().at("/keys/1"));

        assertRefused(restore(backup, ",'exportable':true"), "other versions");
        assertThat(vault.get("transit/keys/k").text("latest_version")).isEqualTo("1");
    }

    @Test
    void storesNothingOfABackupThatItCannotRestoreWhole() {
        List<Consumer<ObjectNode>> defects = List.of(
                policy -> policy.withObject("/keys/3").put("key", new byte[16]),
                policy -> policy.withObject("/keys/3").put("hmac_key", new byte[5]),
                policy -> policy.withObject("/keys/3").remove("key"),
                policy -> policy.put("latest_version", 4),
                policy -> policy.put("latest_version", Integer.MAX_VALUE),
                policy -> policy.put("latest_version", 0),
                policy -> policy.put("min_encryption_version", 4),
                policy -> policy.put("type", 10),
                policy -> policy.put("type", 3),
                policy -> policy.put("name", "k.v1"),
                policy -> policy.put("derived", true).put("kdf", 0),
                policy -> policy.put("derived", true).put("kdf", 1).put("convergent_encryption", true));
        for (Consumer<ObjectNode> defect : defects) {
            ObjectNode backup = backup(1, 3);
            defect.accept(backup.withObject("/policy"));
            assertThat(restore(backup, "").status()).as("%s", backup).isEqualTo(400);
        }
        assertDenied(
                vault.as("maker", "slot=0 keys=all allow=use,create")
                        .post("transit/restore", "{'backup':'%s'}", text(Json.write(backup(1, 3)))),
                "lifecycle");

        assertThat(fixture.keys().list("").keys()).isEmpty();
    }

    @Test
    void overwritesNoKeyEvenWithForce() {
        vault.post("transit/keys/k", "{}").data();
        assertThat(restore(backup(1, 3), ",'force':true").status()).isEqualTo(400);

        assertThat(restore(backup(1, 3), ",'force':true,'name':'new'").warning())
                .contains("force");
    }

    @Test
    void exportsOnlyExportableKeysWithTheRight() {
        restore(backup(1, 3), ",'exportable':true");
        vault.post("transit/keys/closed", "{}").data();

        JsonNode values = vault.get("transit/export/encryption-key/k").data().get("keys");
        assertThat(values.fieldNames()).toIterable().containsExactly("2", "3");
        assertThat(values.get("2").asText()).isEqualTo(text(value(2)));
        assertThat(vault.get("transit/export/hmac-key/k/latest")
                        .data()
                        .at("/keys/3")
                        .asText())
                .isEqualTo(text(value(-3)));
        assertRefused(vault.get("transit/export/encryption-key/k/1"), "minimum decryption version");
        assertRefused(vault.get("transit/export/signing-key/k"), "signing-key");
        assertRefused(vault.get("transit/export/encryption-key/closed"), "not extractable");
        assertRefused(vault.get("transit/export/hmac-key/closed"), "not extractable");
        assertDenied(vault.as("user", "slot=0 keys=all allow=use").get("transit/export/encryption-key/k"), "export");
    }

    @Test
    void restoresItsOwnBackups() {
        for (String type : List.of("aes256-gcm96", "hmac", "ed25519", "ecdsa-p256")) {
            vault.post(
                            "transit/keys/" + type,
                            "{'type':'%s','key_size':%d,'exportable':true,'allow_plaintext_backup':true}",
                            type,
                            type.equals("hmac") ? 32 : 0)
                    .data();
            String hmac = vault.post("transit/hmac/" + type, "{'input':''}").text("hmac");
            vault.post("transit/keys/" + type + "/rotate", "{}").data();
            vault.post("transit/keys/" + type + "/config", "{'min_decryption_version':2}")
                    .data();

            String copy = "copy-" + type;
            vault.post(
                            "transit/restore/" + copy,
                            "{'backup':'%s','exportable':true}",
                            vault.get("transit/backup/" + type).text("backup"))
                    .isEmpty();

            String export = "transit/export/"
                    + (type.startsWith("e") ? "signing" : type.equals("hmac") ? "hmac" : "encryption") + "-key/";
            assertThat(vault.get(export + copy).data().get("keys"))
                    .hasSize(1)
                    .isEqualTo(vault.get(export + type).data().get("keys"));
            vault.post("transit/keys/" + copy + "/config", "{'min_decryption_version':1}")
                    .data();
            assertThat(vault.post("transit/verify/" + copy, "{'input':'','hmac':'%s'}", hmac)
                            .text("valid"))
                    .isEqualTo("true");
        }
    }

    @Test
    void backsUpOnlyExportableKeysWithTheRight() {
        String allow = "{'allow_plaintext_backup':true}";
        vault.post("transit/keys/closed", "{}").data();
        vault.post("transit/keys/k", "{'exportable':true}").data();

        assertThat(vault.post("transit/keys/closed/config", allow).text("allow_plaintext_backup"))
                .isEqualTo("true");
        assertRefused(vault.get("transit/backup/closed"), "exportable");
        assertRefused(vault.get("transit/backup/k"), "allow_plaintext_backup");
        assertThat(vault.post("transit/keys/k/config", allow).text("allow_plaintext_backup"))
                .isEqualTo("true");
        assertThat(vault.get("transit/backup/k").text("backup")).isNotEmpty();
        assertDenied(vault.as("user", "slot=0 keys=all allow=use").get("transit/backup/k"), "export");

        vault.post("transit/keys/k/rotate", "{}").data();
        vault.post("transit/keys/k/rotate", "{}").data();
        vault.post("transit/keys/k/config", "{'deletion_allowed':true}").data();
        Key key = fixture.keys().find(KeySelector.name("k"));
        fixture.keys().destroy(key.selecting(key.version(2).orElseThrow()), false);
        assertRefused(vault.get("transit/backup/k"), "destroyed version");
    }

    /** One test, because the wrapping key takes seconds to generate. */
    @Test
    void importsWrappedKeysAndVersions() throws GeneralSecurityException {
        assertRefused(vault.post("transit/keys/k/import", "{'ciphertext':'AAAA'}"), "wrapping key");
        assertRefused(imported("k/import", new byte[16], ""), "AES 256");
        assertRefused(imported("k/import", value(1), ",'hash_function':'SHA512'"), "damaged");
        assertRefused(imported("k/import", value(1), ",'exportable':true"), "exportable");
        assertThat(vault.list("transit/keys").status()).isEqualTo(404);

        assertThat(imported("k/import", value(1), "").status()).isEqualTo(204);
        assertRefused(imported("k/import", value(2), ""), "already has");
        assertRefused(vault.post("transit/keys/k/rotate", "{}"), "Import the next version");
        assertDenied(
                vault.as("maker", "slot=0 keys=all allow=use,create")
                        .post("transit/keys/k/import_version", "{'ciphertext':'%s'}", wrapped(value(2))),
                "lifecycle");
        assertThat(imported("k/import_version", value(2), "").status()).isEqualTo(204);
        assertThat(decrypt(1).text("plaintext")).isEqualTo("AQ==");
        assertThat(decrypt(2).text("plaintext")).isEqualTo("Ag==");

        assertThat(imported("d/import", value(1), ",'derived':true,'allow_rotation':true")
                        .status())
                .isEqualTo(204);
        assertThat(vault.post("transit/keys/d/rotate", "{}").text("derived")).isEqualTo("true");
        assertRefused(imported("d/import_version", value(2), ""), "generated");
        restore(backup(1, 2), ",'name':'restored'").isEmpty();
        assertRefused(imported("restored/import_version", value(3), ""), "generated");
        imported("mac/import", new byte[40], ",'type':'hmac','public_key':'unused'")
                .isEmpty();
        importsKeyPairs();
    }

    private void importsKeyPairs() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        KeyPair second = generator.generateKeyPair();
        byte[] first = generator.generateKeyPair().getPrivate().getEncoded();
        assertRefused(imported("ec/import", first, ",'type':'ecdsa-p384'"), "P-384");
        assertThat(imported("ec/import", first, ",'type':'ecdsa-p256'").status())
                .isEqualTo(204);
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(imported("ec/import_version", second.getPrivate().getEncoded(), "")
                            .status())
                    .isEqualTo(204);
        }

        assertRefused(imported("ec/import_version", first, ""), "earlier version");
        assertThat(vault.get("transit/export/public-key/ec/latest")
                        .data()
                        .at("/keys/2")
                        .asText())
                .isEqualTo(PemText.of("PUBLIC KEY", second.getPublic().getEncoded()));
        String signature = vault.post("transit/sign/ec", "{'input':''}").text("signature");
        assertThat(vault.post("transit/verify/ec", "{'input':'','signature':'%s'}", signature)
                        .text("valid"))
                .isEqualTo("true");
    }

    private Answer imported(String path, byte[] key, String options) throws GeneralSecurityException {
        return vault.post("transit/keys/" + path, "{'ciphertext':'%s'%s}", wrapped(key), options);
    }

    private String wrapped(byte[] key) throws GeneralSecurityException {
        byte[] info = PemText.read(
                        "PUBLIC KEY", vault.get("transit/wrapping_key").text("public_key"))
                .orElseThrow();
        Cipher rsa = Cipher.getInstance("RSA/ECB/OAEPPadding");
        rsa.init(
                Cipher.ENCRYPT_MODE,
                KeyFactory.getInstance("RSA").generatePublic(new X509EncodedKeySpec(info)),
                new OAEPParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, PSource.PSpecified.DEFAULT));
        Cipher aes = Cipher.getInstance("AES/KWP/NoPadding");
        aes.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(value(99), "AES"));
        return joined(rsa.doFinal(value(99)), aes.doFinal(key));
    }

    /** Of an AES key whose first version is below the minimum, so that only the archive has it. */
    private static ObjectNode backup(int first, int latest) {
        ObjectNode backup = Reply.object();
        ObjectNode policy = backup.putObject("policy")
                .put("name", "k")
                .put("type", 0)
                .put("exportable", true)
                .put("latest_version", latest)
                .put("min_available_version", first == 1 ? 0 : first)
                .put("min_decryption_version", first + 1);
        for (int number = first == 1 ? 0 : first; number <= latest; number++) {
            ObjectNode entry = Reply.object().put("key", text(value(number))).put("hmac_key", text(value(-number)));
            backup.withArray("/archived_keys/keys").add(entry.deepCopy());
            if (number > first) {
                policy.withObject("/keys").set(Integer.toString(number), entry);
            }
        }
        return backup;
    }

    private Answer restore(ObjectNode backup, String options) {
        return vault.post("transit/restore", "{'backup':'%s'%s}", text(Json.write(backup)), options);
    }

    /** The plaintext is the number of the version. */
    private Answer decrypt(int version) throws GeneralSecurityException {
        byte[] iv = new byte[12];
        Cipher aes = Cipher.getInstance("AES/GCM/NoPadding");
        aes.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(value(version), "AES"), new GCMParameterSpec(128, iv));
        return vault.post(
                "transit/decrypt/k", "{'ciphertext':'vault:v%d:%s'}", version, joined(iv, aes.doFinal(new byte[] {
                    (byte) version
                })));
    }

    private static byte[] value(int version) {
        byte[] value = new byte[32];
        Arrays.fill(value, (byte) version);
        return value;
    }

    private static String joined(byte[] first, byte[] second) {
        return text(ByteBuffer.allocate(first.length + second.length)
                .put(first)
                .put(second)
                .array());
    }

    private static String text(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}

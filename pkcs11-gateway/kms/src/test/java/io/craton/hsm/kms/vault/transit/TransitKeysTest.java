package io.craton.hsm.kms.vault.transit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.keys.token.TokenAccess;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.vault.VaultClient;
import io.craton.hsm.kms.vault.VaultClient.Answer;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** The life of a key through Transit. */
class TransitKeysTest {
    private static final String HELLO = "aGVsbG8=";

    private final KmsFixture fixture = new KmsFixture();
    private final VaultClient vault = VaultClient.of(fixture);

    @Test
    void tellsANameWithSlashesFromWhatFollowsItInAPath() {
        vault.post("transit/keys/team/a", "{'type':'ecdsa-p256'}").data();
        vault.post("transit/keys/team/a/rotate", "{}").data();

        vault.post("transit/sign/team/a/sha2-512", "{'input':''}").data();
        assertThat(vault.get("transit/export/public-key/team/a").data().get("keys"))
                .hasSize(2);
        assertThat(vault.get("transit/export/public-key/team/a/1").data().get("keys"))
                .hasSize(1);
        vault.get("transit/keys/team/a/rotate").error(405);
        assertThat(vault.post("transit/keys/team/a/rotat", "{}").error(400)).contains("no operation on it");
        vault.get("transit/keys/team/a/rotat").isNotFound();
    }

    @Test
    void createsRotatesAndUsesEveryType() {
        for (String type : List.of(
                "aes128-gcm96",
                "aes256-gcm96",
                "chacha20-poly1305",
                "ed25519",
                "ecdsa-p256",
                "ecdsa-p384",
                "ecdsa-p521",
                "rsa-2048",
                "hmac",
                "aes128-cmac",
                "aes192-cmac",
                "aes256-cmac",
                "ml-dsa",
                "slh-dsa")) {
            // One signature with the default parameter set of SLH-DSA takes seconds.
            boolean isFast = type.equals("slh-dsa") && !Boolean.getBoolean("craton.long");
            String body = isFast
                    ? "{'type':'%s','parameter_set':'sha2-128f'}"
                    : type.equals("hmac") ? "{'type':'%s','key_size':32}" : "{'type':'%s'}";
            assertThat(vault.post("transit/keys/" + type, body, type).text("type"))
                    .isEqualTo(type);
            JsonNode key = vault.post("transit/keys/" + type + "/rotate", "{}").data();

            assertThat(key.get("type").asText()).isEqualTo(type);
            assertThat(key.get("latest_version").asInt()).isEqualTo(2);
            assertThat(key.get("imported_key").asBoolean()).isFalse();
            assertThat(vault.post("transit/encrypt/" + type, "{'plaintext':''}").status() == 200)
                    .as(type)
                    .isEqualTo(key.get("supports_encryption").asBoolean());
            assertThat(vault.post("transit/sign/" + type, "{'input':''}").status() == 200)
                    .as(type)
                    .isEqualTo(key.get("supports_signing").asBoolean());
            assertThat(vault.post("transit/cmac/" + type, "{'input':''}").status() == 200)
                    .as(type)
                    .isEqualTo(type.endsWith("cmac"));
            assertThat(vault.post("transit/hmac/" + type, "{'input':''}").text("hmac"))
                    .startsWith("vault:v2:");
        }
        assertThat(vault.post("transit/keys/q", "{'type':'ml-dsa','parameter_set':'87'}")
                        .text("parameter_set"))
                .isEqualTo("87");
        assertThat(vault.post("transit/keys/h", "{'type':'hmac','key_size':512}")
                        .text("key_size"))
                .isEqualTo("512");
    }

    @Test
    void createsListsAndDeletesAKey() {
        assertThat(vault.list("transit/keys").status()).isEqualTo(404);
        JsonNode created = vault.post("transit/keys/k", "{'type':'ecdsa-p256'}").data();

        assertThat(created.at("/keys/1/name").asText()).isEqualTo("P-256");
        assertThat(created.at("/keys/1/public_key").asText()).startsWith("-----BEGIN PUBLIC KEY-----");
        assertThat(vault.post("transit/keys/k", "{}").data()).isEqualTo(created);
        assertThat(vault.get("transit/keys/k").data()).isEqualTo(created);
        vault.post("transit/keys/k/rotate", "{}").data();
        assertThat(vault.list("transit/keys").data().get("keys")).hasToString("[\"k\"]");
        assertRefused(vault.delete("transit/keys/k"), "Deletion is not allowed");

        configure("{'deletion_allowed':'true'}");
        assertRefused(vault.delete("transit/keys/k.v1"), "no such key");
        assertThat(vault.delete("transit/keys/k").status()).isEqualTo(204);
        assertThat(vault.get("transit/keys/k").status()).isEqualTo(404);
        assertThat(fixture.keys().list("").keys()).isEmpty();
    }

    @Test
    void ignoresTheOptionsThatVaultIgnores() {
        String options = "{'exportable':true,'context':'AAAA','parameter_set':'44','managed_key_name':'m'}";

        assertThat(vault.post("transit/keys/k", options).text("derived")).isEqualTo("false");
        assertThat(vault.post("transit/keys/k/config", "{'exportable':false}").text("exportable"))
                .isEqualTo("true");
        assertThat(vault.get("transit/keys/k?context=AAAA").text("name")).isEqualTo("k");
        assertThat(vault.post("transit/cache-config", "{'size':500}").warning()).contains("size");
    }

    @Test
    void showsThePublicKeyOfADerivedKeyToAnApplicationThatMaySign() {
        vault.post("transit/keys/k", "{'type':'ed25519','derived':true}").data();
        String signed =
                vault.post("transit/sign/k", "{'input':'','context':'AAAA'}").text("public_key");

        assertThat(vault.get("transit/keys/k?context=AAAA")
                        .data()
                        .at("/keys/1/public_key")
                        .asText())
                .isEqualTo(signed);
        assertDenied(vault.as("verifier", "slot=0 keys=all allow=verify").get("transit/keys/k?context=AAAA"), "sign");
    }

    @Test
    void refusesBadOptionsByNameAndCreatesNothing() {
        assertRefused(vault.post("transit/keys/k", "{'type':'des'}"), "aes256-gcm96");
        assertRefused(vault.post("transit/keys/k", "{'convergent_encryption':true}"), "derived");
        assertRefused(vault.post("transit/keys/k", "{'type':'ecdsa-p256','derived':true}"), "derived");
        assertRefused(vault.post("transit/keys/k", "{'type':'aes256-cmac','derived':true}"), "derived");
        assertRefused(vault.post("transit/keys/k", "{'key_size':32}"), "key_size");
        assertRefused(vault.post("transit/keys/k", "{'type':'hmac'}"), "key_size");
        assertRefused(vault.post("transit/keys/k", "{'type':'hmac','key_size':513}"), "key_size");
        assertRefused(vault.post("transit/keys/k", "{'auto_rotate_period':'59m'}"), "one hour");
        assertRefused(vault.post("transit/keys/k.v2", "{}"), "name");
        assertRefused(vault.post("transit/keys/" + "k".repeat(241), "{}"), "name");
        assertRefused(vault.get("transit/byok-export/to/k"), "\"byok-export\" is not supported");

        assertThat(fixture.keys().list("").keys()).isEmpty();
    }

    @Test
    void enforcesTheMinimumVersionsForEveryCallerOfTheKeyService() {
        String first = encrypt(1).text("ciphertext");
        vault.post("transit/keys/k/rotate", "{}").data();

        configure("{'min_encryption_version':2}");
        assertRefused(encrypt(1), "minimum encryption version");
        assertThat(decrypt(first).text("plaintext")).isEqualTo(HELLO);
        assertThat(state(1)).isEqualTo(KeyState.RESTRICTED);

        assertThat(configure("{'min_decryption_version':2}").get("keys").has("1"))
                .isFalse();
        vault.post("transit/keys/k/rotate", "{}").data();
        assertRefused(decrypt(first), "too old");
        assertRefused(vault.post("transit/decrypt/k.v1", "{'ciphertext':'%s'}", first), "too old");
        assertThatThrownBy(() -> fixture.keys().operations().decrypt("k", 1, new byte[32], new byte[0]))
                .hasMessageContaining("too old");

        configure("{'min_decryption_version':1,'min_encryption_version':0}");
        assertThat(decrypt(first).text("plaintext")).isEqualTo(HELLO);
        assertThat(encrypt(1).text("key_version")).isEqualTo("1");
        assertRefused(vault.post("transit/keys/k/config", "{'min_decryption_version':4}"), "latest version");
        assertRefused(vault.post("transit/keys/k/config", "{'exportable':true}"), "exportable");
    }

    @Test
    void enforcesTheMinimumVersionsInTheTokenItself() {
        encrypt(1).data();
        OperationSpec first = new OperationSpec(
                Mechanism.AES_GCM,
                new MechanismParameters.Gcm(Octets.wrap(new byte[12]), Octets.EMPTY, 128),
                key().current().handle());
        TokenAccess token = fixture.keys().token();
        ThrowingCallable encrypt =
                () -> token.inSession(it -> new HsmRequest.Encrypt(it, first, Slice.of(new byte[16])));
        byte[] ciphertext = token.inSession(it -> new HsmRequest.Encrypt(it, first, Slice.of(new byte[16])));
        ThrowingCallable decrypt = () -> token.inSession(it -> new HsmRequest.Decrypt(it, first, Slice.of(ciphertext)));
        vault.post("transit/keys/k/rotate", "{}").data();

        configure("{'min_encryption_version':2}");
        assertBelowMinimum(encrypt);
        assertThatCode(decrypt).doesNotThrowAnyException();

        configure("{'min_decryption_version':2}");
        assertDenied(
                with("use,create,destroy").post("transit/keys/k/config", "{'min_decryption_version':1}"), "lifecycle");
        assertBelowMinimum(decrypt);

        configure("{'min_decryption_version':1}");
        assertThatCode(decrypt).doesNotThrowAnyException();
    }

    private static void assertBelowMinimum(ThrowingCallable use) {
        assertThatThrownBy(use)
                .isInstanceOfSatisfying(
                        Refusal.class, it -> assertThat(it.reason()).contains(KeyRule.BELOW_MINIMUM_VERSION));
    }

    @Test
    void leavesTheSuspensionOfAnOperatorInPlace() {
        encrypt(1).data();
        vault.post("transit/keys/k/rotate", "{}").data();
        fixture.keys().states().set(key().selecting(key().version(1).orElseThrow()), KeyState.SUSPENDED, "Incident");

        configure("{'min_decryption_version':2}");
        configure("{'min_decryption_version':1}");

        assertThat(state(1)).isEqualTo(KeyState.SUSPENDED);
    }

    @Test
    void trimsOnlyVersionsBelowBothMinimums() {
        encrypt(1).data();
        vault.post("transit/keys/k/rotate", "{}").data();
        assertRefused(vault.post("transit/keys/k/trim", "{'min_available_version':2}"), "minimum");
        configure("{'min_decryption_version':2,'min_encryption_version':2}");

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(vault.post("transit/keys/k/trim", "{'min_available_version':2}")
                            .text("min_available_version"))
                    .isEqualTo("2");
        }
        assertThat(key().versions()).extracting(Key.Version::number).containsExactly(2);
    }

    @Test
    void trimsNoVersionIfOneOfThemCannotBeDestroyed() {
        encrypt(1).data();
        vault.post("transit/keys/k/rotate", "{}").data();
        vault.post("transit/keys/k/rotate", "{}").data();
        configure("{'min_decryption_version':3,'min_encryption_version':3}");
        fixture.operatorKeys()
                .states()
                .set(key().selecting(key().version(2).orElseThrow()), KeyState.SUSPENDED, "Incident");

        assertRefused(vault.post("transit/keys/k/trim", "{'min_available_version':3}"), "operator");

        assertThat(key().versions()).hasSize(3);
    }

    @Test
    void describesAllVersionsOfAKeyPairWithoutAskingAgain() {
        vault.post("transit/keys/k", "{'type':'ecdsa-p256'}").data();
        vault.post("transit/keys/k/rotate", "{}").data();

        fixture.assertRequestsOnceCached(
                () -> vault.post("transit/keys/k/rotate", "{}").data(), "Rotate");
        fixture.assertRequestsOnceCached(
                () -> vault.post("transit/keys/k", "{}").data(), "GenerateKey");
    }

    @Test
    void keepsDerivationAndSettingsThroughARotation() {
        vault.post("transit/keys/k", "{'derived':true,'convergent_encryption':true,'auto_rotate_period':'24h'}")
                .data();
        configure("{'deletion_allowed':true,'min_encryption_version':1}");

        JsonNode rotated = vault.post("transit/keys/k/rotate", "{}").data();

        assertThat(rotated.get("convergent_encryption").asBoolean()).isTrue();
        assertThat(rotated.get("deletion_allowed").asBoolean()).isTrue();
        assertThat(rotated.get("min_encryption_version").asInt()).isEqualTo(1);
        assertThat(rotated.get("auto_rotate_period").asInt()).isEqualTo(86_400);
        String request = "{'plaintext':'%s','context':'%s'}".formatted(HELLO, HELLO);
        assertThat(vault.post("transit/encrypt/k", request).text("ciphertext"))
                .startsWith("vault:v2:")
                .isEqualTo(vault.post("transit/encrypt/k", request).text("ciphertext"));
        assertThat(configure("{'auto_rotate_period':0}")
                        .get("auto_rotate_period")
                        .asInt())
                .isZero();
    }

    @Test
    void namesTheMissingRightAndChangesNothing() {
        encrypt(1).data();
        JsonNode before = vault.post("transit/keys/k/rotate", "{}").data();

        assertDenied(with("use").post("transit/keys/other", "{}"), "create");
        assertDenied(with("use,create").post("transit/keys/other", "{'auto_rotate_period':'1h'}"), "lifecycle");
        assertDenied(with("use,create,destroy").post("transit/keys/k/rotate", "{}"), "lifecycle");
        assertDenied(
                with("use,create,destroy").post("transit/keys/k/config", "{'min_decryption_version':2}"), "lifecycle");

        assertDenied(with("use").post("transit/keys/k/config", "{'deletion_allowed':true}"), "lifecycle");
        assertDenied(with("use,create").post("transit/config/keys", "{'disable_upsert':true}"), "create,destroy");

        assertThat(vault.list("transit/keys").data().get("keys")).hasSize(1);
        assertThat(vault.get("transit/keys/k").data()).isEqualTo(before);
        assertThat(state(1)).isEqualTo(KeyState.ACTIVE);
    }

    @Test
    void answersAlikeForHiddenAndMissingKeys() {
        encrypt(1).data();
        VaultClient other = vault.as("other", "slot=0 label=app-* allow=use,create,destroy,lifecycle,export");

        for (String path : List.of("keys/%s", "keys/%s/rotate", "keys/%s/config", "keys/%s/trim")) {
            assertThat(other.post("transit/" + path.formatted("k"), "{}").json())
                    .isEqualTo(
                            other.post("transit/" + path.formatted("x"), "{}").json());
        }
        assertThat(other.get("transit/keys/k").status()).isEqualTo(404);
        assertThat(other.list("transit/keys").status()).isEqualTo(404);
    }

    @Test
    void createsNoKeyInAnEncryptionWhileUpsertIsDisabled() {
        VaultClient narrow = vault.as("narrow", "slot=0 label=k* allow=use,create");
        assertThat(vault.post("transit/config/keys", "{'disable_upsert':true}").text("disable_upsert"))
                .isEqualTo("true");

        assertRefused(encrypt(1), "keys/NAME");
        assertRefused(narrow.post("transit/encrypt/k", "{'plaintext':''}"), "keys/NAME");
        assertThat(vault.list("transit/keys").status()).isEqualTo(404);

        assertThat(vault.post("transit/config/keys", "{'disable_upsert':false}").text("disable_upsert"))
                .isEqualTo("false");
        assertThat(encrypt(1).status()).isEqualTo(200);
    }

    private VaultClient with(String rights) {
        return vault.as(rights.replace(',', '-'), "slot=0 keys=all allow=" + rights);
    }

    private JsonNode configure(String json) {
        return vault.post("transit/keys/k/config", json).data();
    }

    private Answer encrypt(int version) {
        return vault.post("transit/encrypt/k", "{'plaintext':'%s','key_version':%d}", HELLO, version);
    }

    private Answer decrypt(String ciphertext) {
        return vault.post("transit/decrypt/k", "{'ciphertext':'%s'}", ciphertext);
    }

    private Key key() {
        return fixture.keys().find(KeySelector.name("k"));
    }

    private KeyState state(int version) {
        return key().version(version).orElseThrow().state();
    }

    static void assertRefused(Answer answer, String text) {
        assertThat(answer.error(400)).contains(text);
    }

    static void assertDenied(Answer answer, String rights) {
        assertThat(answer.error(403)).contains(rights);
    }
}

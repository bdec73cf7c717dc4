package io.craton.hsm.kms.azure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.keys.lifecycle.NamedKeys;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.azure.AzureClient.Reply;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.spec.RSAPublicKeySpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The management of keys through the Key Vault API. */
class AzureKeysTest {
    private static final byte[] DIGEST = new byte[32];
    private static final String EC = "'kty':'EC'";

    private final KmsFixture fixture = new KmsFixture();
    private final AzureClient client = AzureClient.of(fixture);

    private Reply sign(String key) {
        return client.use(key, "sign", "ES256", DIGEST);
    }

    private Key stored(String name) {
        return fixture.keys().find(KeySelector.name(name));
    }

    @Test
    void importsVersionsOnlyIntoImportedKeys() {
        String known = "{'key':{'kty':'oct','k':'" + "A".repeat(43) + "'}}";
        client.create("generated", "'kty':'oct'");
        client.send("PUT /keys/imported", known).id();

        client.send("PUT /keys/generated", known).isError(409, "takes no imported versions");
        assertThat(client.send("PUT /keys/imported", known).id()).startsWith("/keys/imported/00000002");
    }

    @Test
    void addsAVersionWithItsOwnTagsForEachCreation() {
        String note = "a, b ".repeat(30);
        String first = client.create("a", EC + ",'tags':{'cost centre':'" + note + "'}");
        String second = client.create("a", EC + ",'tags':{'b':'2'}");
        client.send("POST /keys/a/create", "{'kty':'oct'}").isError(409, "same type");

        assertThat(first).matches("/keys/a/[0-9a-f]{32}");
        assertThat(client.send("GET " + first).text("/tags/cost centre")).isEqualTo(note);
        assertThat(client.send("GET /keys/a/").at("/tags")).hasToString("{\"b\":\"2\"}");
        assertThat(List.of(
                        sign(first).id(), sign("/keys/a").id(), sign("/keys/a/").id()))
                .containsExactly(first, second, second);
        assertThat(client.list("/keys/a/versions?api-version=7.6&maxresults=1"))
                .map(it -> "/keys/a/" + it)
                .containsExactly(first, second);
        client.send("GET /keys/a.v1").isError(404, "KeyNotFound");
    }

    @Test
    void createsAVersionWithoutTheTagsAndOperationsOfTheLast() {
        client.create("a", EC + ",'key_ops':['verify'],'tags':{'a':'1'}");
        String second = client.create("a", EC);

        assertThat(client.send("GET " + second).at("/tags")).isEmpty();
        sign(second).id();
    }

    @Test
    void showsTheTypeOfEachVersionAsItWasGiven() {
        String first = client.create("a", "'kty':'EC-HSM'");
        String rotated = client.send("POST /keys/a/rotate").id();
        String third = client.create("a", EC);
        String imported = client.send("PUT /keys/b", "{'Hsm':true,'key':{'kty':'EC','crv':'P-256','d':'AQID'}}")
                .id();

        assertThat(List.of(first, rotated, third, imported))
                .map(it -> client.send("GET " + it).text("/key/kty"))
                .containsExactly("EC-HSM", "EC-HSM", "EC", "EC-HSM");
    }

    @Test
    void generatesAVersionOfAnotherSize() {
        String first = client.create("a", EC);
        client.use(client.create("a", EC + ",'crv':'P-384'"), "sign", "ES384", new byte[48])
                .id();
        sign(first).id();
        assertThat(client.send("POST /keys/a/rotate").text("/key/crv")).isEqualTo("P-384");

        client.create("b", "'kty':'oct','key_size':128");
        client.use(client.create("b", "'kty':'oct'"), "wrapkey", "A256KW", DIGEST)
                .id();

        client.create("c", "'kty':'RSA'");
        assertThat(client.send("GET " + client.create("c", "'kty':'RSA','public_exponent':65539"))
                        .bytes("/key/e"))
                .containsExactly(1, 0, 3);
    }

    @Test
    void generatesNoVersionOfASizeThatANewKeyCouldNotHave() {
        client.create("a", "'kty':'oct'");
        client.create("b", "'kty':'RSA'");
        client.send("POST /keys/a/create", "{'kty':'oct','key_size':64}").isError(400, "BadParameter");
        for (String size : List.of("'key_size':512", "'key_size':8192", "'public_exponent':3")) {
            client.send("POST /keys/b/create", "{'kty':'RSA',%s}", size).isError(400, "BadParameter");
        }
        client.as("rotator", "slot=0 keys=all allow=use,lifecycle")
                .send("POST /keys/a/create", "{'kty':'oct','key_size':128}")
                .isError(403, "create");
        assertThat(fixture.keys().list("").keys()).flatMap(Key::versions).hasSize(2);

        AzureClient approved = AzureClient.of(new KmsFixture(InMemoryNode.inApprovedMode()));
        approved.create("a", EC);
        approved.send("POST /keys/a/create", "{'kty':'EC','crv':'P-256K'}").isError(400, "BadParameter");
        approved.create("b", "'kty':'RSA'");
        approved.send("POST /keys/b/create", "{'kty':'RSA','key_size':1024}").isError(400, "BadParameter");
    }

    @Test
    void importsKeysThatAreWrappedForAKeyThatOnlyImports() throws Exception {
        String kek = client.create("kek", "'kty':'RSA-HSM','key_ops':['import'],'tags':{'a':'1'}");
        assertThat(client.send("GET " + kek).at("/key/key_ops")).hasToString("[\"import\"]");
        assertThat(client.use(kek, "decrypt", "RSA-OAEP", new byte[256])
                        .response()
                        .status())
                .isIn(400, 403);
        client.send("PATCH " + kek, "{'key_ops':['import'],'tags':{'a':'1'}}").id();
        assertThat(client.send("PATCH " + kek, "{'tags':{}}").response().status())
                .isBetween(400, 409);
        byte[] value = new byte[16];
        String put = "{'key':{'kty':'%s','crv':'P-256','key_hsm':'%s'},'tags':{'b':'%d'}}";

        for (int version = 1; version <= 2; version++) {
            Reply imported = client.send("PUT /keys/aes", put, "oct-HSM", blob(kek, value), version);
            assertThat(imported.text("/tags/b")).isEqualTo("" + version);
            assertThat(client.use(imported.id(), "wrapkey", "A128KW", DIGEST).bytes("/value"))
                    .isEqualTo(encrypted("AES/KW/NoPadding", new SecretKeySpec(value, "AES"), DIGEST));
        }
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        byte[] pair = generator.generateKeyPair().getPrivate().getEncoded();
        sign(client.send("PUT /keys/ec", put, "EC-HSM", blob(kek, pair), 1).id())
                .id();

        client.send("PUT /keys/x", put, "RSA-HSM", blob(kek, pair), 1).isError(400, "has another type");
        client.send("PUT /keys/x", put, "RSA-HSM", pair, 1).isError(400, "key_hsm must be a transfer blob");
        client.send("PUT /keys/x", put, "oct", blob(client.create("plain", "'kty':'RSA'"), value), 1)
                .isError(400, "only import");
        client.create("generated", "'kty':'oct'");
        client.send("PUT /keys/generated", put, "oct", blob(kek, value), 1).isError(409, "takes no imported versions");
        client.as("shop", "slot=0 label=x allow=use,create")
                .send("PUT /keys/x", put, "oct", blob(kek, value), 1)
                .isError(404, "NotFound");
    }

    private byte[] blob(String kek, byte[] value) throws Exception {
        Reply shown = client.send("GET " + kek);
        PublicKey rsa = KeyFactory.getInstance("RSA")
                .generatePublic(new RSAPublicKeySpec(
                        new BigInteger(1, shown.bytes("/key/n")), new BigInteger(1, shown.bytes("/key/e"))));
        ByteArrayOutputStream wrapped = new ByteArrayOutputStream();
        wrapped.write(encrypted("RSA/ECB/OAEPWithSHA-1AndMGF1Padding", rsa, DIGEST));
        wrapped.write(encrypted("AES/KWP/NoPadding", new SecretKeySpec(DIGEST, "AES"), value));
        return Json.write(Map.of(
                "schema_version",
                "1.0.0",
                "header",
                Map.of("kid", shown.text("/key/kid"), "alg", "dir", "enc", "CKM_RSA_AES_KEY_WRAP"),
                "ciphertext",
                new Base64Url(wrapped.toByteArray())));
    }

    private static byte[] encrypted(String algorithm, java.security.Key key, byte[] value) throws Exception {
        Cipher cipher = Cipher.getInstance(algorithm);
        cipher.init(Cipher.ENCRYPT_MODE, key);
        return cipher.doFinal(value);
    }

    @Test
    void generatesTheChosenExponent() {
        String key = client.create("a", "'kty':'RSA','public_exponent':65539,'crv':'P-256'");

        assertThat(client.send("GET " + key).bytes("/key/e")).containsExactly(1, 0, 3);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "keys|POST /keys/a/create|{'kty':'EC'}",
                "keys|POST /keys/a/create|{'kty':'oct'}",
                "secrets|PUT /secrets/a|{'value':'x'}"
            })
    void deletesRecoversAndPurgesWithoutReusingAVersion(String items, String creation, String body) {
        String id = client.send(creation, body).id();
        String deleted = "/deleted" + items + "/a";
        client.send("DELETE " + deleted).isError(404, "NotFound");

        Reply gone = client.send("DELETE /" + items + "/a");
        assertThat(gone.text("/recoveryId")).isEqualTo("https://" + AzureClient.HOST + deleted);
        assertThat(gone.at("/scheduledPurgeDate").asLong()
                        - gone.at("/deletedDate").asLong())
                .isEqualTo(Item.RETENTION.toSeconds());
        client.send("GET " + id).isError(404, "NotFound");
        client.send(creation, body).isError(409, "ObjectIsDeletedButRecoverable");
        assertThat(client.list("/" + items)).isEmpty();
        assertThat(client.list("/deleted" + items)).containsExactly("a");
        assertThat(client.send("GET " + deleted).id()).isEqualTo(id);
        client.as("user", "slot=0 keys=all allow=use").send("DELETE " + deleted).isError(403, "destroy");

        client.send("POST " + deleted + "/recover").id();
        assertThat(client.send("GET " + id).id()).isEqualTo(id);

        client.send("DELETE /" + items + "/a").id();
        client.send("DELETE " + deleted).at("");
        assertThat(client.send(creation, body).id()).isNotEqualTo(id);
        client.send("GET " + id).isError(404, "NotFound");
    }

    @Test
    void disablesOneVersionForAllInterfaces() {
        String first = client.create("a", EC + ",'attributes':{'enabled':false}");
        sign(first).isError(403, "KeyDisabled");
        client.send("GET " + first).isError(403, "KeyDisabled");
        assertThatThrownBy(() -> fixture.keys().operations().sign("a", DIGEST)).hasMessageContaining("disabled");
        sign(client.create("a", EC)).id();
        sign(first).isError(403, "KeyDisabled");

        client.send("PATCH " + first, "{'attributes':{'enabled':true}}").id();
        sign(first).id();

        fixture.keys().states().setHold(stored("a"), KeyHold.APPLICATION, true);
        client.send("PATCH " + first, "{'attributes':{'enabled':true}}").isError(403, "another interface");
        sign(first).isError(403, "KeyDisabled");
    }

    @Test
    void protectsOnlyWithinThePeriodOfAVersion() {
        long now = fixture.keys().time().instant().getEpochSecond();
        String first = client.create("a", EC + ",'attributes':{'nbf':%d,'exp':%d}".formatted(now + 600, now + 1_800));
        sign(first).isError(403, "not valid yet");
        fixture.node().clockOffset(Duration.ofMinutes(20));
        byte[] signature = sign(first).bytes("/value");

        fixture.node().clockOffset(Duration.ofMinutes(40));
        assertThatThrownBy(() -> fixture.keys().operations().sign("a", DIGEST)).hasMessageContaining("expired");
        assertThat(fixture.keys().operations().verifyDigest("a", 1, DIGEST, signature))
                .isTrue();
        sign(client.send("POST /keys/a/rotate").id()).id();
        sign(first).isError(403, "expired");

        assertThat(client.send("PATCH " + first, "{'attributes':{'exp':%d}}", now + 9_000)
                        .at("/attributes/nbf")
                        .asLong())
                .isEqualTo(now + 600);
        sign(first).id();
    }

    @Test
    void enforcesThePermittedOperationsAlsoAfterARotation() {
        client.create("a", "'kty':'oct','key_ops':['wrapKey']");
        String key = client.send("POST /keys/a/rotate").id();
        byte[] wrapped = client.use(key, "wrapkey", "A256KW", DIGEST).bytes("/value");
        client.use(key, "unwrapkey", "A256KW", wrapped).isError(403, "KeyOperationForbidden");
        client.use(key, "encrypt", "A256GCM", DIGEST).isError(403, "key_ops");
        assertThatThrownBy(() -> fixture.keys().operations().encrypt("a", DIGEST, DIGEST))
                .hasMessageContaining("key_ops");

        client.send("PATCH " + key, "{'key_ops':['sign']}").isError(400, "key_ops");
        assertThat(client.send("PATCH " + key, "{'key_ops':['unwrapKey']}").at("/key/key_ops"))
                .hasToString("[\"unwrapKey\"]");
        assertThat(client.use(key, "unwrapkey", "A256KW", wrapped).bytes("/value"))
                .isEqualTo(DIGEST);
    }

    @Test
    void turnsARotationPolicyIntoAScheduleAndALifetime() {
        client.create("a", EC);
        String policy =
                "{'lifetimeActions':[{'trigger':{'timeBeforeExpiry':'%s'},'action':{'type':'%s'}}],'attributes':{'expiryTime':'P3M'}}";
        String put = "PUT /keys/a/rotationpolicy";
        assertThat(client.send(put, policy, "P30D", "Notify").text("/lifetimeActions/0/action/type"))
                .isEqualTo("Notify");
        assertThat(stored("a").schedule()).isEmpty();
        client.send(put, policy, "P30D", "Renew").isError(400, "Rotate");
        client.send(put, policy, "P90D", "Rotate").isError(400, "shorter");
        client.send(put, policy, "PT1S", "Rotate").isError(400, "timeBeforeExpiry");

        assertThat(client.send(put, policy, "P30D", "rotate").text("/lifetimeActions/0/trigger/timeBeforeExpiry"))
                .isEqualTo("P30D");
        assertThat(NamedKeys.periodOf(stored("a"))).hasDays(60);
        assertThat(client.send("GET /keys/a").text("/attributes/exp")).isEmpty();
        fixture.keys().rotation().rotate(KeyTarget.of(stored("a")), VersionOptions.NEXT);
        assertThat(client.send("GET /keys/a/rotationpolicy").text("/attributes/expiryTime"))
                .isEqualTo("P3M");
        KeyEdit weekly = new KeyEdit.RotationPeriod(Duration.ofDays(7));
        fixture.keys().changed(KeyTarget.of(stored("a")), new KeyChange.Edit(List.of(weekly), false));
        assertThat(client.send("GET /keys/a/rotationpolicy").text("/lifetimeActions/0/trigger/timeAfterCreate"))
                .isEqualTo("P7D");
        assertThat(client.send(put, "{}").at("/lifetimeActions")).isEmpty();

        JsonNode second = client.send("GET /keys/a").at("/attributes");
        assertThat(Duration.ofSeconds(
                        second.get("exp").asLong() - second.get("created").asLong()))
                .hasDays(90);
        assertThat(client.send("POST /keys/a/rotate").text("/attributes/exp")).isEmpty();
    }

    @Test
    void changesNothingIfARightForALaterStepIsMissing() {
        AzureClient creator = client.as("creator", "slot=0 keys=all allow=use,create");
        AzureClient rotator = client.as("rotator", "slot=0 keys=all allow=use,create,lifecycle");
        creator.create("a", EC + ",'tags':{'a':'1'},'attributes':{'enabled':true,'exp':4000000000}");

        creator.send("POST /keys/b/create", "{'kty':'EC','attributes':{'enabled':false}}")
                .isError(403, "lifecycle");
        creator.send("PUT /secrets/b", "{'value':'x','attributes':{'enabled':false}}")
                .isError(403, "lifecycle");
        creator.send("PATCH /keys/a", "{'attributes':{'exp':4000000001}}").isError(403, "lifecycle");
        rotator.send("PATCH /keys/a", "{'tags':{},'attributes':{'enabled':false}}")
                .isError(403, "destroy");

        assertThat(fixture.keys().list("").keys()).flatMap(Key::versions).hasSize(1);
        sign("/keys/a").id();
        rotator.create("a", EC + ",'tags':{'a':'1'}");
        rotator.send("PUT /keys/a/rotationpolicy", "{'attributes':{'expiryTime':'P1Y'}}")
                .id();
    }

    @Test
    void pagesThroughTheKeysOfAllInterfacesThatItCanDescribe() {
        for (String type : List.of("aes", "ed25519", "ec", "generic-secret")) {
            fixture.keys().generate("a/" + type, KeySpec.named(type), KeyProperties.DEFAULT);
        }
        client.send("PUT /secrets/s", "{'value':'x'}").id();

        assertThat(client.list("/keys?api-version=7.0&maxresults=1"))
                .containsExactly("a%2Faes", "a%2Fec", "a%2Fgeneric-secret");
        assertThat(client.list("/secrets?api%2Dversion=2025-07-01&maxresults=25"))
                .containsExactly("s");
        sign(client.send("GET /keys/a%2Fec").id()).id();
        client.send("DELETE /keys/a%2Fed25519").isError(400, "Ed25519");
        client.send("DELETE /keys/s").isError(404, "KeyNotFound");
        client.send("DELETE /secrets/a%2Fec").isError(404, "SecretNotFound");
    }

    @Test
    void refusesUnsupportedFeaturesByName() {
        for (String line : List.of(
                "POST /keys/a/1/release",
                "POST /keys/a/backup",
                "POST /secrets/restore",
                "PUT /certificates/contacts",
                "PUT /certificates/issuers/a",
                "GET /keys/a/attestation")) {
            client.send(line).isError(400, line + " is not supported");
        }
        Map.of(
                        "'attributes':{'exportable':true}",
                        "exportable",
                        "'key_ops':['import']",
                        "import",
                        "'key_ops':['encrypt']",
                        "key_ops",
                        "'crv':'Ed25519'",
                        "crv",
                        "'tags':{'':''}",
                        "needs a name",
                        "'attributes':{'nbf':2,'exp':1}",
                        "expire")
                .forEach((member, name) -> client.send("POST /keys/a/create", "{" + EC + "," + member + "}")
                        .isError(400, name));
        client.send("GET /keys?api-version=1").isError(400, "api-version");
        client.send("GET /keys?api-version=7.6&maxresults=26").isError(400, "maxresults");
        client.send("POST /keys/a/create", "{'kty':'RSA','public_exponent':3}").isError(400, "invalid");
        assertThat(fixture.keys().list("").keys()).isEmpty();
    }

    @Test
    void answersAlikeOnEveryRouteWhetherOrNotAnUngrantedNameExists() {
        AzureClient stranger = client.as("shop", "slot=0 label=\"shop-*\" allow=use,export,create,destroy,lifecycle");
        Supplier<List<JsonNode>> answers = () -> Stream.of(
                        "GET /%s",
                        "PATCH /%s",
                        "DELETE /%s",
                        "GET /%s/versions",
                        "GET /%s/rotationpolicy",
                        "PUT /%s/rotationpolicy",
                        "GET /deleted%s",
                        "DELETE /deleted%s",
                        "POST /deleted%s/recover")
                .flatMap(line -> Stream.of("keys/a", "secrets/b", "certificates/a")
                        .map(it -> stranger.send(line.formatted(it)).json()))
                .toList();
        List<JsonNode> whileMissing = answers.get();

        client.create("a", EC);
        client.send("PUT /secrets/b", "{'value':'x'}").id();
        assertThat(answers.get()).isEqualTo(whileMissing);
        client.send("DELETE /keys/a").id();
        client.send("DELETE /secrets/b").id();
        assertThat(answers.get()).isEqualTo(whileMissing);
        assertThat(stranger.list("/deletedkeys")).isEmpty();
    }
}

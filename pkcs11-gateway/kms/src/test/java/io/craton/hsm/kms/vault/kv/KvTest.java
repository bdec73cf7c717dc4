package io.craton.hsm.kms.vault.kv;

import static io.craton.hsm.kms.vault.VaultClient.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySettings;
import io.craton.hsm.core.object.KeyTags;
import io.craton.hsm.keys.secret.VersionedSecrets;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.vault.VaultClient;
import io.craton.hsm.kms.vault.VaultClient.Answer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class KvTest {
    private final KmsFixture fixture = new KmsFixture();
    private final VaultClient vault = VaultClient.of(fixture);

    private int put(String name, String data) {
        return vault.post("secret/data/" + name, "{'data':" + data + "}")
                .data()
                .get("version")
                .asInt();
    }

    private JsonNode value(String name) {
        return vault.get("secret/data/" + name).data().get("data");
    }

    private Key stored(String name) {
        return fixture.keys().find(KeySelector.secret(name));
    }

    private List<Integer> storedVersions(String name) {
        return stored(name).versions().stream().map(Key.Version::number).toList();
    }

    /** The metadata of a version that exists, but cannot be read. */
    private JsonNode unreadable(String name) {
        Answer answer = vault.get("secret/data/" + name);
        assertThat(answer.status()).isEqualTo(404);
        assertThat(answer.json().at("/data/data").isNull()).isTrue();
        return answer.json().at("/data/metadata");
    }

    private static List<Answer> atOnce(int count, IntFunction<Answer> request) {
        try (var threads = Executors.newFixedThreadPool(count)) {
            var answers = IntStream.range(0, count)
                    .mapToObj(i -> CompletableFuture.supplyAsync(() -> request.apply(i), threads))
                    .toList();
            return answers.stream().map(CompletableFuture::join).toList();
        }
    }

    @Test
    void keepsEveryVersionUnderTheAliasAndTheLabel() {
        assertThat(put("app/db", "{'password':'one','n':1.50}")).isEqualTo(1);
        assertThat(put("app/db", "{}")).isEqualTo(2);

        assertThat(value("app/db")).isEmpty();
        assertThat(vault.get("demo/data/app/db?version=1").data().get("data"))
                .hasToString("{\"password\":\"one\",\"n\":1.50}");
        vault.get("secret/data/app/db?version=3").isNotFound();
        vault.get("secret/data/app/db.v1").isNotFound();
        assertThat(vault.get("secret/metadata/app/db").data().at("/versions/2/created_by/actor"))
                .isEqualTo(parse("'owner'"));
    }

    @Test
    void leavesDeletedSecretsOutOfAListOnRequest() {
        vault.post("secret/data/kept", "{'data':{}}").data();
        vault.post("secret/data/old/deleted", "{'data':{}}").data();

        assertThat(vault.delete("secret/data/old/deleted?version=7").warning()).contains("latest version");

        assertThat(vault.list("secret/metadata").data().get("keys")).isEqualTo(parse("['kept','old/']"));
        assertThat(vault.list("secret/metadata?exclude_deleted=true").data().get("keys"))
                .isEqualTo(parse("['kept']"));
    }

    @Test
    void writesOnlyAfterTheNamedVersion() {
        String first = "{'data':{'a':1},'options':{'cas':0}}";
        assertThat(vault.post("secret/data/s", first).text("version")).isEqualTo("1");
        assertThat(vault.post("secret/data/s", first).error(400)).contains("check-and-set parameter did not match");
        assertThat(vault.post("secret/data/other", "{'data':{},'cas':1}").warning())
                .contains("\"options\"");
        assertThat(vault.post("secret/data/s", "{'data':{},'options':{'cas':'1'}}")
                        .text("version"))
                .isEqualTo("2");
        assertThat(vault.post("secret/data/s", "{'data':{},'options':{'cass':1}}")
                        .json()
                        .at("/warnings/0")
                        .asText())
                .contains("cass");
    }

    @Test
    void givesOneOfSeveralWritersTheNamedVersionAndLosesNoPatch() {
        vault.post("secret/metadata/s", "{}").isEmpty();
        assertThat(atOnce(6, _ -> vault.post("secret/data/s", "{'data':{},'options':{'cas':0}}")))
                .extracting(Answer::status)
                .containsExactlyInAnyOrder(200, 400, 400, 400, 400, 400);

        assertThat(atOnce(6, i -> vault.patch("secret/data/s", "{'data':{'k" + i + "':1}}")))
                .extracting(it -> it.text("version"))
                .containsExactlyInAnyOrder("2", "3", "4", "5", "6", "7");
        assertThat(value("s")).hasSize(6);
    }

    @Test
    void mergesPatchesAndListsSubkeys() {
        vault.patch("secret/data/s", "{'data':{}}").isNotFound();
        put("s", "{'a':1,'b':{'c':2,'d':3},'e':4}");
        vault.patch("secret/data/s", "{'data':{'a':null,'b':{'c':null,'f':{'g':5,'h':null}}}}")
                .data();

        assertThat(value("s")).isEqualTo(parse("{'b':{'d':3,'f':{'g':5}},'e':4}"));
        assertThat(vault.get("secret/subkeys/s").data().get("subkeys"))
                .isEqualTo(parse("{'b':{'d':null,'f':{'g':null}},'e':null}"));
        assertThat(vault.get("secret/subkeys/s?depth=1").data().get("subkeys")).isEqualTo(parse("{'b':null,'e':null}"));
    }

    @Test
    void hidesADeletedVersionFromEveryUserOfTheKeyServiceUntilItIsUndeleted() {
        put("s", "{'a':1}");
        vault.delete("secret/data/s").isEmpty();

        assertThat(unreadable("s").get("deletion_time").asText()).isNotEmpty();
        assertThat(vault.patch("secret/data/s", "{'data':{}}").status()).isEqualTo(404);
        assertThatThrownBy(() -> fixture.keys().secrets().read(stored("s").current()))
                .hasMessageContaining("undelete");
        assertThat(put("s", "{'a':2}")).isEqualTo(2);
        assertThat(value("s")).isEqualTo(parse("{'a':2}"));
        unreadable("s?version=1");

        vault.post("secret/undelete/s", "{'versions':[1,9]}").isEmpty();
        vault.post("secret/delete/s", "{'versions':'2'}").isEmpty();
        assertThat(value("s?version=1")).isEqualTo(parse("{'a':1}"));
        unreadable("s");
    }

    @Test
    void destroysValuesAndNeverUsesTheirNumbersAgain() {
        put("s", "{'a':1}");
        put("s", "{'a':2}");
        Key before = stored("s");
        for (int i = 0; i < 2; i++) {
            vault.post("secret/destroy/s", "{'versions':[1,2]}").isEmpty();
        }
        vault.post("secret/undelete/s", "{'versions':[1,2]}").isEmpty();

        assertThat(before.handles())
                .allMatch(it ->
                        fixture.keys().lookUp(new KeySelector.WithHandle(it)).isEmpty());
        assertThat(unreadable("s?version=1").get("destroyed").asBoolean()).isTrue();
        assertThat(unreadable("s").get("version").asInt()).isEqualTo(2);
        assertThat(put("s", "{'a':3}")).isEqualTo(3);
        assertThat(vault.get("secret/metadata/s").data().findValuesAsText("destroyed"))
                .containsExactly("true", "true", "false");

        vault.delete("secret/metadata/s").isEmpty();
        assertThat(fixture.keys().list("").keys()).isEmpty();
        assertThat(put("s", "{}")).isEqualTo(1);
    }

    @Test
    void appliesMetadataThatWereWrittenBeforeTheFirstVersion() {
        vault.post("secret/metadata/s", "{'max_versions':2,'cas_required':true,'custom_metadata':{'a':'x','b':'y'}}")
                .isEmpty();
        vault.get("secret/data/s").isNotFound();
        assertThat(vault.get("secret/metadata/s").text("current_version")).isEqualTo("0");
        assertThat(vault.post("secret/data/s", "{'data':{}}").error(400)).contains("check-and-set parameter required");
        assertThat(vault.post("secret/data/s", "{'data':{},'options':{'cas':0}}")
                        .text("version"))
                .isEqualTo("1");

        vault.patch("secret/metadata/s", "{'cas_required':false,'custom_metadata':{'a':null,'c':'z'}}")
                .isEmpty();
        put("s", "{}");
        put("s", "{}");
        assertThat(storedVersions("s")).containsExactly(2, 3);
        vault.get("secret/data/s?version=1").isNotFound();
        JsonNode metadata = vault.get("secret/metadata/s").data();
        assertThat(metadata.get("custom_metadata")).isEqualTo(parse("{'b':'y','c':'z'}"));
        assertThat(metadata.get("oldest_version").asInt()).isEqualTo(2);
        vault.patch("secret/metadata/other", "{}").isNotFound();
    }

    @Test
    void appliesTheSettingsOfTheMountAndHidesTheirObject() {
        vault.post("secret/config", "{'max_versions':1,'delete_version_after':'90m'}")
                .isEmpty();
        assertThat(vault.get("secret/config").data())
                .isEqualTo(parse("{'max_versions':1,'cas_required':false,'delete_version_after':'1h30m0s'}"));
        put("s", "{}");
        put("s", "{}");
        assertThat(storedVersions("s")).containsExactly(2);
        assertThat(Instant.parse(vault.get("secret/data/s")
                        .data()
                        .at("/metadata/deletion_time")
                        .asText()))
                .isAfter(fixture.keys().time().instant().plus(Duration.ofMinutes(80)));

        vault.post("secret/metadata/s", "{'delete_version_after':'1ms'}").isEmpty();
        put("s", "{}");
        Awaitility.await().until(() -> vault.get("secret/data/s").status() == 404);

        assertThat(vault.list("secret/metadata").data().get("keys")).isEqualTo(parse("['s']"));
        vault.delete("secret/metadata/" + KeySettings.Name.SECRET_DEFAULTS.text())
                .isEmpty();
        vault.post("secret/data/" + KeySettings.Name.SECRET_DEFAULTS.text(), "{'data':{}}")
                .error(400);
        assertThat(vault.get("secret/config").text("max_versions")).isEqualTo("1");
    }

    @Test
    void keepsTenVersionsOfItsOwnSecretsAndTheTimeOfTheirCreation() {
        put("written", "{}");
        vault.post("secret/metadata/described", "{}").isEmpty();

        for (String name : List.of("written", "described")) {
            String created = vault.get("secret/metadata/" + name).text("created_time");
            while (put(name, "{}") < 12) {
                assertThat(storedVersions(name)).hasSizeLessThanOrEqualTo(10);
            }

            Answer metadata = vault.get("secret/metadata/" + name);
            assertThat(storedVersions(name)).hasSize(10).startsWith(3);
            assertThat(metadata.text("max_versions")).isEqualTo("0");
            assertThat(metadata.text("created_time")).isEqualTo(created);
            assertThat(metadata.data().get("updated_time"))
                    .isEqualTo(metadata.data().at("/versions/12/created_time"));
        }
        vault.post("secret/config", "{'max_versions':11}").isEmpty();
        put("written", "{}");
        assertThat(storedVersions("written")).hasSize(11);
    }

    @Test
    void keepsTheVersionsOfTheSecretOfAnotherInterfaceUpToTheLimitOfTheToken() {
        // A write costs as much as the secret has versions, so only the long tier keeps those in the middle.
        int stored = Boolean.getBoolean("craton.long") ? KeyEdit.KeptVersions.MAX : 5;
        Key secret = fixture.keys().secrets().create("s", Octets.ofHex("7b7d"));
        for (int previous = 1; previous < KeyEdit.KeptVersions.MAX; previous++) {
            secret = fixture.keys().secrets().addVersion(secret, Octets.ofHex("7b7d"));
            if (previous >= stored) {
                fixture.keys().destroy(secret.selecting(secret.versions().get(stored - 1)), false);
            }
        }
        assertThat(storedVersions("s")).hasSize(stored).startsWith(1).endsWith(KeyEdit.KeptVersions.MAX);
        put("s", "{}");
        put("s", "{}");
        assertThat(storedVersions("s")).hasSize(stored).startsWith(3);
    }

    @Test
    void anApplicationThatCannotDestroyCannotMakeOthersDoIt() {
        VaultClient maker = vault.as("maker", "slot=0 keys=all allow=create");

        assertThat(maker.post("secret/config", "{'max_versions':1}").error(403)).contains("destroy");
        assertThat(vault.get("secret/config").text("max_versions")).isEqualTo("0");
    }

    @Test
    void ordersNamesByTheirBytesAsVaultDoes() {
        // An emoji and a fullwidth tilde, which UTF-16 orders the other way round.
        List.of("%F0%9F%98%80", "%EF%BD%9E", "z").forEach(name -> put(name, "{}"));

        assertThat(vault.list("secret/metadata/").data().get("keys")).isEqualTo(parse("['z','～','😀']"));
    }

    @Test
    void listsFoldersAndLeavesKeysAlone() {
        List.of("a", "a/b", "a/b", "a/c/d", "A/x", "xa/y").forEach(name -> put(name, "{}"));
        vault.post("transit/encrypt/key", "{'plaintext':''}").data();

        assertThat(vault.list("secret/metadata/").data().get("keys")).isEqualTo(parse("['A/','a','a/','xa/']"));
        assertThat(vault.get("secret/metadata/a?list=true").data().get("keys")).isEqualTo(parse("['b','c/']"));
        vault.list("secret/metadata/none/").isNotFound();
        vault.get("secret/data/key").isNotFound();
        put("key", "{}");
        vault.delete("secret/metadata/key").isEmpty();
        vault.post("secret/destroy/key", "{'versions':[1]}").isEmpty();
        assertThat(fixture.keys().find(KeySelector.name("key")).main().isKey()).isTrue();
    }

    @Test
    void keepsLongValuesWhenItChangesTheirTagsOrLabels() {
        String data = "{'a':'" + "x".repeat(20_000) + "'}";
        put("s", data);
        put("s", data);

        vault.post("secret/metadata/s", "{'custom_metadata':{'team':'shop'}}").isEmpty();
        fixture.loggedInOperator().rename(stored("s"), "t");

        assertThat(value("t")).isEqualTo(parse(data));
        assertThat(value("t?version=1")).isEqualTo(parse(data));
        assertThat(stored("t").tags()).containsEntry("team", "shop");
    }

    @Test
    void showsValuesThatOtherInterfacesStored() {
        fixture.keys().secrets().create("text", Octets.ofHex("6869"));
        fixture.keys().secrets().create("binary", Octets.ofHex("ff00"));

        assertThat(value("text")).isEqualTo(parse("{'value':'hi'}"));
        assertThat(value("binary")).isEqualTo(parse("{'value_base64':'/wA='}"));
    }

    @Test
    void refusesInputBeyondItsLimitsAndStoresNothing() {
        String longest = "x".repeat(VersionedSecrets.MAX_BYTES - "{'a':''}".length());
        vault.post("secret/data/s", "{'data':{'a':'x" + longest + "'}}").error(400);
        vault.post("secret/data/" + "n".repeat(241), "{'data':{}}").error(400);
        vault.post("secret/data/s/", "{'data':{}}").error(400);
        vault.post("secret/data/s", "{'data':[]}").error(400);
        vault.post("secret/metadata/s", "{'max_versions':400}").error(400);
        for (String tags : List.of("{'':'x'}", "{'a':[]}", tags(KeyTags.MAX_TAGS + 1))) {
            vault.post("secret/metadata/s", "{'custom_metadata':" + tags + "}").error(400);
        }
        assertThat(fixture.keys().list("").keys()).isEmpty();

        String name = "n".repeat(240);
        vault.post(
                        "secret/metadata/" + name,
                        "{'max_versions':399,'cas_required':true,'delete_version_after':'36500d',"
                                + "'custom_metadata':" + tags(24) + "}")
                .isEmpty();
        vault.post("secret/data/" + name, "{'data':{'a':'" + longest + "'},'options':{'cas':0}}")
                .data();
        vault.delete("secret/data/" + name).isEmpty();
    }

    /** With 24 tags, their text has 1,799 bytes. */
    private static String tags(int count) {
        return IntStream.range(10, 10 + count)
                .mapToObj(i -> "'" + i + "':'" + "v".repeat(71) + "'")
                .collect(Collectors.joining(",", "{", "}"));
    }

    @Test
    void namesTheMissingRight() {
        put("s", "{'a':1}");
        VaultClient user = vault.as("user", "slot=0 keys=all allow=use");
        VaultClient writer = vault.as("writer", "slot=0 keys=all allow=create,lifecycle");

        assertThat(user.get("secret/data/s").error(403))
                .startsWith("permission denied")
                .contains("needs export");
        assertThat(user.post("secret/data/s", "{'data':{}}").error(403)).contains("needs create");
        assertThat(writer.delete("secret/data/s").error(403)).contains("destroy");
        assertThat(writer.post("secret/destroy/s", "{'versions':[1]}").error(403))
                .contains("destroy");
        assertThat(value("s")).isEqualTo(parse("{'a':1}"));

        vault.post("secret/metadata/s", "{'max_versions':1}").isEmpty();
        assertThat(writer.post("secret/data/s", "{'data':{}}")
                        .json()
                        .at("/warnings/0")
                        .asText())
                .contains("needs destroy");
        assertThat(storedVersions("s")).containsExactly(1, 2);
    }

    @Test
    void listsRecursivelyWithDetailsAndInPagesAsOpenBaoDoes() {
        List.of("a", "d/b", "d/e/c", "z").forEach(name -> put(name, "{'k':'v'}"));
        vault.post("secret/metadata/d/b", "{'custom_metadata':{'team':'shop'}}").isEmpty();

        assertThat(vault.scan("secret/metadata").data()).isEqualTo(parse("{'keys':['a','d/b','d/e/c','z']}"));
        assertThat(vault.get("secret/metadata/d/?scan=true").data()).isEqualTo(parse("{'keys':['b','e/c']}"));
        assertThat(vault.list("secret/metadata?after=a&limit=1").data()).isEqualTo(parse("{'keys':['d/']}"));
        assertThat(vault.list("secret/metadata?after=&limit=-1").data().get("keys"))
                .hasSize(3);
        vault.list("secret/metadata?after=z").isNotFound();

        JsonNode metadata = vault.get("secret/metadata/d/b").data();
        assertThat(vault.list("secret/detailed-metadata/d").data().get("key_info"))
                .containsExactly(metadata, parse("{}"));
        assertThat(vault.scan("secret/detailed-metadata?after=a&limit=1").data())
                .isEqualTo(parse("{'keys':['d/b'],'key_info':{'d/b':" + metadata + "}}"));
    }

    @Test
    void resetsMetadataThatIsSentAsNull() {
        put("s", "{}");
        JsonNode usual = vault.get("secret/metadata/s").data();
        String nulls = "{'custom_metadata':null,'max_versions':null,'cas_required':null}";
        VaultClient keeper = vault.as("keeper", "slot=0 keys=all allow=lifecycle");

        for (boolean isPatch : List.of(true, false)) {
            keeper.post("secret/metadata/s", nulls).isEmpty();
            vault.post("secret/metadata/s", "{'custom_metadata':{'a':'b'},'max_versions':3,'cas_required':true}")
                    .isEmpty();
            keeper.post("secret/metadata/s", nulls).error(403);

            (isPatch ? vault.patch("secret/metadata/s", nulls) : vault.post("secret/metadata/s", nulls)).isEmpty();

            assertThat(vault.get("secret/metadata/s").data()).isEqualTo(usual);
        }
    }

    @Test
    void answersTheSameForAHiddenSecretAsForAMissingOne() {
        VaultClient web = vault.as("web", "slot=0 label=web/* allow=export,create,destroy,lifecycle");
        List<Answer> missing = probe(web);
        put("db/password", "{'a':1}");

        assertThat(probe(web)).isEqualTo(missing);
        assertThat(value("db/password")).isEqualTo(parse("{'a':1}"));
        for (int i = 0; i < 2; i++) {
            web.post("secret/data/web/s", "{'data':{}}").data();
        }
        web.post("secret/destroy/web/s", "{'versions':[1,2]}").isEmpty();
        assertThat(web.list("secret/metadata").data().get("keys")).isEqualTo(parse("['web/']"));
    }

    private static List<Answer> probe(VaultClient client) {
        return List.of(
                client.get("secret/data/db/password"),
                client.get("secret/subkeys/db/password"),
                client.get("secret/metadata/db/password"),
                client.list("secret/metadata/db"),
                client.scan("secret/detailed-metadata"),
                client.post("secret/data/db/password", "{'data':{},'options':{'cas':0}}"),
                client.post("secret/data/db/password", "{'data':{},'options':{'cas':1}}"),
                client.patch("secret/data/db/password", "{'data':{}}"),
                client.post("secret/metadata/db/password", "{}"),
                client.post("secret/destroy/db/password", "{'versions':[1]}"),
                client.delete("secret/data/db/password"),
                client.delete("secret/metadata/db/password"));
    }
}

package io.craton.hsm.kms.azure;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.key.KeySettings;
import io.craton.hsm.core.object.KeyTags;
import io.craton.hsm.keys.secret.VersionedSecrets;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.azure.AzureClient.Reply;
import io.craton.hsm.kms.vault.VaultClient;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Secrets through the Key Vault API, and what KV sees of them. */
class AzureSecretsTest {
    private final KmsFixture fixture = new KmsFixture();
    private final AzureClient client = AzureClient.of(fixture);
    private final VaultClient vault = VaultClient.of(fixture);

    @Test
    void keepsTheDescriptionOfEachVersionThroughChangesInKv() {
        String first = client.send("PUT /secrets/db", "{'value':'é','contentType':'text/plain','tags':{'a':'1'}}")
                .id();
        assertThat(vault.get("secret/data/db").data().at("/data/value").asText())
                .isEqualTo("é");
        vault.post("secret/metadata/db", "{'max_versions':5}").isEmpty();
        vault.post("secret/data/db", "{'data':{'user':'shop'}}").data();
        vault.post("secret/delete/db", "{'versions':[1]}").isEmpty();
        client.send("GET " + first).isError(404, "SecretNotFound");
        assertThat(client.list("/secrets/db/versions")).hasSize(1);
        vault.post("secret/undelete/db", "{'versions':[1]}").isEmpty();

        Reply old = client.send("GET " + first);
        assertThat(List.of("/value", "/contentType", "/tags/a")).map(old::text).containsExactly("é", "text/plain", "1");
        Reply current = client.send("GET /secrets/db/");
        assertThat(List.of("/value", "/contentType")).map(current::text).containsExactly("{\"user\":\"shop\"}", "");
        assertThat(client.send("PUT /secrets/db", "{'value':'x'}").at("/tags")).isEmpty();
        assertThat(vault.get("secret/metadata/db").text("max_versions")).isEqualTo("5");
    }

    @Test
    void withholdsDisabledVersionsButNotExpiredOnes() {
        String disabled = client.send("PUT /secrets/db", "{'value':'1','attributes':{'enabled':false}}")
                .id();
        String expired = client.send("PUT /secrets/db", "{'value':'2','attributes':{'exp':1000}}")
                .id();
        client.send("PUT /secrets/db", "{'value':'3'}").id();

        client.send("GET " + disabled).isError(403, "SecretDisabled");
        assertThat(List.of("/value", "/attributes/exp"))
                .map(client.send("GET " + expired)::text)
                .containsExactly("2", "1000");
        assertThat(vault.get("secret/data/db?version=2")
                        .data()
                        .at("/data/value")
                        .asText())
                .isEqualTo("2");

        for (String id : List.of(disabled, expired)) {
            assertThat(client.send("PATCH " + id, "{'attributes':{'enabled':true,'exp':4000000000}}")
                            .text("/value"))
                    .isEmpty();
        }
        assertThat(List.of(disabled, expired, "/secrets/db"))
                .map(it -> client.send("GET " + it).text("/value"))
                .containsExactly("1", "2", "3");
    }

    @Test
    void showsWhenEachVersionLastChanged() {
        String other = client.send("PUT /secrets/db", "{'value':'0'}").id();
        long created = client.send("PUT /secrets/db", "{'value':'1'}")
                .at("/attributes/created")
                .asLong();
        long hours = 0;
        for (String change : List.of("'tags':{'a':'1'}", "'attributes':{'exp':9}", "'attributes':{'enabled':false}")) {
            fixture.node().clockOffset(Duration.ofHours(++hours));
            long updated = client.send("PATCH /secrets/db", "{" + change + "}")
                    .at("/attributes/updated")
                    .asLong();
            assertThat(Duration.ofSeconds(updated - created).toHours())
                    .as(change)
                    .isEqualTo(hours);

            fixture.node().clockOffset(Duration.ofHours(++hours));
            client.send("PATCH /secrets/db", "{" + change + "}").id();
            assertThat(client.send("GET /secrets")
                            .at("/value/0/attributes/updated")
                            .asLong())
                    .isEqualTo(updated);
        }
        assertThat(client.send("GET " + other).at("/attributes/updated").asLong())
                .isLessThanOrEqualTo(created);
    }

    @Test
    void ignoresWhatAzureIgnores() {
        client.send("PUT //secrets/db/?api-version=2016-10-01", "{'value':'1','id':'x','attributes':{'later':1}}")
                .id();

        client.send("PUT /secrets/other?api-version=2025-07-01", "{'value':'2'}")
                .id();

        assertThat(client.send("GET /Secrets//db?api-version=2015-06-01&later=1")
                        .text("/value"))
                .isEqualTo("1");
    }

    @Test
    void showsABinarySecretInBase64() {
        fixture.keys().secrets().create("binary", Octets.ofHex("ff"));

        assertThat(client.send("GET /secrets/binary").text("/value")).isEqualTo("/w==");
        assertThat(client.send("GET /secrets/binary").text("/contentType")).endsWith(";base64");
    }

    @Test
    void refusesWhatItCannotStoreOrShow() {
        IntFunction<String> tags = count -> IntStream.range(0, count)
                .mapToObj(it -> "'t" + it + "':''")
                .collect(Collectors.joining(",", "{'value':'x','tags':{", "}}"));
        client.send("PUT /secrets/a", tags.apply(KeyTags.MAX_TAGS)).id();
        client.send("PUT /secrets/a", tags.apply(KeyTags.MAX_TAGS + 1)).isError(400, "tags");
        client.send("PUT /secrets/a", "{'value':'%s'}", "x".repeat(VersionedSecrets.MAX_BYTES))
                .id();
        client.send("PUT /secrets/a", "{'value':'%sx'}", "x".repeat(VersionedSecrets.MAX_BYTES))
                .isError(400, "bytes");
        client.send("PUT /secrets/a", "{'value':'\\ud800'}").isError(400, "Unicode");

        vault.post("secret/config", "{'cas_required':true}").isEmpty();
        client.send("PUT /secrets/a", "{'value':'x'}").isError(400, "current version");
        client.send("DELETE /secrets/" + KeySettings.Name.SECRET_DEFAULTS.text())
                .isError(404, "SecretNotFound");
    }
}

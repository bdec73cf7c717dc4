package io.craton.hsm.kms.vault.sys;

import static io.craton.hsm.kms.vault.VaultClient.parse;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.KmsNode;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.vault.VaultClient;
import io.craton.hsm.kms.vault.VaultClient.Answer;
import io.craton.hsm.kms.vault.adapter.VaultAdapter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SystemPathsTest {
    private final KmsFixture fixture = new KmsFixture();
    private final VaultClient vault = VaultClient.of(fixture);
    private final VaultClient anonymous = new VaultClient(fixture, "");

    private static KmsRequest get(String path, Map<String, String> headers) {
        return KmsFixture.request("GET", "/v1/" + path, headers, new byte[0]);
    }

    /** Vault Agent and Vault Proxy search for these words. */
    @Test
    void saysInvalidTokenOnlyIfSigningInAgainCanHelp() {
        VaultClient child = new VaultClient(
                fixture,
                vault.post("auth/token/create", "{}")
                        .json()
                        .at("/auth/client_token")
                        .asText());
        child.post("auth/token/revoke-self", "").isEmpty();

        assertThat(child.get("secret/data/s").error(403)).startsWith("permission denied: invalid token");
        assertThat(vault.as("reader", "slot=0 keys=all allow=export")
                        .post("secret/data/s", "{'data':{}}")
                        .error(403))
                .doesNotContain("invalid token");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "0s"})
    void acceptsAWrappingTimeThatAsksForNoWrapping(String ttl) {
        vault.send(get("sys/mounts", Map.of("x-vault-token", KmsFixture.OWNER, "x-vault-wrap-ttl", ttl)))
                .data();
    }

    @Test
    void tellsOnlyItsStatusWithoutACredential() {
        for (String path : List.of("health", "seal-status", "leader", "init")) {
            assertThat(anonymous.get("sys/" + path).status()).isEqualTo(200);
        }
        for (String path : List.of("sys/mounts", "sys/unknown", "auth/token/lookup-self", "demo/data/s", "none/x")) {
            assertThat(anonymous.get(path).error(403)).startsWith("permission denied");
        }
    }

    @Test
    void pointsFromTheTokensOfOthersToTheOwnOne() {
        assertThat(vault.post("auth/token/revoke", "{'token':'other'}").error(400))
                .contains("-self");
    }

    @Test
    void aWebPageCannotUseTheCertificateOfABrowser(@TempDir Path directory) {
        X509Certificate certificate = PemFiles.certificates(
                        TestAuthority.create(directory, "ca", "owner").certificate())
                .getFirst();
        Function<Map<String, List<String>>, KmsRequest> write = headers -> new KmsRequest(
                "POST",
                "/v1/transit/keys/k",
                "",
                headers,
                new byte[0],
                "127.0.0.1",
                List.of(certificate),
                get("", Map.of()).deadlineNanos());

        assertThat(vault.send(write.apply(Map.of("origin", List.of("https://example.org"))))
                        .error(403))
                .contains("web page");
        vault.get("transit/keys/k").isNotFound();
        assertThat(vault.send(write.apply(Map.of())).text("name")).isEqualTo("k");
    }

    @Test
    void isSealedWhileTheNodeCannotServe() {
        VaultAdapter stopped = new VaultAdapter(fixture.access(), new KmsNode("c", "n1", "1", () -> false));

        assertThat(stopped.handle(get("sys/health", Map.of())).status()).isEqualTo(503);
        assertThat(stopped.handle(get("sys/health?sealedcode=299", Map.of())).status())
                .isEqualTo(299);
        assertThat(stopped.handle(get("sys/seal-status", Map.of())).body())
                .asString()
                .contains("\"sealed\":true");
        assertThat(stopped.handle(get("sys/health?standbyok=true&sealedcode=204", Map.of())))
                .matches(it -> it.status() == 204 && it.body().length == 0);
        anonymous.get("sys/health?activecode=99").error(400);
    }

    @Test
    void mountsTheOnlyTokenAlsoAtTheUsualPaths() {
        assertThat(vault.get("sys/mounts").data().fieldNames())
                .toIterable()
                .containsExactlyInAnyOrder("demo/", "secret/", "transit/");
        assertThat(vault.get("sys/mounts/transit/").text("type")).isEqualTo("transit");
        assertThat(vault.get("sys/mounts/secret/tune").json().get("options")).isEqualTo(parse("{'version':'2'}"));
        assertThat(vault.get("sys/internal/ui/mounts/demo/a/b").text("path")).isEqualTo("demo/");
        assertThat(vault.post("sys/mounts/transit", "{'type':'transit'}").status())
                .isEqualTo(204);
        assertThat(vault.post("sys/mounts/secret", "{'type':'kv','options':{'version':'2'}}")
                        .status())
                .isEqualTo(204);
        assertThat(vault.post("sys/mounts/transit", "{'type':'kv-v2'}").error(400))
                .startsWith("path is already in use at transit/");
        assertThat(vault.post("sys/mounts/secret", "{'type':'kv'}").error(400)).contains("kv-v2");
        assertThat(vault.post("sys/mounts/transit/tune", "{'max_lease_ttl':'1h'}")
                        .warning())
                .contains("max_lease_ttl");
        assertThat(vault.delete("sys/mounts/transit").warning()).contains("not deleted");
        assertThat(vault.post("sys/mounts/other", "{'type':'transit'}").error(400))
                .startsWith("There is no mount");
        assertThat(vault.get("transit/data/s").error(404)).startsWith("unsupported path");
        assertThat(vault.get("secret/s").json().at("/warnings/0").asText()).contains("vault kv");
    }

    @Test
    void needsTheLabelIfSeveralTokensAreGranted() {
        fixture.addUnattendedToken(1, "other");
        VaultClient both = vault.as("both", "slot=0 keys=all allow=create", "slot=1 keys=all allow=create");

        assertThat(both.get("sys/mounts").data().fieldNames()).toIterable().containsExactly("demo/", "other/");
        assertThat(both.get("secret/data/s").error(404)).contains("exactly one token", "vault secrets list");
        assertThat(both.get("sys/internal/ui/mounts/secret/s").error(403)).contains("vault secrets list");
        assertThat(both.list("transit/keys").json().at("/warnings/0").asText()).contains("exactly one token");
        both.post("other/data/s", "{'data':{}}").data();
        both.get("demo/metadata/s").isNotFound();
    }

    @Test
    void answersTheSameForATokenWithoutAGrantAsForAMissingOne() {
        List<Answer> missing = probe();
        fixture.addUnattendedToken(1, "other");

        assertThat(probe()).isEqualTo(missing);
        assertThat(vault.as("nobody").get("sys/mounts").data()).isEmpty();
    }

    private List<Answer> probe() {
        return List.of(
                vault.get("other/data/s"),
                vault.get("sys/mounts/other"),
                vault.get("sys/mounts/other/tune"),
                vault.post("sys/mounts/other", "{}"),
                vault.get("sys/internal/ui/mounts/other/s"));
    }

    @Test
    void saysThatATokenIsNotUnattended() {
        fixture.node().initialize(new SlotId(1), "attended");
        VaultClient client = vault.as("web", "slot=1 keys=all allow=use");

        for (String path : List.of("secret/data/s", "attended/data/s", "sys/internal/ui/mounts/secret/s")) {
            assertThat(client.get(path).error(400)).contains("token unattended on");
        }
    }

    @Test
    void signsInWithTheCredentialThatTheParametersName() {
        JsonNode auth = anonymous
                .post("auth/approle/login", "{'role_id':'owner','secret_id':'owner-token'}")
                .json()
                .get("auth");
        assertThat(auth.get("lease_duration").asInt()).isBetween(3_500, 3_600);
        VaultClient signedIn = new VaultClient(fixture, auth.get("client_token").asText());
        assertThat(signedIn.get("auth/token/lookup-self").text("display_name")).isEqualTo("owner");

        assertThat(anonymous
                        .post("auth/kubernetes-prod/login", "{'jwt':'owner-token\\n'}")
                        .status())
                .isEqualTo(200);
        assertThat(anonymous
                        .post("auth/jwt/login", "{'role':'admin','jwt':'owner-token'}")
                        .error(400))
                .contains("\"owner\"");
        assertThat(anonymous
                        .post("auth/approle/login", "{'role_id':'owner','secret_id':'x'}")
                        .error(400))
                .doesNotContain("owner");
        assertThat(vault.post("auth/cert/login", "").error(400)).contains("no credential");
        assertThat(anonymous.post("auth/userpass/login/anne", "{}").error(400)).contains("AppRole");
    }

    @Test
    void signsInAtANestedPath() {
        for (String method : List.of("kubernetes/eu/prod", "it%2Fkubernetes")) {
            assertThat(anonymous
                            .post("auth/" + method + "/login", "{'jwt':'owner-token'}")
                            .status())
                    .isEqualTo(200);
        }
    }

    @Test
    void createsAChildOnlyIfItCanHonourEveryRestriction() {
        String usual =
                "{'ttl':'1200s','explicit_max_ttl':'1200s','period':'0s','display_name':'terraform','num_uses':0,"
                        + "'renewable':false,'type':'service','entity_alias':'','policies':['default','owner'],'meta':{'a':'b'}}";
        JsonNode answer = vault.post("auth/token/create", usual).json();
        assertThat(answer.at("/auth/lease_duration").asInt()).isBetween(1_100, 1_200);
        assertThat(answer.get("warnings").isNull()).isTrue();
        assertThat(vault.post("auth/token/create-orphan", "{}").warning()).contains("no orphan");

        for (String name : List.of("num_uses", "id", "bound_cidrs", "entity_alias", "token_max_ttl", "future_limit")) {
            assertThat(vault.post("auth/token/create", "{'%s':'1'}", name).error(400))
                    .contains(name);
        }
        assertThat(vault.post("auth/token/create", "{'policies':['default']}").error(400))
                .contains("no other policies");
    }

    @Test
    void ignoresANamespaceAndRepeatedSlashesButNeverPretendsToWrap() {
        assertThat(vault.send(get("/sys//mounts", Map.of("x-vault-token", KmsFixture.OWNER, "x-vault-namespace", "a")))
                        .warning())
                .contains("namespace");
        for (String root : List.of("", "/", "root", "root/")) {
            assertThat(vault.send(get(
                                    "sys/mounts", Map.of("x-vault-token", KmsFixture.OWNER, "x-vault-namespace", root)))
                            .json()
                            .get("warnings"))
                    .isEmpty();
        }
        vault.send(KmsFixture.request(
                        "DELETE",
                        "/v1/secret/data/s",
                        Map.of("x-vault-token", KmsFixture.OWNER, "x-vault-namespace", "a"),
                        new byte[0]))
                .isEmpty();
        assertThat(vault.send(get("sys/mounts", Map.of("x-vault-token", KmsFixture.OWNER, "x-vault-wrap-ttl", "60")))
                        .error(400))
                .contains("not supported");
    }

    @Test
    void takesARepeatedTokenOnlyIfItIsTheSame() {
        Function<String, Answer> twice = second -> vault.send(new KmsRequest(
                "GET",
                "/v1/sys/mounts",
                "",
                Map.of("x-vault-token", List.of(KmsFixture.OWNER, second)),
                new byte[0],
                "127.0.0.1",
                List.of(),
                get("", Map.of()).deadlineNanos()));

        assertThat(twice.apply(KmsFixture.OWNER).data()).isNotEmpty();
        assertThat(twice.apply("other").error(400)).contains("must not be repeated");
    }

    @Test
    void readsAFormAndJsonThatCurlHasLabelledAsOne() {
        Function<String, Answer> hash = body -> vault.send(KmsFixture.request(
                "POST",
                "/v1/transit/hash",
                Map.of("x-vault-token", KmsFixture.OWNER, "content-type", "application/x-www-form-urlencoded"),
                body.getBytes(StandardCharsets.UTF_8)));
        String longest = "input=" + "A".repeat((64 << 10) - 8) + "&&";

        assertThat(hash.apply("input=eA%3D%3D&format=base64").data())
                .isEqualTo(hash.apply(" {\"input\":\"eA==\",\"format\":\"base64\"}")
                        .data());
        assertThat(hash.apply("{\"input\":").error(400)).contains("JSON");
        assertThat(hash.apply(longest).text("sum")).isNotEmpty();
        assertThat(hash.apply(longest + "&").error(400)).contains("64 KiB");
    }
}

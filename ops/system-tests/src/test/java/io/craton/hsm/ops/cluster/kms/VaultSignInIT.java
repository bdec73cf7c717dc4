package io.craton.hsm.ops.cluster.kms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.nimbusds.jose.JOSEException;
import io.craton.hsm.core.Shell;
import io.craton.hsm.ops.CondaProgram;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.AuditLogs;
import io.craton.hsm.ops.cluster.KmsApplication;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Vault CLI signs in with every method on one node, and uses the token on another. */
@Tag("cluster")
@Tag("full")
class VaultSignInIT {
    private static final String NAME = "vault-sign-in";

    private final Path program = CondaProgram.VAULT.path();
    private final TestCluster cluster = TestCluster.shared();

    @TempDir
    private Path directory;

    @Test
    void signsInWithAppRoleKubernetesJwtAndCertificate() throws IOException, JOSEException {
        String apiToken = KmsApplication.create(cluster, NAME).apiToken();
        String jwt = new RegisteredIssuer(AdminProgram.demo(cluster, directory), NAME, directory)
                .jwt(Duration.ofMinutes(10));
        Path enrolled = directory.resolve("enrolled");
        AdminProgram.demo(cluster, directory).done("application certificate " + NAME + " --out " + enrolled);
        vault("n1", apiToken, "kv put secret/" + NAME + " password=stored");

        for (String signIn : List.of(
                "write -field=token auth/approle/login role_id=" + NAME + " secret_id=" + apiToken,
                "write -field=token auth/kubernetes/login role=" + NAME + " jwt=" + jwt,
                "write -field=token auth/jwt/login jwt=" + jwt,
                "login -token-only -method=cert -client-cert=" + enrolled.resolve("client.pem") + " -client-key="
                        + enrolled.resolve("client.key"))) {
            // A new credential can take a second to reach a node.
            String token = await().atMost(Duration.ofSeconds(30))
                    .ignoreExceptionsInstanceOf(AssertionError.class)
                    .until(() -> vault("n1", "", signIn), it -> it.startsWith("craton_signin_"));
            assertThat(vault("n3", token, "kv get -field=password secret/" + NAME))
                    .isEqualTo("stored");
            assertRenewsAndRevokesItselfOnAllNodes(token);
        }
        vault("n2", apiToken, "kv metadata delete secret/" + NAME);
        vault("n2", apiToken, "token revoke -self");
        assertThatThrownBy(() -> vault("n1", apiToken, "token lookup")).hasMessageContaining("permission denied");
        try (ApiClient api = ApiClient.demo(cluster.home(), "n2")) {
            assertThat(api.get("/metrics").body()).containsPattern("(?m)^craton_kms_sign_in_tokens_revoked [1-9]");
        }
        assertThat(Stream.of("RenewSignInToken", "RevokeSignInToken", "RevokeCredential")
                        .map(this::records))
                .containsExactly(4L, 4L, 1L);
    }

    private void assertRenewsAndRevokesItselfOnAllNodes(String token) throws IOException {
        vault("n2", token, "token renew -increment=48h");
        JsonNode renewed = new ObjectMapper()
                .readTree(vault("n3", token, "token lookup -format=json"))
                .get("data");
        assertThat(renewed.get("renewable").asBoolean()).isTrue();
        assertThat(renewed.get("ttl").asInt()).isBetween(86_000, 86_400);
        String child = vault("n3", token, "token create -field=token");

        vault("n2", token, "token revoke -self");

        assertThatThrownBy(() -> vault("n1", child, "token lookup")).hasMessageContaining("permission denied");
    }

    private long records(String operation) {
        try {
            return new AuditLogs(cluster)
                    .find(operation).stream()
                            .filter(it -> it.at("/operation/" + operation + "/name")
                                    .asText()
                                    .equals(NAME))
                            .count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String vault(String node, String token, String arguments) {
        Map<String, String> environment = Map.of(
                "VAULT_ADDR", cluster.kmsUrl(node),
                "VAULT_CACERT", cluster.caFile().toString(),
                "VAULT_TOKEN", token,
                "HOME", directory.toString());
        return Shell.run(
                        environment,
                        Stream.concat(Stream.of(program.toString()), Stream.of(arguments.split(" ")))
                                .toArray(String[]::new))
                .strip();
    }
}

package io.craton.hsm.ops.cluster.kms;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.ApiClient.Reply;
import io.craton.hsm.ops.cluster.ClientCommand;
import io.craton.hsm.ops.cluster.DocumentedPage;
import io.craton.hsm.ops.cluster.KmsApplication;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.net.http.HttpClient.Version;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the KMS listeners of running nodes, and docs/integrate/apis.md. The client follows no redirects. */
@Tag("cluster")
@Timeout(300)
class KmsListenerIT {
    private static final String HELLO = "aGVsbG8=";
    private static final String PLAINTEXT = "{\"plaintext\":\"" + HELLO + "\"}";

    private static TestCluster cluster;
    private static KmsApplication application;

    @BeforeAll
    static void start() {
        cluster = TestCluster.shared();
        application = KmsApplication.create(cluster, "kms-listener");
    }

    private static Reply post(String node, String path, String body, String apiToken) {
        try (ApiClient kms = ApiClient.kms(cluster, node)) {
            return kms.post(path, body, "Authorization", "Bearer " + apiToken);
        }
    }

    private static Reply post(String node, String path, String body) {
        return post(node, path, body, application.apiToken());
    }

    @Test
    void everyNodeAnswersChangesAndOperationsItselfOverHttp2() {
        for (String creating : cluster.nodes()) {
            String key = "kms-listener-" + creating;
            Reply encrypted = post(creating, "/v1/transit/encrypt/" + key, PLAINTEXT);
            assertThat(encrypted.status()).as(encrypted.body()).isEqualTo(200);
            assertThat(encrypted.response().version()).isEqualTo(Version.HTTP_2);

            String ciphertext = "{\"ciphertext\":" + encrypted.at("/data/ciphertext") + "}";
            for (String node : cluster.nodes()) {
                assertThat(post(node, "/v1/transit/decrypt/" + key, ciphertext).body())
                        .contains(HELLO);
            }
        }
    }

    @Test
    void everyNodeReportsItsHealthWithoutACredential() {
        for (String node : cluster.nodes()) {
            cluster.awaitKmsHealth(node, 200);
        }
    }

    @Test
    void refusesAndCountsAnOversizedBody() {
        Reply refused = post("n2", "/v1/transit/encrypt/kms-listener-long", " ".repeat(2 << 20) + PLAINTEXT);

        assertThat(refused.status()).isEqualTo(413);
        assertThat(refused.body()).contains("longer than 2 MiB");
        try (ApiClient api = ApiClient.demo(cluster.home(), "n2")) {
            assertThat(api.get("/metrics").body())
                    .containsPattern("craton_kms_requests_total\\{outcome=\"refused\",protocol=\"vault\"} [1-9]");
        }
    }

    @Test
    @Tag("full")
    void acceptsAClientCertificate() {
        Path files = application.certificate();

        assertThat(ClientCommand.of(cluster, "curl", "-sS", "--noproxy", "*", "-d", PLAINTEXT)
                        .and("--cacert", cluster.caFile(), "--cert", files.resolve("client.pem"))
                        .and("--key", files.resolve("client.key"))
                        .and(cluster.kmsUrl("n1") + "/v1/transit/encrypt/kms-listener-certificate")
                        .run())
                .contains("vault:v1:");
    }

    @Test
    @Tag("full")
    void explainsAnAttendedTokenAndServesItAfterTheStepsOfThePage(@TempDir Path directory) throws IOException {
        TestCluster attended = cluster.withOwnToken("kms-page");
        AdminProgram admin = AdminProgram.demo(attended, directory);
        admin.done("application onboard kms-early --for vault --credential none");
        admin.doneWhenAvailable("application grant kms-early --all-keys --token " + attended.token());
        String apiToken = admin.done("application credential create kms-early").strip();
        String path = "/v1/" + attended.token() + "/encrypt/orders";

        assertThat(post("n1", path, PLAINTEXT, apiToken).body())
                .contains("serves only unattended tokens", "token unattended on");
        assertThat(DocumentedPage.run("docs/integrate/apis.md", attended, directory))
                .contains("vault:v1:", "{\"serving\":true}");
        assertThat(post("n1", path, PLAINTEXT, apiToken).body()).contains("vault:v1:");
    }
}

package io.craton.hsm.ops.cluster.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.ops.api.token.TokenHeaders;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.AuditLogs;
import io.craton.hsm.ops.cluster.RawFiles;
import io.craton.hsm.ops.cluster.SupportBundle;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.interfaces.ECPrivateKey;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Collects support bundles from a working cluster. {@link MinorityIT} collects one without a majority. */
@Tag("cluster")
@Timeout(240)
@Tag("full")
class SupportBundleIT {
    private static final String WRONG_PIN = "a-wrong-pin-4711";
    private static final String WRONG_PASSWORD = "a-wrong-password-4711";

    @TempDir
    private static Path directory;

    private static TestCluster cluster;
    private static AdminProgram admin;
    private static String signInToken;
    private static SupportBundle bundle;

    /** First sends secrets to the node, so that it could have logged them. */
    @BeforeAll
    static void collect() throws IOException {
        cluster = TestCluster.shared();
        admin = AdminProgram.demo(cluster, directory);
        signInToken = cluster.signIn("n1");
        admin.done("key list --slot 0 --pin-file " + cluster.pinFile());
        try (ApiClient api = ApiClient.demo(cluster.home(), "n1")) {
            api.put("/api/v1/tokens/slot:0/user-pin", "{\"soPin\":[\"" + WRONG_PIN + "\"");
            api.get("/api/v1/tokens/slot:0/keys", TokenHeaders.USER_PIN, WRONG_PIN + "%");
            api.post(
                    "/api/v1/sign-in",
                    "{\"provider\":\"local\",\"name\":\"support\",\"password\":\"" + WRONG_PASSWORD + "\"}");
        }
        bundle = SupportBundle.collect(admin, directory.resolve("bundle.zip"), "");
    }

    @Test
    void containsTheDiagnosticsOfEveryNode() {
        for (int i = 0; i < 3; i++) {
            assertThat(bundle.manifest().at("/endpoints/" + i + "/missing")).isEmpty();
            assertThat(bundle.file(i, "configuration.txt"))
                    .contains("node.name = n" + (i + 1), "cluster.token-groups = 3");
            assertThat(bundle.file(i, "process.txt")).contains("java.runtime.version: 25", "-Xmx", "MemTotal");
            assertThat(bundle.file(i, "threads.txt")).contains("\"main\"", "NodeProcess.run");
            assertThat(bundle.file(i, "metrics.txt")).contains("craton_node_serving");
            assertThat(bundle.file(i, "status.txt")).contains("n1", "n2", "n3", "alerts", "FINGERPRINT");
            assertThat(bundle.file(i, "self-tests.json")).contains("\"passed\" : true");
            assertThat(bundle.file(i, "health.json")).contains("/health/quorum");
        }
        assertThat(bundle.file(0, "log.txt")).contains("refused a sign-in");
        assertThat(bundle.manifest().at("/membersNotReached")).isEmpty();
    }

    @Test
    void containsNoSecretInAnyEncoding() throws IOException {
        Map<String, byte[]> secrets = secrets();

        assertThat(secrets).hasSizeGreaterThan(12);
        secrets.forEach(
                (name, secret) -> assertThat(bundle.filesWith(secret)).as(name).isEmpty());
    }

    @Test
    void theSearchWouldFindEachSecret() throws IOException {
        assertThat(bundle.filesWith("craton_node_serving".getBytes(UTF_8))).hasSize(3);
        secrets().forEach((name, secret) -> {
            byte[] embedded = new byte[secret.length + 2];
            System.arraycopy(secret, 0, embedded, 1, secret.length);
            Map<String, String> leaks = Map.of(
                    "raw", RawFiles.text(embedded),
                    "hex", HexFormat.ofDelimiter(":").withUpperCase().formatHex(embedded),
                    "base64", Base64.getMimeEncoder(16, new byte[] {'\n'}).encodeToString(embedded));
            assertThat(new SupportBundle(bundle.manifest(), leaks).filesWith(secret))
                    .as(name)
                    .hasSize(3);
        });
    }

    private static Map<String, byte[]> secrets() throws IOException {
        Map<String, byte[]> secrets = new TreeMap<>();
        for (String text : List.of(WRONG_PIN, WRONG_PASSWORD, signInToken, cluster.breakGlassPassword())) {
            secrets.put("text " + secrets.size(), text.getBytes(UTF_8));
        }
        for (String name : List.of("user.pin", "so.pin", "sign-in/idp.secret")) {
            secrets.put(
                    name, Files.readString(cluster.home().resolve(name)).strip().getBytes(UTF_8));
        }
        secrets.put("cluster key", Files.readAllBytes(cluster.home().resolve("cluster.key")));
        for (String name : List.of("n1/node", "n2/node", "n3/node", "operators/demo", "ca/ca")) {
            byte[] scalar = ((ECPrivateKey) PemFiles.privateKey(cluster.home().resolve(name + ".key"), "EC"))
                    .getS()
                    .toByteArray();
            // The first byte may be a sign.
            secrets.put(name + ".key", Arrays.copyOfRange(scalar, 1, scalar.length));
        }
        return secrets;
    }

    @Test
    void eachNodeRecordsTheCollection() {
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(new AuditLogs(cluster).find("diagnostics.collect"))
                        .hasSizeGreaterThanOrEqualTo(3));
    }

    @Test
    void anAuditorGetsTheStatusButNoLog() {
        String auditor = cluster.home() + "/operators/auditor";
        String options = "--endpoint " + ApiClient.url(cluster.home(), "n1") + " --certificate " + auditor
                + ".pem --private-key " + auditor + ".key";

        SupportBundle partial = SupportBundle.collect(admin, directory.resolve("auditor.zip"), options);

        assertThat(partial.manifest().at("/endpoints/0/missing/0/reason").asText())
                .startsWith("Permission denied");
        assertThat(partial.files().keySet())
                .anyMatch(name -> name.endsWith("/status.txt"))
                .noneMatch(name -> name.endsWith("/log.txt"));
        assertThat(partial.manifest().at("/membersNotReached")).hasToString("[\"n2\",\"n3\"]");
    }
}

package io.craton.hsm.ops.cluster.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.core.Repository;
import io.craton.hsm.ops.api.status.NodeReport;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.ClientCommand;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests {@code bin/craton} on a running cluster. */
@Tag("cluster")
@Timeout(240)
@Tag("full")
class LauncherIT {
    private static TestCluster cluster;

    @BeforeAll
    static void start() {
        cluster = TestCluster.shared();
    }

    @Test
    void upAgainChangesNothing() {
        List<Long> before = pids();
        List<String> files = digests();

        assertThat(cluster.craton("up")).contains("The cluster is ready");

        assertThat(cluster.cratonExpectingFailure("up", "--nodes", "5")).contains("has 3 nodes, not 5");
        assertThat(pids()).isEqualTo(before);
        assertThat(digests()).isEqualTo(files);
    }

    @Test
    void secretsAreTheOwnersOnly() throws IOException {
        for (String secret : List.of("cluster.key", "ca/ca.key", "n1/node.key", "so.pin", "user.pin")) {
            assertThat(PosixFilePermissions.toString(
                            Files.getPosixFilePermissions(cluster.home().resolve(secret))))
                    .as(secret)
                    .isEqualTo("rw-------");
        }
    }

    private static List<Long> pids() {
        return cluster.status().stream().map(NodeReport::pid).toList();
    }

    /** Digests of the files that must not change after the cluster is created. */
    private static List<String> digests() {
        String found = ClientCommand.of(
                        cluster, "sh", "-c", "cd \"$0\" && sha256sum *.key *.pin *.name *.conf */node.* ca/*")
                .and(cluster.home())
                .run();
        return found.lines().toList();
    }

    @Test
    void theCommandsShownAtTheEndOfUpWork() {
        List<String> lines = cluster.craton("up").lines().toList();
        List<String> shown = new ArrayList<>(lines.subList(lines.indexOf("Try it:") + 1, lines.size()));

        assertThat(shown).hasSize(9);
        shown.addFirst("set -e");
        assertThat(ClientCommand.of(cluster, "bash", "-c", String.join("\n", shown))
                        .run())
                .contains(
                        "Key pair generated",
                        "BEGIN CERTIFICATE REQUEST",
                        "one more node may fail",
                        "Keystore provider: SunPKCS11-Craton",
                        "vault:v1:",
                        "BEGIN PUBLIC KEY");
    }

    @Test
    void statusShowsEachNodeAsTableAndJson() {
        // A node waits briefly while a group elects its leader.
        Awaitility.await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            JsonNode nodes = new ObjectMapper().readTree(cluster.craton("status", "-o", "json"));

            assertThat(nodes).extracting(node -> node.get("name").asText()).containsExactly("n1", "n2", "n3");
            assertThat(nodes).allSatisfy(node -> {
                assertThat(node.get("serving").asBoolean()).isTrue();
                assertThat(ProcessHandle.of(node.get("pid").asLong())).isPresent();
                assertThat(Path.of(node.get("gatewaySocket").asText())).exists();
                assertThat(node.get("groups")).hasSize(4);
            });
            assertThat(cluster.craton("status")).contains("n1", "n2", "n3", "serving");
            assertThat(nodes)
                    .anySatisfy(node -> assertThat(node.get("groupsLed")).isNotEmpty());
        });
    }

    @Test
    void envServesScripts() {
        String script = "eval \"$(CRATON_HOME=\"$0\" \"$1\" env)\" && pkcs11-tool --module \"$CRATON_MODULE\""
                + " --token-label \"$CRATON_TOKEN\" --login --pin \"$(cat \"$CRATON_USER_PIN_FILE\")\" --list-objects"
                + " && test -s \"$CRATON_SO_PIN_FILE\" && test -s \"$CRATON_HSM_CONFIG\" && echo complete";

        assertThat(ClientCommand.of(cluster, "bash", "-c", script)
                        .and(cluster.home(), Repository.resolve("bin/craton"))
                        .run())
                .contains("complete");
    }

    @Test
    void aRunningNodeTakesOverARenewedCertificate() throws SSLPeerUnverifiedException {
        List<Long> before = pids();
        BigInteger serial = serialOf(ApiClient.anonymous(cluster.home(), "n1"));

        cluster.craton("certificate", "renew", "n1");

        Awaitility.await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            assertThat(serialOf(ApiClient.anonymous(cluster.home(), "n1"))).isNotEqualTo(serial);
            assertThat(serialOf(ApiClient.kms(cluster, "n1"))).isNotEqualTo(serial);
        });
        assertThat(pids()).isEqualTo(before);
    }

    private static BigInteger serialOf(ApiClient fresh) throws SSLPeerUnverifiedException {
        try (fresh) {
            return ((X509Certificate) fresh.get("/health/live")
                            .response()
                            .sslSession()
                            .orElseThrow()
                            .getPeerCertificates()[0])
                    .getSerialNumber();
        }
    }
}

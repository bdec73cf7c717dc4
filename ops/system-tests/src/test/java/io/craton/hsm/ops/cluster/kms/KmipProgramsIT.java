package io.craton.hsm.ops.cluster.kms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.craton.hsm.core.Repository;
import io.craton.hsm.ops.CondaProgram;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.Guide;
import io.craton.hsm.ops.cluster.ProgramHost;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows the guides for Go, Barbican and older appliances. Only the last test changes the node's configuration. */
@Tag("cluster")
@Tag("full")
@Timeout(300)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KmipProgramsIT {
    private static final String PRODUCTS = "kmip-products.md";
    private static final String ONLY_RSA = "Appliances that offer only RSA";
    private static final String OF_THE_PROFILES = "-cipher AES256-SHA256";
    private static final String WITHOUT_ECDSA = "-cipher AES256-SHA256 -sigalgs RSA+SHA256 -verify_depth 0";

    private static TestCluster cluster;

    @TempDir
    private Path root;

    @BeforeAll
    static void start() {
        cluster = TestCluster.up(1);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private Guide onboarded(String page, String heading) throws IOException {
        Guide guide = Guide.read(ProgramHost.empty(cluster, root, "unused"), page);
        guide.adminCommands(heading).forEach(AdminProgram.demo(cluster, root)::doneWhenAvailable);
        return guide.with("kms.example.org", "127.0.0.1").with("5696", cluster.kmipPort("n1"));
    }

    @Test
    void aGoProgramCreatesAndFetchesAnXtsKey() throws IOException {
        Path go = CondaProgram.GO.path();
        Guide guide = onboarded(PRODUCTS, "Go programs").with("go run", go + " run");

        assertThat(guide.follow("Go programs", Duration.ofSeconds(200))).contains("key of 64 bytes");
    }

    @Test
    void barbicanKeepsEveryTypeOfSecretInTheCluster() throws IOException {
        assumeTrue(Files.exists(Path.of("/usr/lib/python3/dist-packages/barbican")), "Barbican is not installed");
        assumeTrue(Files.exists(Path.of("/usr/lib/python3/dist-packages/kmip")), "PyKMIP is not installed");
        Guide guide = onboarded("barbican.md", "With the KMIP plugin");
        guide.follow("With the KMIP plugin");

        String said =
                guide.host().run("""
                mkdir etc/barbican/barbican.conf.d
                printf '[DEFAULT]\\nsql_connection = sqlite:///barbican.sqlite\\ndb_auto_create = true\\n' \\
                    >etc/barbican/barbican.conf.d/database.conf
                HOME=$PWD/etc/barbican /usr/bin/python3\s""" + Repository.resolve("ops/system-tests/src/test/resources/barbican-kmip.py"));

        assertThat(said)
                .contains(
                        "stored private dsa 1024",
                        "generated rsa 2048",
                        "generated aes 256 with 32 bytes",
                        "generated desede 192 with 24 bytes");
        assertThat(Files.readString(root.resolve("barbican.sqlite"), StandardCharsets.ISO_8859_1))
                .contains("KMIPSecretStore");
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void anApplianceGetsRsaAtOnceAndOlderSuitesOnlyWithTheSetting() throws IOException {
        Guide guide = onboarded(PRODUCTS, ONLY_RSA);
        ProgramHost host = guide.host();
        String gcm = "-cipher ECDHE-RSA-AES256-GCM-SHA384";
        Guide old = guide.with(gcm, OF_THE_PROFILES);

        assertThat(guide.follow(ONLY_RSA)).contains("Ciphersuite: ECDHE-RSA-AES256-GCM-SHA384", "Verification: OK");
        assertThat(guide.with(gcm, "").follow(ONLY_RSA)).contains("Ciphersuite: ECDHE-ECDSA");
        assertThatThrownBy(() -> old.follow(ONLY_RSA)).hasMessageContaining("handshake failure");
        await().untilAsserted(() -> assertThat(cluster.log("n1")).contains("kmip.older-cipher-suites"));

        restartWith(guide, "Older cipher suites");

        assertThat(old.follow(ONLY_RSA)).contains("Ciphersuite: AES256-SHA256", "Verification: OK");
        assertThat(guide.with(gcm, "-cipher ECDHE-RSA-AES128-SHA").follow(ONLY_RSA))
                .contains("Verification: OK");
        assertThatThrownBy(() -> old.with(":" + cluster.kmipPort("n1"), ":" + cluster.kmsPort("n1"))
                        .follow(ONLY_RSA))
                .hasMessageContaining("protocol version");
        Guide strict = guide.with(gcm, WITHOUT_ECDSA);
        assertThatThrownBy(() -> strict.follow(ONLY_RSA)).hasMessageContaining("chain too long");

        host.run("mkdir -p etc/craton-hsm");
        restartWith(guide.with("DNS:", "IP:"), "A certificate for the KMIP port");

        assertThat(strict.with("kmip/ca.pem", "craton-hsm/kmip.pem").follow(ONLY_RSA))
                .contains("Verification: OK");
        assertThat(host.run("curl -fsS --cacert etc/kmip/ca.pem " + cluster.kmsUrl("n1") + "/healthz; echo trusted"))
                .contains("trusted");
        assertThat(AdminProgram.demo(cluster, root).done("cluster certificates"))
                .contains("kmip");
    }

    private void restartWith(Guide guide, String heading) throws IOException {
        guide.follow(heading);
        Files.writeString(
                cluster.home().resolve("n1/node.conf"),
                Files.readString(root.resolve("etc/craton-hsm/node.conf")),
                StandardOpenOption.APPEND);
        cluster.craton("kill", "n1");
        cluster.craton("start", "n1");
        cluster.awaitKmsHealth("n1", 200);
    }
}

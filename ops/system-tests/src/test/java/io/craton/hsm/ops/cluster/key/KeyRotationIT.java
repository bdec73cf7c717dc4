package io.craton.hsm.ops.cluster.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ClientCommand;
import io.craton.hsm.ops.cluster.DocumentedPage;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests docs/operate/key-rotation.md and key-inventory.md, and what real clients see of a rotated key. */
@Tag("cluster")
@Timeout(600)
@Tag("full")
class KeyRotationIT {
    private static final Duration DEADLINE = Duration.ofMinutes(2);

    /** Signs with the key that a URI finds by its label, and checks the signature against the new certificate. */
    private static final String OPENSSL = """
            openssl dgst -sha256 -engine pkcs11 -keyform engine -out www.sig \\
                -sign "pkcs11:token=$TOKEN;object=www;type=private?pin-value=$(cat "$PIN_FILE")" www.csr
            openssl x509 -in www.pem -pubkey -noout > www.pub
            openssl dgst -sha256 -verify www.pub -signature www.sig www.csr
            """;

    @TempDir
    private Path directory;

    @Test
    void everyCommandOfThePagesWorksAndOpenSslGetsTheNewVersion() throws IOException {
        TestCluster cluster = TestCluster.shared().withOwnToken("rotation-page");
        AdminProgram admin = AdminProgram.demo(cluster, directory);
        StringBuilder output = new StringBuilder();

        for (String command : (DocumentedPage.commands("docs/operate/key-rotation.md")
                        + DocumentedPage.commands("docs/operate/key-inventory.md"))
                .lines()
                .toList()) {
            output.append(run(cluster, admin, command));
        }
        output.append(shell(cluster, OPENSSL));

        assertThat(output).contains("orders.v1", "is staged", "is now current", "quantum-vulnerable", "Verified OK");
        String bom = Files.readString(directory.resolve("cbom.json"));
        assertThat(bom).contains("www.v1", "algorithm/EC-P-256", "algorithm/AES-256");
        assertThat(CbomSchema.errors(bom)).isEmpty();
        assertThat(CbomSchema.errors(bom.replace("secret-key", "secret")))
                .as("the schema is applied")
                .isNotEmpty();
        assertThat(admin.run("key inventory --policy cnsa-2 --fail-on violation" + login(cluster))
                        .exitCode())
                .isEqualTo(ExitCode.POLICY_FINDING);
    }

    @Test
    @Tag("long")
    void rotatesOnScheduleAfterTheLeaderHasFailedAndJavaSeesEveryVersion() throws IOException {
        try (TestCluster cluster = TestCluster.up(3)) {
            AdminProgram admin = AdminProgram.demo(cluster, directory);
            admin.doneWhenAvailable("key generate --type aes --label orders" + login(cluster));
            admin.doneWhenAvailable(
                    "key rotation set orders --every 1d --first 10s --overlap 1s --yes" + login(cluster));
            cluster.signal(cluster.settledLeader(), "KILL");

            // The demo token is unattended, so nobody has to log in.
            await().atMost(DEADLINE)
                    .pollInterval(Duration.ofSeconds(2))
                    .untilAsserted(() ->
                            assertThat(admin.run("key inventory").out()).containsPattern("orders.v1 .* decrypt-only"));

            await().atMost(DEADLINE)
                    .pollInterval(Duration.ofSeconds(2))
                    .untilAsserted(() -> assertThat(admin.run("audit search --operation RotateKey")
                                    .out())
                            .contains("RotateKey"));
            Path provider = Files.writeString(
                    directory.resolve("java.conf"), "name = Craton\nslotListIndex = 0\nlibrary = " + cluster.module());
            String aliases = ClientCommand.of(
                            cluster,
                            Path.of(System.getProperty("java.home"), "bin", "keytool")
                                    .toString())
                    .and("-list", "-keystore", "NONE", "-storetype", "PKCS11", "-storepass:file", cluster.pinFile())
                    .and("-addprovider", "SunPKCS11", "-providerarg", provider)
                    .run();
            assertThat(aliases)
                    .contains("orders, SecretKeyEntry", "orders.v1, SecretKeyEntry")
                    .doesNotContain("orders.v2");
        }
    }

    /** Runs craton-admin in this process, which saves a start of Java for each command. */
    private String run(TestCluster cluster, AdminProgram admin, String command) throws IOException {
        if (command.startsWith("key()")) {
            return "";
        }
        if (command.startsWith("openssl ")) {
            return shell(cluster, command);
        }
        List<String> parts = List.of(
                command.replace(" www.pem", " " + directory.resolve("www.pem")).split(" > ", -1));
        String words = parts.getFirst();
        String output =
                admin.done(words.startsWith("key ") ? words + login(cluster) : words.replace("craton-admin ", ""));
        if (parts.size() > 1) {
            Files.writeString(directory.resolve(parts.getLast()), output);
        }
        return output;
    }

    private String shell(TestCluster cluster, String script) {
        return ClientCommand.of(cluster, "env", "TOKEN=" + cluster.token(), "PIN_FILE=" + cluster.pinFile())
                .and("bash", "-ec", "cd '" + directory + "'\n" + script)
                .run();
    }

    private static String login(TestCluster cluster) {
        return " --slot " + cluster.slot() + " --pin-file " + cluster.pinFile();
    }
}

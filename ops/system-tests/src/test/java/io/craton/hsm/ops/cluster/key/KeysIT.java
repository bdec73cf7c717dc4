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
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests docs/operate/keys.md, and the statistics of a key that is used through several nodes. */
@Tag("cluster")
@Timeout(400)
@Tag("full")
class KeysIT {
    private static final Duration DEADLINE = Duration.ofMinutes(2);

    @TempDir
    private Path directory;

    @Test
    void everyCommandOfThePageWorks() throws IOException {
        TestCluster cluster = TestCluster.shared().withOwnToken("keys-page");

        String output = DocumentedPage.run("docs/operate/keys.md", cluster, directory);

        assertThat(output).contains("BEGIN CERTIFICATE", "by demo", "Destroyed ");
        assertThat(directory.resolve("shop.pub")).content().startsWith("-----BEGIN PUBLIC KEY-----");
    }

    @Test
    void addsUpTheUsesOnAllNodes() throws IOException {
        TestCluster cluster = TestCluster.shared().withOwnToken("keys-uses");
        AdminProgram admin = AdminProgram.demo(cluster, directory);
        generate(cluster, admin);

        for (String node : cluster.nodes()) {
            sign(cluster, node, directory);
        }

        awaitUses(cluster, admin, 3);
        assertThat(admin.done("key busiest --limit 100"))
                .containsPattern(cluster.token() + " +(counted|with handle \\d+) ");
        AdminProgram.Ended unconfirmed = admin.run("key destroy counted" + login(cluster));
        assertThat(unconfirmed.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(unconfirmed.err())
                .contains("the public key \"counted\"", "3 recorded uses, most recently by application");
    }

    static void generate(TestCluster cluster, AdminProgram admin) {
        admin.done("key generate --type ec --label counted --id 0c" + login(cluster));
    }

    static void sign(TestCluster cluster, String node, Path directory) throws IOException {
        ClientCommand command = ClientCommand.pkcs11Tool(cluster, "--sign", "--mechanism", "ECDSA", "--id", "0c")
                .and(
                        "--input-file",
                        Files.write(directory.resolve("digest"), new byte[32]),
                        "--output-file",
                        directory.resolve("signature"));
        cluster.run(
                Map.of("CRATON_HSM_CONFIG", cluster.clientConfiguration(node).toString()),
                DEADLINE,
                command.words().toArray(String[]::new));
    }

    static void awaitUses(TestCluster cluster, AdminProgram admin, int uses) {
        await().atMost(DEADLINE)
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(admin.json("key show counted" + login(cluster))
                                .at("/key/uses")
                                .asInt())
                        .isEqualTo(uses));
    }

    private static String login(TestCluster cluster) {
        return " --slot " + cluster.slot() + " --pin-file " + cluster.pinFile();
    }
}

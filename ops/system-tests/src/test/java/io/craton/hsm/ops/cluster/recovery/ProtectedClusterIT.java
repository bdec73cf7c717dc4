package io.craton.hsm.ops.cluster.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.feature.BuildLevel;
import io.craton.hsm.crypto.seal.ProtectedKeyFile;
import io.craton.hsm.ops.api.status.NodeReport;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.AuditLogs;
import io.craton.hsm.ops.cluster.LoopClient;
import io.craton.hsm.ops.cluster.LoopClient.Operation;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sealed starts and switches of the protection, on three nodes that each have their own key file. */
@Tag("long")
@Tag("own-cluster")
@Timeout(900)
public class ProtectedClusterIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    @TempDir
    private Path directory;

    private TestCluster cluster;
    private AdminProgram admin;
    private Path passphrase;

    @BeforeEach
    void start() throws IOException {
        cluster = TestCluster.up(3, KeyReplacementIT::giveEachNodeItsOwnFile);
        admin = AdminProgram.demo(cluster, directory);
        passphrase = Files.writeString(directory.resolve("passphrase"), "correct horse battery staple\n");
        awaitLevel(admin);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    public static void awaitLevel(AdminProgram admin) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(
                                admin.json("cluster status").path("level").asInt())
                        .isEqualTo(BuildLevel.get()));
    }

    private String withShares() {
        return "cluster key protect shares --yes --threshold 2 --shares 3 --share-directory "
                + directory.resolve("shares");
    }

    private String withPassphrase() {
        return "cluster key protect passphrase --yes --passphrase-file " + passphrase;
    }

    private Path share(int number) {
        return directory.resolve("shares/share-" + number + ".txt");
    }

    private AdminProgram.Ended on(String node, String command) {
        return admin.run(command + " --endpoint " + ApiClient.url(cluster.home(), node));
    }

    private void awaitComplete() {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(admin.json("cluster key protection")
                                .path("complete")
                                .asBoolean())
                        .isTrue());
    }

    @Test
    void startsSealedAndAddsUpSharesFromDifferentNodes() throws Exception {
        admin.done(withShares() + " --timeout 120");
        assertThat(admin.json("cluster key protection").findValuesAsText("plainCopy"))
                .containsOnly("false");
        cluster.killAll();
        assertThat(cluster.craton("up")).contains("craton-admin unseal").doesNotContain("is ready");
        assertThat(cluster.status()).extracting(NodeReport::state).containsOnly("sealed");
        assertReportsSealed("n2");

        assertThat(on("n1", "unseal --unseal-file " + share(1)).out()).contains("1 of 2", "Still sealed: n1, n2, n3");
        AdminProgram.Ended invalid = on("n2", "unseal --unseal-file " + forged(share(2)));
        assertThat(invalid.exitCode()).isEqualTo(ExitCode.DENIED);
        assertThat(invalid.err()).contains("Share 2 is invalid");
        assertThat(on("n3", "unseal --unseal-file " + share(3)).out()).contains("Unsealed: n1, n2, n3");
        cluster.awaitService();

        cluster.craton("kill", "n1");
        cluster.craton("start", "n1");
        await().atMost(PATIENCE).until(() -> admin.run("status").out().matches("(?s).*n1 +sealed.*"));
        try (ApiClient api = ApiClient.demo(cluster.home(), "n3")) {
            await().atMost(PATIENCE)
                    .until(() -> api.get("/metrics").body().contains("craton_peer_sealed{id=\"n1\"} 1"));
        }
        admin.done("backup create");
        assertThat(on("n2", "unseal --unseal-file " + share(2)).out()).contains("Still sealed: n1");
        assertThat(on("n3", "unseal --unseal-file " + share(3)).out()).contains("Unsealed: n1");
        cluster.awaitService();

        AuditLogs logs = new AuditLogs(cluster);
        assertThat(logs.find("cluster-key.unseal")).hasSize(4);
        assertThat(logs.find("UnsealNode")).hasSize(4);
        logs.awaitVerified();
    }

    private void assertReportsSealed(String node) {
        try (ApiClient api = ApiClient.anonymous(cluster.home(), node)) {
            assertThat(api.get("/health/live").status()).isEqualTo(200);
            assertThat(api.get("/health/ready").status()).isEqualTo(503);
            assertThat(api.get("/health/sealed").body()).contains("2 of 3 shares");
            assertThat(api.get("/metrics").body()).contains("craton_node_sealed 1");
        }
        assertThat(on(node, "status").err()).contains("is sealed", "craton-admin unseal");
    }

    /** Changes the value and corrects the checksum, so that only the set can tell. */
    private Path forged(Path share) throws IOException {
        String text = Files.readString(share).strip();
        int end = text.lastIndexOf('-');
        String body = text.substring(0, end - 1) + (text.charAt(end - 1) == '0' ? "1-" : "0-");
        byte[] check = Sha256.newDigest().digest(body.getBytes(StandardCharsets.US_ASCII));
        return Files.writeString(
                directory.resolve("forged"), body + HexFormat.of().formatHex(check, 0, 4));
    }

    @Test
    void switchesWhileAClientSignsAndNodesAreKilled() {
        LoopClient signer = cluster.loop(cluster.preferring("n1"), "sign", "sign", 800);
        signer.awaitOperationsAfter(System.nanoTime(), 10);

        // n2 dies while it applies the switch, and starts with whichever file it has.
        admin.run(withPassphrase() + " --timeout 0");
        cluster.craton("kill", "n2");
        cluster.craton("start", "n2");
        on("n2", "unseal --unseal-file " + passphrase);
        cluster.awaitService();
        awaitComplete();

        // n3 misses a switch, and is unsealed with the new secret.
        cluster.craton("kill", "n3");
        assertThat(admin.runApproved(cluster, withShares() + " --timeout 12").out())
                .containsPattern("n3 +passphrase +no +switch pending");
        cluster.craton("start", "n3");
        on("n1", "unseal --unseal-file " + share(1));
        assertThat(on("n2", "unseal --unseal-file " + share(2)).out()).contains("Unsealed: n3");
        cluster.awaitService();
        awaitComplete();

        // n1 misses the switch back to a plain file, and needs no secret.
        cluster.craton("kill", "n1");
        await().atMost(PATIENCE)
                .until(() -> admin.runApproved(cluster, "cluster key protect file --yes --timeout 0")
                        .out()
                        .contains("Protection: file"));
        cluster.craton("start", "n1");
        cluster.awaitService();
        awaitComplete();

        signer.stop();
        assertThat(signer.operations()).hasSizeGreaterThan(100).allMatch(Operation::succeeded);
    }

    @Test
    void replacesTheKeyWhileProtected() throws IOException {
        admin.done(withPassphrase() + " --timeout 120");
        admin.done("cluster key begin");
        await().atMost(PATIENCE).until(() -> admin.run("cluster key activate").exitCode() == ExitCode.OK);
        admin.done("cluster key finish --yes");

        for (String node : NODES) {
            await().atMost(PATIENCE)
                    .until(() -> ProtectedKeyFile.read(keyFile(node))
                                    .orElseThrow()
                                    .challenges()
                                    .size()
                            == 1);
        }
        Files.writeString(
                configuration("n1"), "cluster.key-protection.unseal-peers = true\n", StandardOpenOption.APPEND);
        cluster.killAll();
        cluster.craton("up");
        admin.done("unseal --unseal-file " + passphrase);
        cluster.awaitService();
        cluster.craton("kill", "n2");
        cluster.craton("start", "n2");
        cluster.awaitService();
    }

    @Test
    void restoresABackupFromBeforeTheProtectionAndStaysProtected() throws IOException {
        Path made = Path.of(admin.json("backup create").path("file").asText());
        String backup = Files.copy(made, directory.resolve("copy.backup")).toString();
        admin.done(withShares() + " --timeout 120");
        cluster.killAll();
        Files.move(cluster.home().resolve("n1/data"), cluster.home().resolve("n1/lost"));
        String configuration = configuration("n1").toString();

        assertThat(cluster.cratonExpectingFailure("restore", "--config", configuration, "--check", backup))
                .contains("--unseal-file");
        cluster.craton(
                "restore", "--config", configuration, "--unseal-file=" + share(1), "--unseal-file=" + share(3), backup);
        cluster.craton("start", "n1");
        admin.done("unseal --unseal-file " + share(2));
        admin.done("unseal --unseal-file " + share(3));

        await().atMost(PATIENCE)
                .until(() -> admin.run("cluster key protection").out().matches("(?s)Protection: shares.*up to date.*"));
        assertThat(ProtectedKeyFile.read(keyFile("n1"))).isPresent();
    }

    private Path keyFile(String node) {
        return cluster.home().resolve(node).resolve("cluster.key");
    }

    private Path configuration(String node) {
        return cluster.home().resolve(node).resolve("node.conf");
    }
}

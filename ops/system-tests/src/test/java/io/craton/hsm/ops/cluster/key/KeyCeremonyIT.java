package io.craton.hsm.ops.cluster.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.SoftHsm;
import io.craton.hsm.core.SoftwareTpm;
import io.craton.hsm.ops.api.status.NodeReport;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.DocumentedPage;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.cluster.recovery.ProtectedClusterIT;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests docs/advanced/key-ceremonies.md and the protection of the cluster key by a device, on one node. */
@Tag("long")
@Tag("own-cluster")
@Timeout(900)
class KeyCeremonyIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    private Path directory;

    private static void configure(Path home, String settings) throws IOException {
        Files.writeString(home.resolve("n1/node.conf"), settings + "\n", StandardOpenOption.APPEND);
    }

    private AdminProgram admin(TestCluster cluster) {
        AdminProgram admin = AdminProgram.demo(cluster, directory);
        ProtectedClusterIT.awaitLevel(admin);
        return admin;
    }

    private static void restart(TestCluster cluster, String state) {

        cluster.killAll();
        cluster.start("n1", Map.of());
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(cluster.status())
                        .extracting(NodeReport::state)
                        .containsOnly(state));
    }

    private void unseal(TestCluster cluster, AdminProgram admin, String... custodians) throws IOException {
        for (String name : custodians) {
            String share = admin.done("ceremony open " + directory.resolve("ceremony/" + name + ".share")
                    + " --key-file " + directory.resolve(name + ".key"));
            admin.done("unseal --unseal-file " + Files.writeString(directory.resolve("opened"), share));
        }
        cluster.awaitService();
    }

    @Test
    void sharesOfTheDocumentedCeremonyUnseal() throws IOException {
        try (TestCluster cluster = TestCluster.up(1)) {
            AdminProgram admin = admin(cluster);

            assertThat(DocumentedPage.run("docs/advanced/key-ceremonies.md", cluster, directory))
                    .contains("Nothing was changed", "carol has confirmed share 3", "Protection: shares (2 of 3");
            assertThat(directory.resolve("ceremony/transcript.json"))
                    .content()
                    .contains("certificate:demo", "Dana Example", "\"complete\" : true");

            restart(cluster, "sealed");
            unseal(cluster, admin, "carol", "alice");
            admin.done("ceremony transcript " + directory.resolve("ceremony"));
            admin.doneApproved(cluster, "cluster key protect file --yes");
            assertThat(admin.run("ceremony transcript " + directory.resolve("ceremony"))
                            .err())
                    .contains("are not in use");
        }
    }

    @Test
    void tpmStartsTheNodeAndSharesReplaceALostTpm() throws Exception {
        Path state = directory.resolve("tpm");
        SoftwareTpm tpm = new SoftwareTpm(state);
        String settings = "cluster.key-protection.tpm { tcti = \"" + tpm.tcti() + "\", pcrs = [7] }\n"
                + "admin.operators.roles += { group = \"ou=officers\", roles = [ approver, security-officer ] }";
        try (tpm;
                TestCluster cluster = TestCluster.up(1, home -> configure(home, settings))) {
            AdminProgram admin = admin(cluster);
            runApprovedCeremony(cluster, admin);
            restart(cluster, "serving");

            tpm.run("clear -c p");
            restart(cluster, "sealed");
            Path keyFile = NodeConfiguration.load(cluster.home().resolve("n1/node.conf"))
                    .cluster()
                    .keyFile();
            byte[] ofClearedTpm = Files.readAllBytes(keyFile);
            unseal(cluster, admin, "alice", "bob");
            await().atMost(PATIENCE).until(() -> !Arrays.equals(Files.readAllBytes(keyFile), ofClearedTpm));
            restart(cluster, "serving");
        }
    }

    private void runApprovedCeremony(TestCluster cluster, AdminProgram admin) throws Exception {
        String keys = "for n in alice bob; do openssl genpkey -algorithm RSA -out $n.key;"
                + " openssl req -x509 -key $n.key -subj /CN=$n -out $n.pem; done";
        cluster.run(Map.of(), PATIENCE, "bash", "-ec", "cd '" + directory + "'; " + keys);
        Path plan = Files.writeString(directory.resolve("plan.json"), """
            {"title": "TPM", "cluster": "%s", "protection": "tpm", "threshold": 2, "custodians": [
              {"name": "alice", "publicKey": "alice.pem"}, {"name": "bob", "publicKey": "bob.pem"}]}
            """.formatted(
                        admin.json("cluster status").path("name").asText()));
        AdminProgram.Ended unprepared = admin.run("ceremony run --dry-run " + plan);
        assertThat(unprepared.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(unprepared.err()).contains("no attestation key");
        admin.done("attest certify --self-signed");
        cluster.makeOperator("approver", "officers");
        admin.done("approval require cluster 1");

        Path out = directory.resolve("ceremony");
        var ceremony = CompletableFuture.supplyAsync(() -> admin.done("ceremony run --yes --out " + out + " " + plan));
        for (String name : new String[] {"alice", "bob"}) {
            await().atMost(PATIENCE)
                    .failFast(() -> assertThat(ceremony).isNotDone())
                    .until(() -> Files.exists(out.resolve(name + ".share")));
            Files.writeString(
                    out.resolve(name + ".confirmation"),
                    admin.done("ceremony confirm " + out.resolve(name + ".share") + " --key-file "
                            + directory.resolve(name + ".key")));
        }
        String request = await().atMost(PATIENCE)
                .until(
                        () -> admin.json("approval list")
                                .at("/approvals/0/approval")
                                .asText(),
                        id -> !id.isEmpty());
        Path approver = cluster.home().resolve("operators/approver");
        admin.done("approval approve " + request + " --certificate " + approver + ".pem --private-key " + approver
                + ".key");
        assertThat(ceremony.get(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                .contains("Protection: tpm, recovery with shares");
    }

    @Test
    void externalModuleStartsTheNodeWhileItHasTheKey() throws Exception {
        SoftHsm store = SoftHsm.create(directory.resolve("softhsm"));
        store.run("p11 --keygen --key-type AES:32 --sensitive --usage-decrypt --label craton-seal");
        Path pin = Files.writeString(directory.resolve("seal.pin"), SoftHsm.PIN);
        Files.setPosixFilePermissions(pin, PosixFilePermissions.fromString("rw-------"));
        Path passphrase = Files.writeString(directory.resolve("passphrase"), "correct horse battery staple\n");
        String settings =
                "cluster.key-protection.pkcs11 { module = %s, token = %s, key = craton-seal, pin-file = \"%s\", environment %s }"
                        .formatted(SoftHsm.MODULE, SoftHsm.LABEL, pin, store.environment());
        try (TestCluster cluster = TestCluster.up(1, home -> configure(home, settings))) {
            AdminProgram admin = admin(cluster);
            admin.done("cluster key protect pkcs11 --yes --passphrase-file " + passphrase);
            restart(cluster, "serving");

            store.run("p11 --delete-object --type secrkey --label craton-seal");
            restart(cluster, "sealed");
            admin.done("unseal --unseal-file " + passphrase);
            cluster.awaitService();
        }
    }
}

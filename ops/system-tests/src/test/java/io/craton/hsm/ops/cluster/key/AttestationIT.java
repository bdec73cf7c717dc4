package io.craton.hsm.ops.cluster.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.DocumentedPage;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the pages on attestation and transfer on one node, and checks the statements with other programs. */
@Tag("own-node")
@Timeout(400)
@SuppressWarnings("NullAway.Init")
class AttestationIT {
    private static final Duration DEADLINE = Duration.ofMinutes(5);

    @TempDir
    private static Path directory;

    private static TestCluster cluster;
    private static AdminProgram admin;
    private static String output;
    private static String nonce;

    @BeforeAll
    static void runThePage() throws IOException {
        cluster = TestCluster.up(1);
        admin = AdminProgram.demo(cluster, directory);
        awaitLevel(admin);
        output = shell(DocumentedPage.commands("docs/advanced/attestation.md") + "echo -n \"$nonce\" > nonce");
        nonce = Files.readString(directory.resolve("nonce"));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    static void awaitLevel(AdminProgram operator) {
        await().atMost(DEADLINE).until(() -> operator.run("attest csr").exitCode() == ExitCode.OK);
    }

    @Test
    void linksAStatementToTheAuditLog() {
        assertThat(output).contains("The statement is valid.", "sign 1000 in total; 0 used");
        // A busy node may not find the record in time, and then signs without it.
        Path again = directory.resolve("again.pem");
        await().atMost(DEADLINE).untilAsserted(() -> {
            Files.writeString(
                    again,
                    admin.done("key attest release --token " + cluster.token() + " --pin-file " + cluster.pinFile()));
            assertThat(admin.done("attest verify --trusted-ca " + directory.resolve("ca.pem") + " " + again))
                    .containsPattern("Created: .*, audit record \\d+ of n1");
        });
        String digest =
                shell("openssl x509 -in statement.pem -outform DER | sha256sum").substring(0, 64);
        assertThat(admin.done("audit search --operation key.attest -o json")).contains(digest);
    }

    @Test
    void opensslAcceptsAStatementButNotForTlsOrAsACa() {
        String verify = "openssl verify -CAfile ca.pem -untrusted statement.pem ";

        assertThat(shell(verify + "statement.pem")).contains("OK");
        for (String purpose : List.of("sslclient", "sslserver", "smimesign")) {
            assertThat(shell("! " + verify + "-purpose " + purpose + " statement.pem 2>&1"))
                    .contains("certificate purpose");
        }
        assertThat(shell("openssl x509 -in statement.pem -noout -text")).contains("CA:FALSE");
    }

    @Test
    void rejectsAStatementThatIsNotWhatTheVerifierExpects() {
        shell("openssl genpkey -algorithm ed25519 -out other.key; openssl pkey -in other.key -pubout -out other.pub;"
                + " openssl req -x509 -key other.key -subj /CN=Test -out other.pem");

        assertRejected("ca.pem", "--nonce 0123456789", "nonce");
        assertRejected("ca.pem", "--public-key " + directory.resolve("other.pub"), "not about this public key");
        assertRejected(
                "ca.pem",
                "--require generated,approved-mode,transport-key",
                "requirements: approved-mode, transport-key");
        assertRejected("ca.pem", "--type key-usage", "its type is");
        assertRejected("ca.pem", "--document " + directory.resolve("nonce"), "not about this document");
        assertRejected("ca.pem", "--at 2999-01-01T00:00:00Z", "valid only");
        assertRejected("other.pem", "", "trusted CA");
    }

    @Test
    void theExampleInPythonVerifiesAStatement() throws IOException {
        assumeTrue(shell("/usr/bin/python3 -c 'import cryptography; print(\"found\")' 2>&1 || true")
                .startsWith("found"));
        Files.writeString(
                directory.resolve("verify.py"), DocumentedPage.blocks("docs/advanced/attestation.md", "python"));
        String command = "/usr/bin/python3 verify.py ca.pem statement.pem release.csr ";

        assertThat(shell(command + nonce)).contains("never extractable");
        assertThat(shell("! " + command + "0123456789 2>&1")).contains("rejected: nonce");
    }

    @Test
    void everyCommandOfThePageOnTransferWorks() throws IOException {
        assertThat(shell(DocumentedPage.blocks("docs/advanced/key-transfer.md", "")))
                .contains("Imported the key \"invoices\"", "Token \"standby\" has a copy of the key");
    }

    private static void assertRejected(String authority, String options, String reason) {
        AdminProgram.Ended ended = admin.run("attest verify --trusted-ca " + directory.resolve(authority) + " "
                + options + " " + directory.resolve("statement.pem"));

        assertThat(ended.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(ended.err()).contains(reason);
    }

    private static String shell(String script) {
        return DocumentedPage.shell(script, cluster, directory);
    }
}

package io.craton.hsm.ops.packaging;

import static io.craton.hsm.ops.cluster.DocumentedPage.blocks;
import static io.craton.hsm.ops.cluster.DocumentedPage.commands;
import static io.craton.hsm.ops.cluster.DocumentedPage.examples;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The pages about daily tasks. */
@Tag("full")
@Tag("own-cluster")
class OperatorPagesIT extends PackagedPages {
    /** Leaves out the commands that match, because they need something that only the reader has. */
    private static String without(String pattern, String script) {
        return script.replace("\\\n", " ")
                .lines()
                .filter(line -> !line.matches(".*(" + pattern + ").*"))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    @Test
    void keysAreGeneratedCertifiedAndDestroyed() throws IOException {
        assertThat(run(commands(page("keys")))).contains("BEGIN CERTIFICATE", "Destroyed ");
    }

    @Test
    void keysAreImportedAndExported() throws IOException {
        assertThat(run(commands(page("import-export")))).contains("friendlyName: mail");
    }

    @Test
    void keysAreRotatedAndListedInAnInventory() throws IOException {
        // Whether the policy is met depends on the keys that other pages have left.
        String inventory = commands(page("key-inventory")).replace("--fail-on violation", "");

        assertThat(run(commands(page("key-rotation")) + inventory)).contains("is now current", "quantum-vulnerable");
    }

    @Test
    void keysAreAttestedTransferredAndFoundInTheAuditLog() throws IOException {
        String searches = without("--verify", examples(page("who-used-a-key"))).replace("--month last", "--since 1h");
        String transfer = blocks("docs/advanced/key-transfer.md", "");

        assertThat(run(commands("docs/advanced/attestation.md") + transfer + searches))
                .contains("Signed by", "Imported the key \"invoices\"");
    }

    @Test
    void tokensAreManaged() throws IOException {
        // The page renames the token, but continues with the first label.
        String script = (examples(page("tokens")) + examples(page("pins")))
                .replace("--label billing", "--label payments")
                .replaceAll("token unattended \\w+", "$0 --yes --pin-file \\$CRATON_USER_PIN_FILE")
                .replace(
                        "pin reset", "pin reset --so-pin-file $CRATON_SO_PIN_FILE --new-pin-file $CRATON_USER_PIN_FILE")
                .replace(
                        "token create",
                        "token create --so-pin-file $CRATON_SO_PIN_FILE --pin-file $CRATON_USER_PIN_FILE");

        assertThat(run(without("force-init|token delete|change-so|--application", script)))
                .contains("payments");
    }

    @Test
    void applicationsAreRegisteredAndRevoked() throws IOException {
        // CredentialsIT has the files and the ID that these commands need.
        String script =
                without("jwt|revoke shop ID", commands(page("applications"))).replace("payments", "$CRATON_TOKEN");

        assertThat(run(script)).contains("reports", "session-*");
    }

    @Test
    void operatorsGetCertificatesAndRoles() throws IOException {
        String certificates = without("login|--serial|craton-hsm ", examples(page("operator-certificates")))
                .replace("--pkcs12", "")
                .replace("certificate revoke", "certificate revoke --yes");
        String roles = without("corp|sso|second-factor|require|login|--name alice", examples(page("operators")))
                .replace("--token payments", "--token $CRATON_TOKEN");

        // The page renews the operator's own certificate, which the other pages need.
        String ownCopy = "cp $CRATON_ADMIN_CERTIFICATE own.pem; export CRATON_ADMIN_CERTIFICATE=$PWD/own.pem\n";

        assertThat(run(ownCopy + certificates + roles + "ls")).contains("alice.key", "prometheus.pem");
    }

    @Test
    void backupsLogsAndSupportBundlesAreWritten() throws IOException {
        String backups = without("token ", blocks(page("backups"), "sh"));
        String logs = blocks(page("running-nodes"), "sh");

        assertThat(run(backups + logs + "craton-admin support-bundle --out support.zip; ls"))
                .contains("demo.backup", "support.zip");
    }
}

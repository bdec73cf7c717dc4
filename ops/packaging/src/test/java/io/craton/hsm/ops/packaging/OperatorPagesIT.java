package io.craton.hsm.ops.packaging;

import static io.craton.hsm.ops.cluster.DocumentedPage.approving;
import static io.craton.hsm.ops.cluster.DocumentedPage.blocks;
import static io.craton.hsm.ops.cluster.DocumentedPage.commands;
import static io.craton.hsm.ops.cluster.DocumentedPage.examples;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/**
 * Runs the commands of the operators' pages with the installed packages, on a system without Java. The tests of the
 * source tree check what the commands do; this one finds what the packages lack. Where a page has {@code bin/craton},
 * it runs {@code craton-hsm demo}.
 */
@Tag("full")
@Tag("own-cluster")
@Timeout(1_200)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OperatorPagesIT {
    /** For pages that change the cluster in a way that others would notice. */
    private static final int LATE = Order.DEFAULT + 1;

    private static final String SOURCE_TREE = """
            mkdir -p /root/bin
            ln -s /usr/bin/craton-admin /root/bin/
            printf '#!/bin/sh\\nexec craton-hsm demo "$@"\\n' >/root/bin/craton
            chmod +x /root/bin/craton
            """;

    private static final String PROLOGUE = """
            export HOME=$(mktemp -d) CRATON_HOME=/root/demo
            cd $HOME
            ln -s /root/bin bin
            eval "$(bin/craton env)"
            trap 'echo "Failed: $BASH_COMMAND"' ERR
            exec 2>&1
            """;

    private static RootFileSystem system;

    @BeforeAll
    static void install() {
        system = RootFileSystem.named("operator").with("openssl").start();
        system.install(Packages.deb("node-deb"), Packages.deb("admin-deb"));
        system.run("/usr/lib/craton-hsm-admin/bin/create-cache").succeeds();
        system.shell(SOURCE_TREE).succeeds();
        run("craton-hsm demo --nodes 1");
        await().atMost(Result.DEADLINE)
                .until(() -> run("craton-admin application list -o json").matches("(?s).*\"replicated\" ?: ?true.*"));
    }

    @AfterAll
    static void remove() {
        if (system != null) {
            system.close();
        }
    }

    /** Runs a script in a new directory until a command fails, and returns the output. */
    private static String run(String script) {
        Result result = system.run("bash", "-ec", PROLOGUE + script);
        System.out.println(result.out());
        return result.succeeds().out();
    }

    private static String page(String name) {
        return "docs/operate/" + name + ".md";
    }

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

        assertThat(run(commands(page("attestation")) + blocks(page("key-transfer"), "") + searches))
                .contains("Signed by", "Imported the key \"invoices\"");
    }

    @Test
    void tokensAreManaged() throws IOException {
        // The page renames the token, but continues with the first label.
        String script = examples(page("tokens"))
                .replace("--label billing", "--label payments")
                .replace(
                        "token create",
                        "token create --so-pin-file $CRATON_SO_PIN_FILE --user-pin-file $CRATON_USER_PIN_FILE");

        assertThat(run(without("force-init|token delete|change-so|Continue", script)))
                .contains("payments");
    }

    @Test
    void applicationsAreRegisteredAndRevoked() throws IOException {
        String script = commands(page("applications")).replace("payments", "$CRATON_TOKEN");

        assertThat(run(script)).contains("Web shop");
    }

    @Test
    void operatorsGetCertificatesAndRoles() throws IOException {
        String certificates = without("login|--serial|craton-hsm ", examples(page("operator-certificates")))
                .replace("--pkcs12", "")
                .replace("certificate revoke", "certificate revoke --yes");
        String roles = without("corp|sso|second-factor|require|login|--name alice", examples(page("operators")));

        // The page renews the operator's own certificate, which the other pages need.
        String ownCopy = "cp $CRATON_ADMIN_CERTIFICATE own.pem; export CRATON_ADMIN_CERTIFICATE=$PWD/own.pem\n";

        assertThat(run(ownCopy + certificates + roles + "ls")).contains("alice.key", "prometheus.pem");
    }

    @Test
    void backupsLogsAndSupportBundlesAreWritten() throws IOException {
        String backups = without("token ", blocks(page("backups"), "sh"));

        assertThat(run(backups + blocks(page("logs"), "sh") + "craton-admin support-bundle support.zip; ls"))
                .contains("demo.backup", "support.zip");
    }

    @Test
    @Order(LATE)
    void theClusterKeyIsProtectedAndUnsealed() throws IOException {
        run("bin/craton operator-certificate --group security-officers --group approvers second-officer");
        String approver = approving(Path.of("/root/demo/operators/second-officer"));

        assertThat(run(approver + commands(page("cluster-key-protection"))))
                .contains("Unsealed: n1", "Protection: file");
    }

    @Test
    @Order(LATE + 1)
    void aCeremonyIsHeld() throws IOException {
        // Another page may have created an attestation key.
        String script = commands(page("key-ceremonies")).replace("--self-signed", "--self-signed --yes");

        assertThat(run(script)).contains("carol has confirmed share 3");
    }
}

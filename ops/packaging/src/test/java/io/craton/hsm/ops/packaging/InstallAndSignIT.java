package io.craton.hsm.ops.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumingThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The path from the packages to the first signature. All other tests of the packages are long tests. */
@Tag("own-cluster")
class InstallAndSignIT {
    /** Without systemd, setup asks for the node to be started, and continues when it is run again. */
    private static final int NODE_IS_NOT_RUNNING = 4;

    @Test
    void signsFromAnotherMachineThatHasOnlyTheClientPackage() throws Exception {
        try (RootFileSystem node = RootFileSystem.named("hsm1").start();
                RootFileSystem application =
                        RootFileSystem.named("web").network(node.network()).start()) {
            node.shell("! command -v java mvn gcc openssl").succeeds();
            node.install(Packages.deb("node-deb"), Packages.deb("admin-deb"));
            assertThat(node.run("stat", "-c", "%U %a", "/var/lib/craton-hsm").out())
                    .isEqualTo("craton-hsm 700\n");

            node.run("craton-hsm", "setup", "--host", "127.0.0.1").fails(NODE_IS_NOT_RUNNING);
            NodeService service = node.service("craton-hsm").start().awaitServing();
            assertThat(node.run("craton-hsm", "setup").succeeds().out()).contains("https://127.0.0.1:7110");
            node.run("bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/7110 4<>/dev/tcp/127.0.0.1/5696")
                    .succeeds();
            assertThat(service.log()).contains("integrity=OK");
            servesItsRunbooks(node);

            node.shell("""
                    cd /etc/craton-hsm/ca/operators
                    officer='--certificate security-officer.pem --private-key security-officer.key'
                    craton-admin application onboard web --for pkcs11 --out /root/web --slot 0 --all-keys --allow use,create $officer
                    """).succeeds();
            application.install(Packages.deb("client-deb"));
            node.copy("/root/web/.", application, "/etc/craton-hsm");
            assertThat(application.file("/etc/craton-hsm/client.conf"))
                    .content()
                    .contains("tls://127.0.0.1:7106");
            Signing.withClientPackage(application, node).generateKey().signs();
            appliesAFile(node);
            assumingThat(Files.exists(Path.of("/usr/lib/python3/dist-packages/kmip")), () -> fetchesAKeyOverKmip(node));

            // Only root can read a downloaded backup, but the check runs as the user of the service.
            node.shell("""
                    cd "$(mktemp -d)" && craton-admin backup create && craton-admin backup download --out b.backup &&
                    craton-hsm restore --config /etc/craton-hsm/node.conf --check "$PWD/b.backup"
                    """).succeeds();
        }
    }

    private static void appliesAFile(RootFileSystem node) {
        assertThat(node.shell("""
                        cd /etc/craton-hsm/ca/operators
                        officer='--certificate security-officer.pem --private-key security-officer.key'
                        echo 'applications: {web: {sessions: 50}}' >/root/hsm.yaml
                        craton-admin apply /root/hsm.yaml --yes $officer &&
                        craton-admin apply /root/hsm.yaml --dry-run $officer
                        """).succeeds().out()).containsSubsequence("done", "sessions", "No changes.");
    }

    /** A new node has an alert, because its key file is not protected. */
    private static void servesItsRunbooks(RootFileSystem node) {
        String alerts = await().atMost(Duration.ofMinutes(2))
                .until(() -> node.run("craton-admin", "alerts").out(), text -> text.contains("Runbook:"));
        assertThat(node.file(alerts.replaceFirst("(?s).*Runbook: +([^#]+).*", "$1")))
                .isNotEmptyFile();
        String page = "https://127.0.0.1:7104/help/docs/operate/alerts/README.html#no-quorum";
        assertThat(Result.of("nsenter", "--net=" + node.network(), "curl", "-fsSk", "--noproxy", "*", page)
                        .succeeds()
                        .out())
                .contains("<article");
    }

    /** This machine's PyKMIP joins the network of the node. */
    private static void fetchesAKeyOverKmip(RootFileSystem node) {
        node.shell("""
                cd /etc/craton-hsm/ca/operators
                officer='--certificate security-officer.pem --private-key security-officer.key'
                craton-admin token unattended on --yes --slot 0 --pin-file ../../pins/user.pin $officer
                craton-admin application onboard nas --for pykmip --slot 0 --out /etc/kmip $officer
                sed -i 's|/etc/kmip|%s|' /etc/kmip/pykmip.conf
                """.formatted(node.file("/etc/kmip"))).succeeds();
        String program = """
                from kmip.pie.client import ProxyKmipClient, enums
                with ProxyKmipClient(config_file="%s") as client:
                    print(len(client.get(client.create(enums.CryptographicAlgorithm.AES, 256)).value))
                """.formatted(node.file("/etc/kmip/pykmip.conf"));
        assertThat(Result.of("nsenter", "--net=" + node.network(), "/usr/bin/python3", "-c", program)
                        .succeeds()
                        .out())
                .isEqualTo("32\n");
    }
}

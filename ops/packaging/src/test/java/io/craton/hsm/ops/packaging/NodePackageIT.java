package io.craton.hsm.ops.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The Debian package of the node under a real systemd, from installation to purge. */
@Tag("long")
@Tag("own-cluster")
class NodePackageIT {
    private static final String CLUSTER_KEY = "/etc/craton-hsm/key/cluster.key";

    @Test
    void isHardenedAndDoesNotStartBeforeItIsConfigured() {
        try (RootFileSystem system = installed()) {
            assertThat(property(system, "craton-hsm", "UnitFileState")).isEqualTo("enabled");
            system.run("systemctl", "start", "craton-hsm").succeeds();
            assertThat(property(system, "craton-hsm", "ActiveState")).isEqualTo("inactive");
            assertThat(system.run("craton-hsm", "status").fails(1).err()).contains("craton-hsm setup");
            for (String unit : new String[] {"craton-hsm.service", "craton-hsm@second.service"}) {
                Result verified = system.run("systemd-analyze", "verify", "--man=no", unit);
                assertThat(verified.succeeds().err()).isEmpty();
                // The threshold is ten times the score.
                system.run("systemd-analyze", "security", "--threshold=29", unit)
                        .succeeds();
            }
        }
    }

    @Test
    void describesEveryCommandInItsHelpAndManualPage() {
        try (RootFileSystem system = RootFileSystem.named("hsm1").start()) {
            system.install(Packages.deb("node-deb"));
            String manual = system.run("zcat", "/usr/share/man/man8/craton-hsm.8.gz")
                    .out()
                    .replace("\\-", "-")
                    .replace("\"", "");
            String commands = system.shell("""
                            . /usr/share/bash-completion/completions/craton-hsm
                            COMP_WORDS=(craton-hsm "") COMP_CWORD=1
                            _craton_hsm craton-hsm
                            printf '%s\\n' "${COMPREPLY[@]}"
                            """).succeeds().out();
            assertThat(commands.lines()).contains("setup", "demo", "status").allSatisfy(command -> {
                assertThat(system.run("craton-hsm", command, "--help")
                                .succeeds()
                                .out())
                        .contains("craton-hsm " + command)
                        .doesNotContain("bin/craton");
                assertThat(manual).containsPattern("\\.TP\n\\.BI? " + command + "\\s");
            });
        }
    }

    @Test
    void keepsItsKeysThroughACrashAnUpgradeRemovalAndPurge() throws Exception {
        try (RootFileSystem system = installed()) {
            system.run("craton-hsm", "setup", "--host", "127.0.0.1").succeeds();
            NodeService service = system.service("craton-hsm");
            Signing signing = Signing.withClientPackage(system, system).generateKey();

            system.run("systemctl", "kill", "--signal=KILL", "craton-hsm").succeeds();
            await().atMost(Result.DEADLINE)
                    .until(() -> property(system, "craton-hsm", "NRestarts").equals("1"));
            service.awaitServing();

            Result upgrade = system.install(Packages.deb("node-deb", "--version", "99.0.0"));
            assertThat(upgrade.out()).containsSubsequence("Stopping craton-hsm.service", "Unpacking");
            assertThat(upgrade.err()).contains("Starting craton-hsm.service");
            service.awaitServing();
            signing.signs();

            system.run("dpkg", "--remove", "craton-hsm-node").succeeds();
            assertThat(service.isRunning()).isFalse();
            assertThat(system.file("/usr/lib/craton-hsm")).doesNotExist();
            assertThat(system.run("dpkg", "--purge", "craton-hsm-node")
                            .succeeds()
                            .err())
                    .contains("Keeping the keys and data");

            system.install(Packages.deb("node-deb"));
            system.run("craton-hsm", "node", "--config", "/etc/craton-hsm/node.conf", "--check")
                    .succeeds();
            service.start().awaitServing();
            signing.signs();
        }
    }

    @Test
    void deletesKeysAtPurgeOnlyIfTheAdministratorAgrees() {
        try (RootFileSystem system = RootFileSystem.named("hsm1").start()) {
            for (String answer : new String[] {"", "no", "yes"}) {
                system.install(Packages.deb("node-deb"));
                system.shell("install -D /dev/null %s; touch /var/lib/craton-hsm/data /etc/craton-hsm/client.conf"
                                .formatted(CLUSTER_KEY))
                        .succeeds();
                Result purge = system.shell(
                                "echo %s | DEBIAN_FRONTEND=teletype dpkg --purge craton-hsm-node".formatted(answer))
                        .succeeds();
                assertThat(purge.out()).contains("Delete the keys and data of Craton HSM?");
                assertThat(Files.exists(system.file(CLUSTER_KEY))).isEqualTo(!answer.equals("yes"));
                assertThat(Files.exists(system.file("/var/lib/craton-hsm/data")))
                        .isEqualTo(!answer.equals("yes"));
                assertThat(system.file("/etc/craton-hsm/client.conf")).exists();
            }
        }
    }

    @Test
    void runsANamedInstanceAndDoesNotRestartItWithAWrongConfiguration() throws IOException {
        try (RootFileSystem system = installed()) {
            system.shell("""
                            craton-hsm init --home /root/cluster hsm1 192.0.2.2 192.0.2.3
                            craton-hsm install --new-cluster --instance second /root/cluster/n1
                            systemctl start craton-hsm@second
                            """).succeeds();
            NodeService service = system.service("craton-hsm@second");
            assertThat(system.file("/var/lib/craton-hsm/second")).isNotEmptyDirectory();
            // The node is not serving, because the other two do not exist.
            assertThat(system.run("craton-hsm", "status").fails(1).out())
                    .contains("/run/craton-hsm-second/gateway.sock");
            service.stop();
            assertThat(property(system, "craton-hsm@second", "Result")).isEqualTo("success");

            Path configuration = system.file("/etc/craton-hsm/second/node.conf");
            Files.writeString(configuration, Files.readString(configuration) + "unknown-setting = 1\n");
            system.run("systemctl", "start", "craton-hsm@second").fails(1);
            assertThat(property(system, "craton-hsm@second", "SubState")).isEqualTo("failed");
        }
    }

    private static RootFileSystem installed() {
        RootFileSystem.assumeAvailable();
        Path node = Packages.deb("node-deb");
        Path client = Packages.deb("client-deb");
        RootFileSystem system = RootFileSystem.named("hsm1").systemd().start();
        try {
            system.install(node, client);
            return system;
        } catch (AssertionError e) {
            system.close();
            throw e;
        }
    }

    private static String property(RootFileSystem system, String unit, String name) {
        return system.run("systemctl", "show", "--value", "--property", name, unit)
                .out()
                .strip();
    }
}

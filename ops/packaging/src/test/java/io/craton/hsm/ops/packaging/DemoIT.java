package io.craton.hsm.ops.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code craton-hsm demo} and the start-up cache, on a system that has only the node package. */
@Tag("long")
@Tag("own-cluster")
class DemoIT {
    private static final String HOME = "/home/alice/.local/state/craton-hsm-demo";

    @Test
    void startsAClusterAsAnOrdinaryUserWithTheCacheFromTheInstallation() throws Exception {
        try (RootFileSystem system = RootFileSystem.named("laptop").start()) {
            Result installation =
                    system.run("dpkg", "--install", Packages.deb("node-deb").toString());
            assertThat(installation.succeeds().err()).doesNotContain("was not created");
            assertThat(system.shell("cd /var/cache/craton-hsm/startup/* && stat -c '%n %U %a' *")
                            .out())
                    .isEqualTo("admin.aot root 644\ndev.aot root 644\nnode.aot root 644\n");

            system.run("useradd", "--create-home", "--user-group", "alice").succeeds();
            assertThat(system.runAs("alice", "craton-hsm", "demo", "--nodes", "1")
                            .succeeds()
                            .out())
                    .contains("The cluster is ready.");
            assertThat(system.shell("cat /proc/$(cat " + HOME + "/n1/pid)/maps").out())
                    .contains("/node.aot");
            assertThat(system.runAs("alice", "craton-hsm", "demo", "env", "--for", "azure")
                            .succeeds()
                            .out())
                    .contains("java-trust-store");
            String pin = Files.readString(system.file(HOME + "/user.pin"));
            new Signing(system, "/usr/lib/craton-hsm/demo/libcraton_hsm.so", HOME + "/client.conf", pin)
                    .generateKey()
                    .signs();

            assertThat(system.install(Packages.deb("node-deb")).err()).contains("the user alice runs a node");
            system.runAs("alice", "craton-hsm", "demo", "down").succeeds();
            system.runAs("alice", "craton-hsm", "demo", "status").fails(1);
            system.run("dpkg", "--purge", "craton-hsm-node").succeeds();
            assertThat(system.file("/var/cache/craton-hsm")).doesNotExist();
        }
    }
}

package io.craton.hsm.ops.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The tarball of the node and its installation script, under a real systemd. */
@Tag("long")
@Tag("own-cluster")
class NodeTarballIT {
    private static final String INSTALL = "CRATON_NO_STARTUP_CACHE=1 /root/craton-hsm-node-*/install.sh";

    @Test
    void installsUpgradesAndRemovesANodeAndKeepsItsKeys() throws Exception {
        try (RootFileSystem system = RootFileSystem.named("hsm1").systemd().start()) {
            system.run("tar", "-xzf", Packages.file(".tar.gz", "node-tarball").toString(), "-C", "/root")
                    .succeeds();
            system.shell(INSTALL).succeeds();
            system.run("craton-hsm", "setup", "--host", "127.0.0.1").succeeds();
            Signing signing = new Signing(system, "/opt/craton-hsm/demo/libcraton_hsm.so", "", Signing.firstPin(system))
                    .generateKey();

            assertThat(system.shell(INSTALL).succeeds().out())
                    .containsSubsequence("Stopping craton-hsm.service", "Starting craton-hsm.service");
            NodeService service = system.service("craton-hsm").awaitServing();
            signing.signs();

            system.run("/opt/craton-hsm/install.sh", "--remove").succeeds();
            assertThat(service.isRunning()).isFalse();
            assertThat(system.run("find", "/opt", "/usr/local", "/etc/systemd", "-name", "craton-hsm*")
                            .out())
                    .isEmpty();
            assertThat(system.file("/etc/craton-hsm/key/cluster.key")).exists();
            assertThat(system.file("/var/lib/craton-hsm")).isNotEmptyDirectory();
        }
    }
}

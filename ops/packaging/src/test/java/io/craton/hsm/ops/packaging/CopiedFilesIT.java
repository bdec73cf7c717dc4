package io.craton.hsm.ops.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Creates a cluster with {@code init} and {@code install}. Two of its nodes run as instances in one system. */
@Tag("long")
@Tag("own-cluster")
class CopiedFilesIT {
    private static final List<String> HOSTS = List.of("192.0.2.11", "192.0.2.12", "192.0.2.13");

    @Test
    void installedNodesServeAndLoadRenewedFiles() {
        Packages.assumePrograms("ip", "nsenter");
        try (RootFileSystem system = RootFileSystem.named("copied").start()) {
            system.install(Packages.deb("node-deb")).succeeds();
            for (String host : HOSTS) {
                Result.of("nsenter", "--net=" + system.network(), "ip", "address", "add", host + "/32", "dev", "lo")
                        .succeeds();
            }
            system.shell("""
                    umask 077
                    craton-hsm init --home /root/cluster %s
                    craton-hsm install --new-cluster /root/cluster/n1
                    craton-hsm install --new-cluster --instance second /root/cluster/n2
                    craton-hsm node --config /etc/craton-hsm/node.conf --check
                    """.formatted(String.join(" ", HOSTS))).succeeds();
            NodeService first = system.service("craton-hsm").start();
            NodeService second = system.service("craton-hsm@second").start();
            first.awaitServing();
            second.awaitServing();

            assertThat(system.shell("""
                            craton-hsm certificate renew --home /root/cluster --days 7 n1
                            craton-hsm install /root/cluster/n1
                            """).succeeds().out())
                    .contains("192.0.2.11: /root/cluster/n1", "Updated the certificate");

            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(first.log()).contains("loaded new TLS files for node"));
            assertThat(first.log()).doesNotContain("are not used");
            second.stop();
            second.start().awaitServing();
        }
    }
}

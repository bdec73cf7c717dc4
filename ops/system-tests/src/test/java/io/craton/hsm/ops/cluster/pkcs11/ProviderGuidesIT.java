package io.craton.hsm.ops.cluster.pkcs11;

import static io.craton.hsm.ops.cluster.Guide.CHECK;
import static io.craton.hsm.ops.cluster.Guide.SET_UP;
import static io.craton.hsm.ops.cluster.ProgramHost.needs;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.craton.hsm.core.FreePorts;
import io.craton.hsm.ops.cluster.Guide;
import io.craton.hsm.ops.cluster.GuideServer;
import io.craton.hsm.ops.cluster.ProgramHost;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Switches the guides for OpenSSL, nginx and Apache from OpenSSL's engine to its provider. */
@Tag("cluster")
@Tag("full")
class ProviderGuidesIT {
    private static final String PROVIDER = "Use the provider";

    private static TestCluster cluster;
    private static ProgramHost host;

    @TempDir
    static Path root;

    @BeforeAll
    static void prepare() throws IOException {
        Path provider = Path.of("/usr/lib/x86_64-linux-gnu/ossl-modules/pkcs11.so");
        assumeTrue(Files.exists(provider), "pkcs11-provider is not installed");
        cluster = TestCluster.up(1);
        host = ProgramHost.prepared(cluster, root, "provider");
        Guide openssl = host.guide("openssl.md");
        openssl.follow(SET_UP);
        host.grants().keepOnlyUse(openssl);
        openssl.follow(PROVIDER);
    }

    @AfterEach
    void stopServers() throws InterruptedException {
        host.stop();
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void opensslCreatesRequestsAndSignatures() throws IOException {
        assertThat(Guide.read(host, "openssl.md").follow(CHECK)).contains("verify OK", "Verified OK");
    }

    @Test
    void nginxServesTlsAlsoAfterAReloadAndAnOutage() throws IOException {
        needs("nginx", "curl");
        GuideServer withEngine = GuideServer.nginx(host);
        Guide guide = withEngine.guide();
        awaitCheck(guide, "key of the token");
        guide.follow(PROVIDER);
        Process nginx = withEngine.restarted().process();
        awaitCheck(guide, "key of the token");
        assertUsesOnlyTheProvider(nginx.toHandle());

        List<ProcessHandle> workers = nginx.children().toList();
        host.run("kill -HUP " + nginx.pid());
        Awaitility.await()
                .atMost(ProgramHost.DEADLINE)
                .until(() -> workers.stream().noneMatch(ProcessHandle::isAlive));
        assertThat(guide.follow(CHECK)).contains("key of the token");

        cluster.killAll();
        assertThatThrownBy(() -> guide.follow(CHECK)).hasMessageContaining("curl:");
        cluster.craton("start", "n1");
        cluster.awaitService();
        // The kernel spreads these over all workers, including the one that failed.
        for (int i = 0; i < 30; i++) {
            assertThat(guide.follow(CHECK)).contains("key of the token");
        }
    }

    @Test
    @Tag("long")
    void apacheServesTls() throws IOException {
        needs("apache2ctl", "curl");
        int port = FreePorts.take();
        Files.writeString(host.copy("/etc/apache2").resolve("ports.conf"), "Listen " + port + "\n");
        host.run("mkdir -p var/run var/lock var/log/apache2 var/www/html; echo the page >var/www/html/index.html");
        Guide guide = host.guide("apache.md").with("443", port);
        guide.follow(SET_UP);
        guide.follow(PROVIDER);
        Process starter = host.start("/usr/sbin/apache2ctl", "-D", "FOREGROUND");
        awaitCheck(guide, "the page");
        assertUsesOnlyTheProvider(starter.descendants().toList().getLast());
    }

    private static void assertUsesOnlyTheProvider(ProcessHandle server) throws IOException {
        assertThat(Files.readString(Path.of("/proc/" + server.pid() + "/maps")))
                .contains("ossl-modules/pkcs11.so")
                .doesNotContain("engines-3");
    }

    private static void awaitCheck(Guide guide, String answer) {
        Awaitility.await()
                .atMost(ProgramHost.DEADLINE)
                .untilAsserted(() -> assertThat(guide.follow(CHECK)).contains(answer));
    }
}

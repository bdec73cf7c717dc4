package io.craton.hsm.raft.replica;

import static io.craton.hsm.raft.replica.TestCluster.G1;
import static io.craton.hsm.raft.replica.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.core.tls.TestDialler;
import io.craton.hsm.core.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.cert.X509Certificate;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The certificates and then the CA of a running cluster are replaced without restarting a node. */
@Tag("full")
class RaftCertificatesTest {

    @TempDir
    private Path directory;

    @Test
    void acceptsANewAuthorityAndRefusesTheOldOneWithoutARestart() throws IOException {
        try (TestCluster cluster = TestCluster.of(directory, 3).startAll()) {
            Path authorities = directory.resolve("ca.pem");
            TestAuthority next = TestAuthority.create(directory, "next");
            // This client trusts both CAs, so only its own certificate can cause a failure.
            TlsFiles old = copies(TestAuthority.files(directory, "ca", "n1"), "old");
            Files.write(old.authorities(), Files.readAllBytes(next.certificate()), StandardOpenOption.APPEND);
            SSLContext holderOfTheOld = TestAuthority.tls(old).context();
            int dialled = cluster.settings("n2").selfPeer().raftPort();
            assertThat(TestDialler.isLetIn(holderOfTheOld, dialled)).isTrue();

            Files.write(authorities, Files.readAllBytes(next.certificate()), StandardOpenOption.APPEND);
            awaitTrust(cluster, 2);
            for (RaftNode node : cluster.nodes()) {
                TlsFiles issued = next.issue(node.name());
                TlsFiles present = TestAuthority.files(directory, "ca", node.name());
                replace(present.privateKey(), issued.privateKey());
                replace(present.certificate(), issued.certificate());
                await().atMost(PATIENCE).until(() -> issuer(node).equals("CN=next"));
            }
            replace(authorities, next.certificate());
            awaitTrust(cluster, 1);

            assertThat(TestDialler.isLetIn(TestAuthority.tls(old).context(), dialled))
                    .isFalse();
            // This client would resume its first TLS session if the server allowed it.
            assertThat(TestDialler.isLetIn(holderOfTheOld, dialled)).isFalse();
            assertThat(TestDialler.isLetIn(TestAuthority.tls(next.issue("n9")).context(), dialled))
                    .isTrue();
            reconnectsEveryPair(cluster);
        }
    }

    @Test
    void theMajorityWithOneProfileWorksWithoutTheOtherNodes() {
        try (TestCluster cluster = TestCluster.of(directory, 3).startAll()) {
            cluster.awaitEqualReplicas(G1);
            restartApproved(cluster, "n1");
            await().atMost(PATIENCE)
                    .until(() -> tls(cluster.node("n1")).profile().conflict().isPresent());
            assertThat(cluster.leader(G1).name()).isNotEqualTo("n1");
            assertThat(cluster.node("n1").status(G1).leader()).isEmpty();

            restartApproved(cluster, "n2");
            await().atMost(PATIENCE)
                    .until(() -> cluster.node("n1").status(G1).leader().isPresent());
            restartApproved(cluster, "n3");
            cluster.awaitEqualReplicas(G1);
        }
    }

    @Test
    void letsNoNodeOfVersionOneIn() throws IOException {
        TestCluster cluster = TestCluster.shared();
        TlsFiles member = TestAuthority.files(cluster.directory("n1").resolveSibling("."), "ca", "n1");
        int dialled = cluster.settings("n2").selfPeer().raftPort();

        assertThat(TestDialler.isLetIn(TestAuthority.tls(member).context(), dialled))
                .isTrue();
        // Like that version, it presents the chain of its file as it is.
        assertThat(TestDialler.isLetIn(TestAuthority.foreign(member).context(), dialled))
                .isFalse();
    }

    private static void restartApproved(TestCluster cluster, String name) {
        RenewableTls tls = tls(cluster.node(name));
        cluster.stop(name);
        tls.profile().setApproved(true);
        cluster.start(name);
    }

    /** A restarted node opens new connections to the others, and they to it. */
    private static void reconnectsEveryPair(TestCluster cluster) {
        for (String name : new String[] {"n1", "n2", "n3"}) {
            cluster.stop(name);
            cluster.start(name);
            RaftNode leader = cluster.leader(G1);
            leader.confirmLeadership(G1, leader.status(G1).term())
                    .toCompletableFuture()
                    .orTimeout(10, TimeUnit.SECONDS)
                    .join();
            cluster.awaitEqualReplicas(G1);
        }
    }

    private static RenewableTls tls(RaftNode node) {
        return Objects.requireNonNull(node.settings().tls());
    }

    private static void awaitTrust(TestCluster cluster, int authorities) {
        await().atMost(PATIENCE)
                .until(() -> cluster.nodes().stream()
                        .allMatch(node -> tls(node).trustManager().getAcceptedIssuers().length == authorities));
    }

    private static String issuer(RaftNode node) {
        X509Certificate shown = tls(node).current().certificate();
        return shown.getIssuerX500Principal().getName();
    }

    private TlsFiles copies(TlsFiles files, String folder) throws IOException {
        Path target = Files.createDirectory(directory.resolve(folder));
        return new TlsFiles(
                Files.copy(files.authorities(), target.resolve("ca.pem")),
                Files.copy(files.certificate(), target.resolve("node.pem")),
                Files.copy(files.privateKey(), target.resolve("node.key")));
    }

    private static void replace(Path target, Path source) throws IOException {
        Path draft = target.resolveSibling(target.getFileName() + ".new");
        Files.copy(source, draft, StandardCopyOption.REPLACE_EXISTING);
        Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
    }
}

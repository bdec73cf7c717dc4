package io.craton.hsm.actors.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.actors.wire.TestMessages.Pong;
import io.craton.hsm.core.Waiting;
import io.craton.hsm.core.tls.MemberKeys;
import io.craton.hsm.core.tls.SilentConnections;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.core.tls.TlsFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.Cluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class NodeSystemTest {
    private static final Duration ATTEMPT = Duration.ofSeconds(1);
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final Path ourFolder;
    private final TestCluster ours;

    /** The node that the others connect to, each with its own certificate. */
    private final NodeSystem first;

    NodeSystemTest(@TempDir Path folder) {
        ourFolder = folder;
        ours = new TestCluster(folder, 5);
        first = ours.start("n1");
    }

    @AfterAll
    void stop() {
        ours.close();
    }

    @Test
    void exchangesMessagesInWhateverOrderNodesStart(@TempDir Path folder) {
        try (TestCluster cluster = new TestCluster(folder, 3)) {
            NodeSystem third = cluster.start("n3");
            NodeSystem second = cluster.start("n2");
            reaches(third, "n2");
            reaches(second, "n3");
            NodeSystem last = cluster.start("n1");
            for (NodeSystem node : List.of(last, second, third)) {
                reaches(node, "n1");
                reaches(node, "n2");
                reaches(node, "n3");
            }
            await().atMost(PATIENCE).untilAsserted(() -> {
                assertThat(members(last)).isEqualTo(3);
                assertThat(members(second)).isEqualTo(3);
                assertThat(members(third)).isEqualTo(3);
            });
        }
    }

    @Test
    void servesAsASingleNodeAndStopsGracefully(@TempDir Path folder) {
        try (TestCluster cluster = new TestCluster(folder, 1)) {
            NodeSystem only = cluster.start("n1");
            reaches(only, "n1");
            await().atMost(PATIENCE).until(() -> members(only) == 1);
            long started = System.nanoTime();
            only.close();
            assertThat(Duration.ofNanos(System.nanoTime() - started)).isLessThan(Duration.ofSeconds(10));
            await().atMost(PATIENCE)
                    .until(() -> only.ended().toCompletableFuture().isDone());
        }
    }

    @Test
    void stopsWithoutWaitingForTheConsentOfAMemberThatIsGone(@TempDir Path folder) throws Exception {
        Waiting.assertDoesNotWaitFor(Duration.ofSeconds(2), () -> {
            TestCluster cluster = new TestCluster(Files.createTempDirectory(folder, "run"), 2);
            NodeSystem stays = cluster.start("n1");
            NodeSystem crashes = cluster.start("n2");
            await().atMost(PATIENCE).until(() -> members(stays) == 2 && members(crashes) == 2);
            crashes.abandon();
            await().atMost(PATIENCE).until(crashes.ended().toCompletableFuture()::isDone);
            return stays::close;
        });
    }

    @Test
    void boundsSilentConnectionsAndStillAdmitsAMember(@TempDir Path folder) throws Exception {
        try (TestCluster cluster = new TestCluster(folder, 2);
                SilentConnections silent = SilentConnections.to(
                        cluster.start("n1").settings().selfAddress().actorPort())) {
            assertThat(silent.isNewestOpen()).isTrue();
            reaches(cluster.start("n2"), "n1");
        }
    }

    @Test
    void refusesANodeOfAnotherAuthority() {
        TestAuthority foreign = TestAuthority.create(ourFolder, "foreign");
        TlsFiles own = foreign.issue("n2", "IP:127.0.0.1,DNS:n2");
        // It trusts our authority, so that only its own certificate is at fault.
        NodeSystem stranger = ours.start(
                "n2",
                TestAuthority.foreign(
                        new TlsFiles(ours.authority().certificate(), own.certificate(), own.privateKey())));
        doesNotReach(stranger, "n1");
        doesNotReach(first, "n2");
    }

    @Test
    void refusesAServerWhoseCertificateNamesAnotherHost() {
        ours.start("n3", TestAuthority.tls(ours.authority().issue("n3", "IP:127.0.0.9,DNS:n3")));
        doesNotReach(first, "n3");
    }

    @Test
    void refusesAClientWhoseCertificateNamesNoNode() {
        NodeSystem client =
                ours.start("n4", TestAuthority.tls(ours.authority().issue("n4", "IP:127.0.0.9,DNS:elsewhere")));
        doesNotReach(client, "n1");
    }

    @Test
    void refusesANodeInTheNameOfAnother(@TempDir Path folder) {
        try (TestCluster cluster = new TestCluster(folder, 3)) {
            NodeSystem target = cluster.start("n1");
            reaches(cluster.start("n2"), "n1");
            // Its certificate is valid but is not n3's.
            NodeSystem impostor =
                    cluster.start("n3", TestAuthority.tls(cluster.authority().issue("n2")));
            doesNotReach(impostor, "n1");
            reaches(target, "n2");
        }
    }

    @Test
    void refusesANodeWhoseCertificateIsRevoked(@TempDir Path folder) {
        try (TestCluster cluster = new TestCluster(folder, 3)) {
            TlsFiles revoked = cluster.authority().issue("n3");
            List<Path> lists = List.of(cluster.authority().revoke(revoked.certificate()));
            for (String name : List.of("n1", "n2")) {
                TlsFiles own = cluster.authority().issue(name);
                cluster.start(
                        name,
                        TestAuthority.tls(new TlsFiles(own.authorities(), own.certificate(), own.privateKey(), lists)));
            }
            NodeSystem lost = cluster.start("n3", TestAuthority.tls(revoked));
            reaches(cluster.running("n2"), "n1");
            reaches(cluster.running("n1"), "n2");
            doesNotReach(lost, "n1");
        }
    }

    @Test
    void refusesARemovedNodeOnTheConnectionsThatItHas(@TempDir Path folder) {
        try (TestCluster cluster = new TestCluster(folder, 3)) {
            cluster.start("n1");
            NodeSystem removed = cluster.start("n3");
            reaches(removed, "n1");
            NodeAddress address = cluster.nodes().removeLast();
            assertThat(address.name()).isEqualTo("n3");
            doesNotReach(removed, "n1");
            cluster.nodes().add(address);
            reaches(removed, "n1");
        }
    }

    @Test
    void refusesARevokedKeyOnOpenConnections(@TempDir Path folder) {
        try (TestCluster cluster = new TestCluster(folder, 2)) {
            NodeSystem target = cluster.start("n1");
            TlsFiles stolen = cluster.authority().issue("n2");
            NodeSystem thief = cluster.start("n2", TestAuthority.tls(stolen));
            reaches(thief, "n1");

            target.settings()
                    .tls()
                    .adopt(MemberKeys.NONE
                            .recording("n2", TestAuthority.credential(stolen))
                            .revoking("n2"));

            doesNotReach(thief, "n1");
        }
    }

    @Test
    void usesRenewedCertificatesWithoutARestart() throws IOException {
        TlsFiles wrong = ours.authority().issue("n5", "IP:127.0.0.9,DNS:elsewhere");
        NodeSystem client = ours.start("n5", TestAuthority.tls(wrong));
        doesNotReach(client, "n1");
        TlsFiles right = ours.authority().issue("renewed", "IP:127.0.0.1,DNS:n5");
        Files.write(wrong.privateKey(), Files.readAllBytes(right.privateKey()));
        Files.write(wrong.certificate(), Files.readAllBytes(right.certificate()));
        reaches(client, "n1");
    }

    @Test
    void reportsInOneLineThatThePortIsInUse(@TempDir Path folder) throws IOException {
        try (TestCluster cluster = new TestCluster(folder, 1);
                ServerSocket taken = new ServerSocket(
                        cluster.nodes().getFirst().actorPort(), 1, InetAddress.getByName(TestCluster.HOST))) {
            assertThatThrownBy(() -> cluster.start("n1"))
                    .isInstanceOf(NodeSystemException.class)
                    .hasMessageContaining("actor port 127.0.0.1:" + taken.getLocalPort())
                    .hasMessageNotContaining("\n");
        }
    }

    static void reaches(NodeSystem from, String target) {
        await().atMost(PATIENCE).ignoreExceptions().until(() -> {
            Pong pong = TestCluster.ping(from, target, "hello", ATTEMPT)
                    .toCompletableFuture()
                    .get(30, TimeUnit.SECONDS);
            return pong.equals(new Pong(target, "hello"));
        });
    }

    static void doesNotReach(NodeSystem from, String target) {
        assertThatThrownBy(() -> TestCluster.ping(from, target, "hello", Duration.ofSeconds(2))
                        .toCompletableFuture()
                        .get(10, TimeUnit.SECONDS))
                .isInstanceOf(ExecutionException.class)
                .hasCauseInstanceOf(TimeoutException.class);
    }

    static long members(NodeSystem node) {
        int count = 0;
        for (var ignored : Cluster.get(Adapter.toClassic(node.system())).state().getMembers()) {
            count++;
        }
        return count;
    }
}

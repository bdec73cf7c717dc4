package io.craton.hsm.ops.setup.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.feature.BuildLevel;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.ops.setup.cluster.Installation;
import io.craton.hsm.ops.setup.cluster.Member;
import io.craton.hsm.ops.setup.cluster.NodeConf;
import io.craton.hsm.ops.setup.cluster.NodeFile;
import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.join.RunningCluster.Approval;
import io.craton.hsm.ops.setup.pki.Issued;
import io.craton.hsm.ops.setup.pki.Purpose;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rules for join tokens, over TLS on loopback. */
@Tag("full")
class JoinTest {
    private static final String HOST = "192.0.2.12";

    private JoinFixture cluster;

    @BeforeEach
    void start(@TempDir Path directory) {
        cluster = new JoinFixture(directory);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private static void assertRefused(ThrowingCallable step, String reason) {
        assertThatThrownBy(step).isInstanceOf(SetupException.class).hasMessageContaining(reason);
    }

    private List<Issued> certificatesOf(String node) {
        return cluster.first.authority(Purpose.NODES, InstantSource.system()).records().stream()
                .filter(each -> each.subject().name().equals(node))
                .toList();
    }

    private Path keyFile() {
        return NodeFile.CLUSTER_KEY.in(cluster.first.configuration());
    }

    @Test
    void joinerGetsItsCertificateTheCurrentKeyAndTheSettingsButNoOtherSecret() throws Exception {
        JoinToken token = cluster.token();
        Files.writeString(keyFile(), "the ring after a replacement");
        Files.writeString(
                NodeFile.CONFIGURATION.in(cluster.first.configuration()),
                "cluster.slots = 9\nnode.listen-address = 192.0.2.11\n",
                StandardOpenOption.APPEND);

        assertThat(cluster.install("a", token, HOST)).isEmpty();

        Installation machine = cluster.machine("a");
        Path etc = machine.configuration();
        X509Certificate certificate =
                PemFiles.certificates(NodeFile.CERTIFICATE.in(etc)).getFirst();
        certificate.verify(
                PemFiles.certificates(NodeFile.NODE_CA.in(etc)).getFirst().getPublicKey());
        assertThat(certificate.getSubjectAlternativeNames()).containsExactly(List.of(2, "n2"), List.of(7, HOST));
        assertThat(PemFiles.privateKey(NodeFile.PRIVATE_KEY.in(etc), certificate))
                .isNotNull();
        assertThat(NodeFile.CLUSTER_KEY.in(etc)).hasContent("the ring after a replacement");
        NodeConf conf = machine.conf().orElseThrow();
        assertThat(conf.members()).extracting(Member::host).containsExactly("192.0.2.11", HOST);
        assertThat(conf.text())
                .contains("cluster.slots = 9", machine.data().toString())
                .doesNotContain("listen-address");
        assertThat(machine.secrets()).doesNotExist();
        assertThat(machine.data().resolve("raft/founding")).doesNotExist();
        assertThat(NodeFile.PRIVATE_KEY.in(cluster.first.nodeDirectory("n2"))).doesNotExist();

        assertThat(cluster.joiner("a", token).add()).isEmpty();
        assertThat(cluster.members).containsExactly("n1", "n2");
        assertThat(cluster.state(token)).isEqualTo("used");
    }

    @Test
    void anotherNodeWithCopyOfTheCasTakesOverFromTheFirst() throws IOException {
        JoinToken token = cluster.token();
        assertThat(cluster.install("a", token, HOST)).isEmpty();
        assertThat(cluster.joiner("a", token).add()).isEmpty();
        Installation second = cluster.machine("a");
        Files.move(cluster.first.secrets(), second.secrets());

        JoinToken next = new JoinTokens(second, cluster, cluster::now).create(Duration.ofHours(1));
        cluster.server.close();
        cluster.server = new JoinServer(second, JoinFixture.ANY_PORT, cluster, cluster::now, cluster.log::add);

        assertRefused(() -> cluster.install("b", next, "192.0.2.11"), "belongs to the member n1");
        assertThat(cluster.install("b", next, "192.0.2.13")).isEmpty();
        assertThat(cluster.machine("b").conf().orElseThrow().members())
                .extracting(Member::name)
                .containsExactly("n1", "n2", "n3");
    }

    @Test
    void listenerDoesNotStartWithoutTheCredentialOfTheNode() throws IOException {
        Files.writeString(
                NodeFile.CONFIGURATION.in(cluster.first.configuration()),
                cluster.first
                        .conf()
                        .orElseThrow()
                        .withKeyCredential("cluster.key")
                        .text());

        assertThat(cluster.state(cluster.token())).isEqualTo("unused");
        assertRefused(cluster::restartListener, "the same credential");
    }

    @Test
    void secretIsNeitherStoredNorLogged() throws IOException {
        JoinToken token = cluster.token();
        assertThat(cluster.install("a", token, HOST)).isEmpty();

        try (Stream<Path> files = Files.walk(cluster.first.configuration())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)).doesNotContain(token.secret());
            }
        }
        assertThat(cluster.log.toString()).contains(token.id()).doesNotContain(token.secret());
    }

    @Test
    void refusesReusedTokenDuringAndAfterTheJoinAlsoAfterRestart() {
        JoinToken token = cluster.token();
        assertThat(cluster.install("a", token, HOST)).isEmpty();
        cluster.restartListener();
        assertRefused(() -> cluster.install("b", token, HOST), "already been used");
        assertRefused(() -> cluster.joiner("b", token).add(), "already been used");

        assertThat(cluster.joiner("a", token).add()).isEmpty();
        assertRefused(() -> cluster.install("b", token, "192.0.2.13"), "already been used");
    }

    @Test
    void removedNodeGetsNeitherTheKeyNorItsMembershipAgain() {
        JoinToken token = cluster.token();
        assertThat(cluster.install("a", token, HOST)).isEmpty();
        assertThat(cluster.joiner("a", token).add()).isEmpty();
        cluster.members.remove("n2");

        assertRefused(() -> cluster.install("a", token, HOST), "already been used");
        assertThat(cluster.joiner("a", token).add()).isEmpty();
        assertThat(cluster.members).containsExactly("n1");
    }

    @Test
    void onlyOneOfConcurrentMachinesGetsTheToken() throws InterruptedException {
        JoinToken token = cluster.token();
        List<Callable<Boolean>> attempts = IntStream.range(20, 26)
                .<Callable<Boolean>>mapToObj(i ->
                        () -> cluster.install("m" + i, token, "192.0.2." + i).isEmpty())
                .toList();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            List<Future<Boolean>> results = threads.invokeAll(attempts);

            assertThat(results.stream().filter(each -> each.state() == Future.State.FAILED))
                    .hasSize(5)
                    .allSatisfy(each -> assertThat(each.exceptionNow()).hasMessageContaining("already been used"));
        }
        assertThat(cluster.first.nodes()).containsExactly("n1", "n2");
    }

    @Test
    void refusesExpiredRevokedAndGuessedTokens() {
        JoinToken expired = cluster.token();
        cluster.elapsed = Duration.ofHours(1);
        JoinToken revoked = cluster.token();
        JoinToken open = cluster.token();
        assertThat(cluster.tokens.revoke(revoked.id())).isEmpty();

        assertRefused(() -> cluster.install("a", expired, HOST), "expired");
        assertRefused(() -> cluster.install("a", revoked, HOST), "revoked");
        assertRefused(
                () -> cluster.install("a", new JoinToken(open.id(), revoked.secret(), open.pin()), HOST), "not valid");
        assertRefused(
                () -> cluster.install("a", new JoinToken("00000000", open.secret(), open.pin()), HOST), "not valid");
        assertThat(cluster.machine("a").conf()).isEmpty();
        assertThat(cluster.install("a", open, HOST)).isEmpty();
    }

    @Test
    void sameMachineResumesWithTheSameCertificateUntilItsTimeIsUp() {
        JoinToken token = cluster.token();
        UnaryOperator<Map<NodeFile, byte[]>> crash = _ -> {
            throw new SetupException("crash");
        };
        cluster.failure = "the cluster is down";
        assertThat(cluster.install("a", token, HOST)).contains("the cluster is down");
        cluster.failure = null;
        assertRefused(() -> cluster.joiner("a", token).install("", HOST, crash), "crash");
        assertRefused(() -> cluster.install("a", token, "192.0.2.99"), "began to join as n2 at " + HOST);
        cluster.restartListener();
        cluster.elapsed = Duration.ofHours(2);

        assertThat(cluster.install("a", token, HOST)).isEmpty();
        assertThat(certificatesOf("n2")).hasSize(1);
        assertThat(Joiner.isUnfinished(cluster.machine("a"))).isTrue();
        cluster.elapsed = JoinService.TIME_TO_FINISH;
        assertRefused(() -> cluster.joiner("a", token).add(), "expired");
    }

    @Test
    void newTokenContinuesTheJoinOfTheSameMachineAtEitherStep() {
        UnaryOperator<Map<NodeFile, byte[]>> crash = _ -> {
            throw new SetupException("crash");
        };
        JoinToken lost = cluster.token();
        assertRefused(() -> cluster.joiner("a", lost).install("", HOST, crash), "crash");
        assertThat(cluster.install("a", cluster.token(), HOST)).isEmpty();
        assertRefused(() -> cluster.joiner("a", lost).add(), "not valid");
        cluster.elapsed = JoinService.TIME_TO_FINISH;
        JoinToken last = cluster.token();

        assertRefused(() -> cluster.joiner("b", last).add(), "to start again");
        assertThat(cluster.joiner("a", last).add()).isEmpty();

        assertThat(cluster.members).containsExactly("n1", "n2");
        assertThat(certificatesOf("n2")).hasSize(1);
        assertThat(cluster.state(last)).isEqualTo("used");
    }

    @Test
    void newTokenDoesNotBringBackRemovedOrRevokedNodes() {
        JoinToken used = cluster.token();
        assertThat(cluster.install("a", used, HOST)).isEmpty();
        assertThat(cluster.joiner("a", used).add()).isEmpty();
        cluster.members.remove("n2");
        JoinToken revoked = cluster.token();
        assertThat(cluster.install("b", revoked, "192.0.2.13")).isEmpty();
        assertThat(cluster.tokens.revoke(revoked.id())).isPresent();
        JoinToken next = cluster.token();

        assertRefused(() -> cluster.joiner("a", next).add(), "to start again");
        assertRefused(() -> cluster.joiner("b", next).add(), "to start again");
        assertThat(cluster.state(next)).isEqualTo("unused");
    }

    @Test
    void refusesNamesAndHostsOfOtherNodesWithoutUsingUpTheToken() {
        assertThat(cluster.install("a", cluster.token(), "hsm2.example.org")).isEmpty();
        JoinToken token = cluster.token();
        Joiner joiner = cluster.joiner("b", token);

        for (String name : List.of("n1", "n2")) {
            assertRefused(() -> joiner.install(name, HOST, UnaryOperator.identity()), "in use");
        }
        for (String host : List.of("192.0.2.11", "n1", "N1", "HSM2.example.org")) {
            assertRefused(() -> joiner.install("", host, UnaryOperator.identity()), "belongs to");
        }
        for (String host : List.of("192.0.2.011", "3221225995", "*.example.org", "a b", "")) {
            assertRefused(() -> joiner.install("", host, UnaryOperator.identity()), "malformed");
        }
        assertRefused(() -> joiner.install("../ca", HOST, UnaryOperator.identity()), "malformed");
        assertRefused(() -> joiner.install("", "127.0.1.1", UnaryOperator.identity()), "other machines");
        assertThat(cluster.state(token)).isEqualTo("unused");
    }

    @Test
    void neverGivesOutNameThatIsTheHostOfAnotherNode() {
        assertThat(cluster.install("a", cluster.token(), "n3")).isEmpty();
        assertThat(cluster.install("b", cluster.token(), HOST)).isEmpty();

        assertThat(cluster.first.nodes()).containsExactly("n1", "n2", "n4");
    }

    @Test
    void refusesOldBuildFullClusterAndMemberWithUnknownAddress() {
        JoinToken token = cluster.token();
        cluster.level = BuildLevel.get() + 1;
        assertRefused(() -> cluster.install("a", token, HOST), "install the cluster's version");
        cluster.level = BuildLevel.get();
        IntStream.range(2, JoinService.MAX_NODES).forEach(i -> cluster.members.add("other" + i));
        assertRefused(() -> cluster.install("a", token, HOST), "other2 is not known");
        cluster.members.add("last");
        assertRefused(() -> cluster.install("a", token, HOST), "maximum");
    }

    @Test
    void nothingLeavesBeforeApprovalOrWhileTheKeyIsReplaced() {
        JoinToken token = cluster.token();
        cluster.approval = new Approval.Pending("3f9a");
        assertThat(cluster.install("a", token, HOST).orElseThrow()).contains("approval approve 3f9a");
        assertRefused(() -> cluster.joiner("a", token).add(), "no certificate");
        cluster.approval = new Approval.Granted();
        cluster.replacingKey = true;
        assertThat(cluster.install("a", token, HOST).orElseThrow()).contains("being replaced");
        assertThat(certificatesOf("n2")).isEmpty();
        assertThat(NodeFile.CLUSTER_KEY.in(cluster.machine("a").configuration()))
                .doesNotExist();

        cluster.replacingKey = false;
        assertThat(cluster.install("a", token, HOST)).isEmpty();
    }

    @Test
    void denialEndsTheToken() {
        JoinToken token = cluster.token();
        cluster.approval = new Approval.Denied("3f9a");
        assertRefused(() -> cluster.install("a", token, HOST), "denied");
        cluster.approval = new Approval.Granted();
        assertRefused(() -> cluster.install("a", token, HOST), "revoked");
    }

    @Test
    void addsOneNodeAtOnceAndSendsNoFilesInTheMeantime() {
        JoinToken token = cluster.token();
        assertThat(cluster.install("a", token, HOST)).isEmpty();
        cluster.changing = List.of("n9");

        assertThat(cluster.joiner("a", token).add().orElseThrow()).contains("n9");
        assertRefused(() -> cluster.install("a", token, HOST), "already been used");
        assertThat(cluster.members).containsExactly("n1");
    }

    @Test
    void revokingUnfinishedJoinRevokesItsCertificateAndFreesItsHost() {
        JoinToken token = cluster.token();
        assertThat(cluster.install("a", token, HOST)).isEmpty();

        assertThat(cluster.tokens.revoke(token.id())).isPresent();

        assertThat(certificatesOf("n2")).singleElement().matches(each -> each.revoked() != null);
        assertRefused(() -> cluster.joiner("a", token).add(), "revoked");
        JoinToken next = cluster.token();
        assertThat(cluster.install("b", next, HOST)).isEmpty();
        assertThat(cluster.joiner("b", next).add()).isEmpty();
        assertRefused(() -> cluster.tokens.revoke(next.id()), "node remove n3");
        assertThat(certificatesOf("n3")).singleElement().matches(each -> each.revoked() == null);
    }

    @Test
    void nodeCannotRedirectTheListenerToTheKeyOfTheCa() throws IOException {
        JoinToken token = cluster.token();
        Files.delete(keyFile());
        Files.createSymbolicLink(
                keyFile(),
                cluster.first.authority(Purpose.NODES, InstantSource.system()).keyFile());

        assertThat(cluster.install("a", token, HOST).orElseThrow()).contains("not a regular file");
    }

    @Test
    void limitsOpenTokensAndForgetsOldOnes() {
        IntStream.range(0, JoinTokens.MAX_OPEN).forEach(_ -> cluster.token());
        assertRefused(cluster::token, "revoke one");

        cluster.elapsed = Duration.ofDays(8);
        JoinToken token = cluster.token();
        assertThat(cluster.tokens.list()).extracting(TokenRecord::id).containsExactly(token.id());
    }

    @Test
    void listenerEndsWhenNoTokenIsOpen() throws InterruptedException {
        JoinToken token = cluster.token();
        JoinClient client = new JoinClient(cluster.address(), token);
        assertThat(client.isListening()).isTrue();

        cluster.elapsed = Duration.ofHours(1);
        cluster.server.run();

        assertThat(client.isListening()).isFalse();
    }

    @Test
    void rejectsMalformedTokensWithoutQuotingThem() {
        JoinToken token = cluster.token();
        String text = token.text();
        assertThat(JoinToken.parse(" " + text + "\n")).isEqualTo(token);

        for (String wrong : List.of("", text.substring(1), text.substring(0, text.length() - 1), text + "0")) {
            assertThatThrownBy(() -> JoinToken.parse(wrong))
                    .hasMessageContaining(text.length() + " characters")
                    .hasMessageNotContaining(token.secret());
        }
    }
}

package io.craton.hsm.ops.cluster.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.core.tls.TestDialler;
import io.craton.hsm.core.tls.TlsFiles;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.LoopClient;
import io.craton.hsm.ops.cluster.LoopClient.Operation;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import javax.net.ssl.SSLContext;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replaces certificates and their CA while applications sign and generate keys, without restarting a node. */
@Tag("long")
@Tag("own-cluster")
class CertificatesIT {
    private static final Duration RELOAD = Duration.ofSeconds(20);
    private static final int LOOP_SECONDS = 55;

    private static TestCluster cluster;

    @BeforeAll
    static void start() {
        cluster = TestCluster.up(3);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void certificatesAndTheirAuthorityAreReplacedUnderLoad() throws IOException {
        List<Long> processes = cluster.nodes().stream().map(cluster::pid).toList();
        LoopClient signer = cluster.loop(cluster.preferring("n1"), "sign", "sign", LOOP_SECONDS);
        LoopClient generator = cluster.loop(cluster.preferring("n2"), "generate", "renewal", LOOP_SECONDS);
        List<String> before = fingerprints();

        cluster.craton("certificate", "renew", "n1", "n2", "n3");
        awaitCertificates(it -> !before.contains(it.path("fingerprint").asText()));
        refusesAKeyThatDoesNotFit();

        // Not earlier: the cluster revokes the key that a renewal replaces.
        Path old = keepOldFiles();
        cluster.craton("ca", "add");
        awaitTrustOf(2);
        Files.copy(ca(), old.resolve("both.pem"));
        SSLContext holderOfTheOld = context(old, "both.pem");
        assertThat(everyPort()).allMatch(port -> TestDialler.isLetIn(holderOfTheOld, port));
        List<String> underTheOld = fingerprints();
        cluster.craton("certificate", "renew", "n1", "n2", "n3");
        String issuer = issuerOf(cluster.home().resolve("ca/next.pem"));
        awaitCertificates(it -> !underTheOld.contains(it.path("fingerprint").asText()));
        // The nodes issue the other six themselves.
        assertThat(certificates().filter(it -> it.path("issuer").asText().equals(issuer)))
                .hasSize(3);
        cluster.craton("ca", "drop");
        awaitTrustOf(1);
        assertThat(everyPort()).noneMatch(port -> TestDialler.isLetIn(holderOfTheOld, port));

        assertThat(cluster.nodes().stream().map(cluster::pid).toList()).isEqualTo(processes);
        List<Operation> done = Stream.concat(signer.operations().stream(), generator.operations().stream())
                .toList();
        assertThat(done).hasSizeGreaterThan(100).allMatch(Operation::succeeded);
        everyConnectionIsMadeAnew(
                generator.operations().stream().map(Operation::name).sorted().toList());
    }

    /** Runs all three steps with one command, and checks that a node started afterwards serves with the new files. */
    private void everyConnectionIsMadeAnew(List<String> keys) {
        cluster.craton("certificate", "renew", "--new-ca");
        for (String node : cluster.nodes()) {
            cluster.craton("kill", node);
            cluster.craton("start", node);
            assertThat(cluster.keysOn(node)).containsAll(keys);
        }
    }

    /** The node keeps its current certificate and reports the problem. The original key is then restored. */
    private static void refusesAKeyThatDoesNotFit() throws IOException {
        Path key = cluster.home().resolve("n2/node.key");
        Path kept = Files.copy(key, cluster.home().resolve("n2/kept.key"));
        Files.copy(cluster.home().resolve("n1/node.key"), key, StandardCopyOption.REPLACE_EXISTING);
        // The three uses of the files check them at different moments.
        Awaitility.await()
                .atMost(RELOAD)
                .until(() -> certificates().filter(it -> it.has("refused")).count() == 3);
        assertThat(certificates().map(it -> it.at("/refused/reason").asText()).filter(it -> !it.isEmpty()))
                .isNotEmpty()
                .allMatch(reason -> reason.contains(key.toString()));
        assertThat(cluster.log("n2")).containsOnlyOnce("new TLS files for node are not used: the key in " + key);
        Files.move(kept, key, StandardCopyOption.REPLACE_EXISTING);
        awaitCertificates(it -> !it.has("refused"));
    }

    private static Path ca() {
        return cluster.home().resolve("ca/ca.pem");
    }

    private static Path keepOldFiles() throws IOException {
        Path old = Files.createDirectory(cluster.home().resolve("old"));
        Files.copy(cluster.home().resolve("n1/node.pem"), old.resolve("node.pem"));
        Files.copy(cluster.home().resolve("n1/node.key"), old.resolve("node.key"));
        return old;
    }

    private static SSLContext context(Path folder, String authorities) {
        RenewableTls tls = TestAuthority.foreign(
                new TlsFiles(folder.resolve(authorities), folder.resolve("node.pem"), folder.resolve("node.key")));
        return tls.context();
    }

    private static String issuerOf(Path certificate) {
        return PemFiles.certificates(certificate)
                .getFirst()
                .getSubjectX500Principal()
                .getName();
    }

    private static Stream<JsonNode> certificates() {
        try (ApiClient api = ApiClient.demo(cluster.home(), "n1")) {
            return StreamSupport.stream(api.get("/api/v1/cluster").at("/nodes").spliterator(), false)
                    .flatMap(node ->
                            StreamSupport.stream(node.path("certificates").spliterator(), false))
                    .toList()
                    .stream();
        }
    }

    private static List<String> fingerprints() {
        return certificates().map(it -> it.path("fingerprint").asText()).toList();
    }

    /** Three nodes, each with a certificate for nodes, one for operators and one for applications. */
    private static void awaitCertificates(Predicate<JsonNode> wanted) {
        Awaitility.await()
                .atMost(RELOAD)
                .untilAsserted(() -> assertThat(certificates()).hasSize(9).allMatch(wanted));
    }

    /** Waits until the nodes announce this many trusted CAs in the TLS handshake. */
    private static void awaitTrustOf(int authorities) {
        Awaitility.await()
                .atMost(RELOAD)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> everyPort().allMatch(port -> authoritiesNamedBy(port) == authorities));
    }

    private static long authoritiesNamedBy(int port) {
        String said = cluster.run(
                Map.of(),
                Duration.ofSeconds(20),
                "bash",
                "-c",
                "timeout 5 openssl s_client -connect 127.0.0.1:" + port + " -alpn h2 </dev/null 2>/dev/null || true");
        int begin = said.indexOf("Acceptable client certificate CA names");
        return begin < 0
                ? 0
                : said.substring(begin)
                        .lines()
                        .skip(1)
                        .takeWhile(line -> line.contains("CN"))
                        .count();
    }

    /** The Raft and actor ports of all nodes. */
    private static Stream<Integer> everyPort() {
        try {
            return Pattern.compile("(?:raft|actor)-port = (\\d+)")
                    .matcher(Files.readString(cluster.home().resolve("n1/node.conf")))
                    .results()
                    .map((MatchResult found) -> Integer.parseInt(found.group(1)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package io.craton.hsm.ops.cluster.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.craton.hsm.core.Background;
import io.craton.hsm.core.Repository;
import io.craton.hsm.core.Shell;
import io.craton.hsm.core.tls.MemberKeys;
import io.craton.hsm.core.tls.NodeCredential;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.core.tls.TlsFiles;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.members.MemberKeysFile;
import io.craton.hsm.ops.node.ClusteredNode;
import io.craton.hsm.ops.node.NodeStartException;
import io.craton.hsm.ops.setup.cluster.Member;
import io.craton.hsm.ops.setup.cluster.NodeConf;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Changes the membership of a running cluster of in-process nodes with real transports and logs. */
@Tag("own-cluster")
class MembersTest {
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final Map<String, ClusteredNode> running = new TreeMap<>();
    private Path home = Path.of("/");

    @BeforeEach
    void startThreeNodes() throws Exception {
        home = Files.createTempDirectory(Path.of("/tmp"), "craton-members");
        TestCluster.changeFiles(home, "prepare", "3");
        List.of("n1", "n2", "n3").parallelStream().forEach(this::start);
        awaitServing("n1", "n2", "n3");
    }

    @AfterEach
    void stopAll() throws IOException {
        running.values().parallelStream().forEach(ClusteredNode::close);
        try (Stream<Path> files = Files.walk(home)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    @Test
    void nodesComeAndGo() throws Exception {
        assertThat(removal("n2", "n3", false).body()).contains("removing n3 leaves 2 voters; both must be up");
        assertThat(removal("n2", "n9", true).body()).contains("no member is named n9");

        TestCluster.changeFiles(home, "add", "127.0.0.1");
        start("n4");
        assertThat(running.get("n4")).isNotNull().matches(node -> !node.isServing(), "waits to be added");
        assertThat(add("n2", "n4").status()).isEqualTo(200);
        awaitServing("n4");
        awaitVoters("n2", "n1", "n2", "n3", "n4");
        assertThat(add("n3", "n4").status()).as("the same again").isEqualTo(200);

        // Refused while a remaining voter does not respond, which can happen on a busy machine.
        Awaitility.await()
                .atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(removal("n2", "n1", false).status()).isEqualTo(200));
        ClusteredNode gone = Objects.requireNonNull(running.get("n1"));
        assertThat(gone.failure().toCompletableFuture().get(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                .contains("node n1 was removed from the cluster");
        assertThat(gone.isServing()).isFalse();
        assertThat(home.resolve("n1/gateway.sock")).doesNotExist();
        gone.close();
        running.remove("n1");
        awaitVoters("n2", "n2", "n3", "n4");
        assertThatExceptionOfType(NodeStartException.class)
                .isThrownBy(() -> ClusteredNode.start(configuration("n1")))
                .withMessageContaining("was removed from the cluster");

        restart("n2");
        awaitServing("n2", "n3", "n4");
        assertThat(cluster("n2").path("nodes").findValuesAsText("name"))
                .as("a node that restarts goes by its Raft configuration, not by its file")
                .contains("n4")
                .doesNotContain("n1");

        returnsOnlyWithANewKey("n1");
    }

    @Test
    void anAdditionOutlivesTheRequestAndTheLeaderUntilItIsCancelled() throws Exception {
        TestCluster.changeFiles(home, "add", "127.0.0.1");
        requestAdditionOfSlowNode("n4");
        assertThat(removal("n2", "n4", false).status()).isEqualTo(200);
        awaitVoters("n2", "n1", "n2", "n3");

        // Otherwise the next node would get the same name.
        TestCluster.changeFiles(home, "added", "n4");
        TestCluster.changeFiles(home, "add", "127.0.0.1");
        requestAdditionOfSlowNode("n5");
        restart(cluster("n2").at("/groups/0/leader").asText());
        start("n5");

        awaitServing("n5");
        awaitVoters("n5", "n1", "n2", "n3", "n5");
    }

    /** The node shows its certificate, and then takes no entries. */
    private void requestAdditionOfSlowNode(String node) throws Exception {
        Member self =
                NodeConf.read(home.resolve(node).resolve("node.conf")).members().getLast();
        RenewableTls tls = TestAuthority.tls(new TlsFiles(
                home.resolve("ca/ca.pem"),
                home.resolve(node).resolve("node.pem"),
                home.resolve(node).resolve("node.key")));
        try (ServerSocket port = tls.context()
                .getServerSocketFactory()
                .createServerSocket(self.raftPort(), 1, InetAddress.getLoopbackAddress())) {
            FutureTask<SSLSession> handshake = new FutureTask<>(() -> {
                try (SSLSocket probe = (SSLSocket) port.accept()) {
                    return probe.getSession();
                }
            });
            Background.NOW.execute(handshake);
            assertThat(add("n2", node).status()).isEqualTo(200);
            assertThat(handshake).succeedsWithin(PATIENCE);
        }
        Awaitility.await()
                .atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(cluster("n2").at("/groups/0/members").findValuesAsText("name"))
                                .contains(node));
    }

    private void returnsOnlyWithANewKey(String node) throws IOException {
        String earlierAuditKey = auditLog(node).path("key").asText();
        assertThat(earlierAuditKey).isNotEmpty();
        Files.move(home.resolve(node).resolve("data"), home.resolve(node).resolve("data.removed"));
        start(node);
        Awaitility.await()
                .atMost(PATIENCE)
                .untilAsserted(() -> assertThat(add("n2", node).body()).contains("the cluster has revoked the key"));

        renew(node);
        Awaitility.await().atMost(PATIENCE).until(() -> add("n2", node).status() == 200);
        awaitServing(node);
        // As after a restore, the audit tree knows the name with another key.
        Awaitility.await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            JsonNode log = auditLog(node);
            assertThat(log.path("key").asText()).isNotEqualTo(earlierAuditKey);
            assertThat(log.path("anchored").asLong()).isPositive();
        });
    }

    private JsonNode auditLog(String node) {
        try (ApiClient api = ApiClient.demo(home, "n2")) {
            return api.get("/api/v1/audit/tree")
                    .at("/logs")
                    .valueStream()
                    .filter(log -> log.path("node").asText().equals(node))
                    .findFirst()
                    .orElse(MissingNode.getInstance());
        }
    }

    @Test
    void everyNodeRevokesTheEarlierKeyOfARenewedNode() throws Exception {
        NodeCredential first = credential("n1");
        awaitStanding("n1", first, MemberKeys.Standing.RECORDED);

        renew("n1", "n2", "n3");

        for (String node : List.of("n1", "n2", "n3")) {
            awaitStanding(node, credential(node), MemberKeys.Standing.RECORDED);
        }
        awaitStanding("n1", first, MemberKeys.Standing.REVOKED);
        Objects.requireNonNull(running.remove("n3")).close();
        renew("n3");
        start("n3");
        awaitStanding("n3", credential("n3"), MemberKeys.Standing.RECORDED);
        awaitServing("n1", "n2", "n3");
    }

    private void renew(String... nodes) {
        Shell.run(
                Map.of("CRATON_HOME", home.toString()),
                Stream.concat(
                                Stream.of(Repository.resolve("bin/craton").toString(), "certificate", "renew"),
                                Stream.of(nodes))
                        .toArray(String[]::new));
    }

    private NodeCredential credential(String node) {
        return NodeCredential.of(
                PemFiles.certificates(home.resolve(node).resolve("node.pem")).getFirst());
    }

    private void awaitStanding(String node, NodeCredential shown, MemberKeys.Standing standing) {
        Awaitility.await()
                .atMost(PATIENCE)
                .untilAsserted(() -> assertThat(running.keySet())
                        .map(each -> new MemberKeysFile(home.resolve(each).resolve("data"))
                                .read()
                                .standing(node, shown))
                        .containsOnly(standing));
    }

    private void restart(String node) {
        Objects.requireNonNull(running.remove(node)).close();
        start(node);
    }

    private void start(String node) {
        try {
            ClusteredNode started = ClusteredNode.start(configuration(node));
            synchronized (running) {
                running.put(node, started);
            }
        } catch (Exception e) {
            throw new AssertionError(node + " does not start", e);
        }
    }

    private NodeConfiguration configuration(String node) throws Exception {
        Files.createDirectories(home.resolve(node).resolve("data"));
        return NodeConfiguration.load(home.resolve(node).resolve("node.conf"));
    }

    private void awaitServing(String... names) {
        Awaitility.await()
                .atMost(PATIENCE)
                .untilAsserted(() -> assertThat(Stream.of(names)
                                .filter(name -> Objects.requireNonNull(running.get(name))
                                        .isServing()))
                        .containsExactly(names));
    }

    /** Waits until {@code asked} reports these voters for every group. */
    private void awaitVoters(String asked, String... names) {
        Awaitility.await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            JsonNode groups = cluster(asked).path("groups");
            assertThat(groups).hasSize(4);
            for (JsonNode group : groups) {
                TreeSet<String> voters = new TreeSet<>();
                group.path("members")
                        .forEach(member -> voters.add(member.path("name").asText()
                                + (member.path("role").asText().equals("learner") ? "?" : "")));
                assertThat(voters).as("%s", group).containsExactly(names);
            }
        });
    }

    private JsonNode cluster(String asked) {
        try (ApiClient api = ApiClient.demo(home, asked)) {
            return api.get("/api/v1/cluster").at("");
        }
    }

    private ApiClient.Reply removal(String asked, String node, boolean force) {
        try (ApiClient api = ApiClient.demo(home, asked)) {
            return api.put("/api/v1/nodes/" + node + "/removal", "{\"force\":" + force + "}");
        }
    }

    private ApiClient.Reply add(String asked, String node) throws IOException {
        Matcher line = Pattern.compile("name = " + node + ", host = ([^,]+), raft-port = (\\d+), actor-port = (\\d+)")
                .matcher(Files.readString(home.resolve(node).resolve("node.conf")));
        assertThat(line.find()).isTrue();
        try (ApiClient api = ApiClient.demo(home, asked)) {
            return api.post(
                    "/api/v1/nodes",
                    "{\"name\":\"%s\",\"host\":\"%s\",\"raftPort\":%s,\"actorPort\":%s}"
                            .formatted(node, line.group(1), line.group(2), line.group(3)));
        }
    }
}

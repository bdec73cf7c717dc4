package io.craton.hsm.ops.cluster.kms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.FreePorts;
import io.craton.hsm.ops.alerts.AlertKind;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.AlertTriggers;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.AuditLogs;
import io.craton.hsm.ops.cluster.ClientCommand;
import io.craton.hsm.ops.cluster.Guide;
import io.craton.hsm.ops.cluster.KmsApplication;
import io.craton.hsm.ops.cluster.ProgramHost;
import io.craton.hsm.ops.cluster.Signer;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpClient.Version;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The KMS listener of a node that cannot serve, directly and behind an HAProxy that passes TCP through. */
@Tag("own-cluster")
@Tag("full")
@Timeout(300)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KmsOutagesIT {
    private static final String VICTIM = "n2";
    private static final String PASS_THROUGH = "Pass TCP through";
    private static final String PROXY_NAME = "kms.example.org";
    private static final Signer.Key KEY = new Signer.Key("outages", "ec-p-256");

    @TempDir
    static Path directory;

    private static TestCluster cluster;
    private static AlertTriggers triggers;
    private static KmsApplication application;
    private static ProgramHost proxy;
    private static int proxyPort;

    @BeforeAll
    static void start() throws Exception {
        ProgramHost.needs("haproxy", "curl");
        cluster = TestCluster.up(3);
        triggers = new AlertTriggers(cluster, VICTIM, directory);
        triggers.restartVictim();
        application = KmsApplication.create(cluster, "outages");
        AdminProgram.demo(cluster, directory)
                .doneWhenAvailable("key generate --token " + cluster.token() + " --type " + KEY.type() + " --label "
                        + KEY.name() + " --pin-file " + cluster.pinFile());

        proxy = ProgramHost.empty(cluster, directory.resolve("haproxy"), "haproxy");
        proxyPort = startHaproxy(proxy, PASS_THROUGH, "/healthz");
    }

    /** Follows a section of the guide, and returns the port. */
    private static int startHaproxy(ProgramHost host, String section, String checkedPath) throws IOException {
        host.run("mkdir -p etc/haproxy etc/craton-hsm; cp " + cluster.caFile() + " etc/craton-hsm/ca.pem");
        int port = FreePorts.take();
        Guide guide = Guide.read(host, "haproxy.md")
                .with("bind :8200", "bind 127.0.0.1:" + port)
                .with("GET /healthz", "GET " + checkedPath);
        for (int i = 1; i <= 3; i++) {
            guide = guide.with("192.0.2.1" + i + ":7110", "127.0.0.1:" + cluster.kmsPort("n" + i));
        }
        guide.follow(section);
        host.start("/usr/sbin/haproxy", "-db", "-f", "etc/haproxy/haproxy.cfg");
        return port;
    }

    @AfterAll
    static void stop() throws InterruptedException {
        try (TestCluster _ = cluster) {
            if (proxy != null) {
                proxy.stop();
            }
        }
    }

    @Test
    @Order(1)
    void aClientCertificatePassesThroughTheLoadBalancer() throws Exception {
        try (Signer grpc = Signer.Rpc.connect(application, proxyPort)) {
            cluster.craton("certificate", "renew", "--all", "--add-host", PROXY_NAME);

            awaitServiceThroughTheProxy();
            assertThat(grpc.verify(grpc.sign(KEY, "proxied"))).isTrue();
        }
    }

    @Test
    @Order(2)
    void aNodeWithoutSpaceForItsAuditLogSignsNothingUntilThereIsSpace() throws Exception {
        int before = eventually().until(KmsOutagesIT::recordedSignatures, count -> count == 1);
        try (Signer grpc = Signer.Rpc.connect(application, VICTIM);
                Signer rest = new Signer.Rest(Signer.Https.connect(application, VICTIM, Version.HTTP_2));
                Signer transit = new Signer.Transit(Signer.Https.connect(application, VICTIM, Version.HTTP_1_1))) {
            List<Signer> signers = List.of(grpc, rest, transit);
            signWith(signers);

            AlertTriggers.Repair repair =
                    triggers.cause(AlertKind.AUDIT_LOG_PROBLEM).repair();
            try {
                cluster.awaitKmsHealth(VICTIM, 503);
                assertThatThrownBy(() -> grpc.sign(KEY, "unrecorded")).hasMessageStartingWith("UNAVAILABLE");
                assertThatThrownBy(() -> rest.sign(KEY, "unrecorded")).hasMessageStartingWith("503");
                assertThatThrownBy(() -> transit.sign(KEY, "unrecorded")).hasMessageStartingWith("503");
                awaitServiceThroughTheProxy();
            } finally {
                repair.run();
            }

            cluster.awaitKmsHealth(VICTIM, 200);
            signWith(signers);
            eventually().until(KmsOutagesIT::recordedSignatures, count -> count == before + 2 * signers.size());
        }
    }

    @Test
    @Order(3)
    void aRemovedNodeClosesItsListenerAndItsConnections() throws Exception {
        try (Signer connected = Signer.Rpc.connect(application, VICTIM);
                ApiClient health = ApiClient.kms(cluster, VICTIM)) {
            signWith(List.of(connected));

            // Unlike the launcher, this command does not stop the process.
            AdminProgram.demo(cluster, directory)
                    .done("node remove --yes --force " + VICTIM + " --endpoint " + ApiClient.url(cluster.home(), "n1"));

            assertThatThrownBy(() -> connected.sign(KEY, "removed")).hasMessageStartingWith("UNAVAILABLE");
            assertThatThrownBy(() -> health.get("/healthz")).hasCauseInstanceOf(ConnectException.class);
            awaitServiceThroughTheProxy();
        }
    }

    /** As during an election: one node is gone, and the others fail the check, here because its path does not exist. */
    @ParameterizedTest
    @ValueSource(strings = {"Set up", PASS_THROUGH})
    @Order(4)
    void requestsReachTheNodesWhenNonePassesTheCheck(String section, @TempDir Path root) throws Exception {
        ProgramHost host = ProgramHost.empty(cluster, root.resolve("haproxy"), "haproxy");
        try {
            int port = startHaproxy(host, section, "/absent");
            eventually()
                    .untilAsserted(() ->
                            assertThat(host.log()).content().contains("/n1 is DOWN", "/n2 is DOWN", "/n3 is DOWN"));

            ClientCommand curl = ClientCommand.of(
                    cluster, "curl", "-sSk", "--noproxy", "*", "https://127.0.0.1:" + port + "/absent");
            cluster.nodes().forEach(_ -> assertThat(curl.run()).contains("There is no such path"));
        } finally {
            host.stop();
        }
    }

    private static void signWith(List<Signer> signers) throws Exception {
        for (Signer signer : signers) {
            assertThat(signer.sign(KEY, "recorded").value()).isNotEmpty();
        }
    }

    private static int recordedSignatures() throws IOException {
        return new AuditLogs(cluster).find("Sign").size();
    }

    /** Waits until a connection for each node succeeds in a row, with only a client certificate. */
    private static void awaitServiceThroughTheProxy() {
        Path files = application.certificate();
        ClientCommand curl = ClientCommand.of(cluster, "curl", "-sS", "--noproxy", "*")
                .and("--cacert", cluster.caFile(), "--cert", files.resolve("client.pem"))
                .and("--key", files.resolve("client.key"), "--connect-to", "::127.0.0.1:" + proxyPort)
                .and("-d", "{\"plaintext\":\"aGk=\"}", "https://" + PROXY_NAME + ":8200/v1/transit/encrypt/proxied");
        eventually()
                .untilAsserted(() ->
                        cluster.nodes().forEach(_ -> assertThat(curl.run()).contains("vault:v1:")));
    }

    private static ConditionFactory eventually() {
        return Awaitility.await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(500));
    }
}

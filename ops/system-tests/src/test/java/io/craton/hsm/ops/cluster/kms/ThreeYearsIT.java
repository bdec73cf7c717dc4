package io.craton.hsm.ops.cluster.kms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.AuditLogs;
import io.craton.hsm.ops.cluster.KmsApplication;
import io.craton.hsm.ops.cluster.LoopClient;
import io.craton.hsm.ops.cluster.LoopClient.Operation;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Advances the clocks of the nodes and their clients in steps. No operator acts after the first day. */
@Tag("long")
@Tag("own-cluster")
@SuppressWarnings("NullAway.Init")
class ThreeYearsIT {

    private static final Duration PATIENCE = Duration.ofSeconds(90);

    /** More than half of the life of an API token or a listener's certificate, so each step renews them. */
    private static final Duration STEP = Duration.ofDays(50);

    private static final int STEPS = 22;

    /** An application's certificate is in the second half of its life after this many steps. */
    private static final int CERTIFICATE_STEPS = 4;

    /** The word of fault_shim.c that is added to the time of day. */
    private static final int CLOCK_WORD = 2;

    @TempDir
    Path directory;

    private TestCluster cluster;

    private Path shim;

    @Test
    void aClusterARemoteClientAndTheKubernetesPluginKeepWorking() throws Exception {
        shim = TestCluster.in(directory).compile("fault_shim", "-shared", "-fPIC");
        setClock("all", Duration.ZERO);
        setClock("plugin", Duration.ZERO);
        try (TestCluster running = TestCluster.up(3, null, clock("all"))) {
            cluster = running;
            AdminProgram admin = AdminProgram.demo(cluster, directory);
            Path web = cluster.onboardRemote("web", "use,create").resolve("client.conf");
            Path idle = cluster.onboardRemote("idle", "use,create").resolve("client.conf");
            Path forbidden = cluster.onboardRemote("forbidden", "use,create").resolve("client.conf");
            admin.done("application set forbidden --self-renewal false");
            String firstToken = KmsApplication.create(cluster, "kubernetes").apiToken();
            Path apiToken = Files.writeString(directory.resolve("api.token"), firstToken);
            admin.done("key generate --token " + cluster.token() + " --type aes --label secrets");
            awaitSignature(forbidden);
            LoopClient connected = cluster.loop(idle, "sign", "idle", 3_600, clock("all"));
            try (KubernetesPlugin plugin =
                    KubernetesPlugin.start(cluster, "n2", "secrets", apiToken, clock("plugin"))) {
                connected.awaitOperationsAfter(System.nanoTime(), 1);
                signal(connected, "STOP");
                assertThat(plugin.encrypt()).isNotEmpty();
                for (int step = 1; step <= STEPS; step++) {
                    pass(STEP.multipliedBy(step), apiToken);
                    awaitSignature(web);
                    assertThat(plugin.encrypt()).isNotEmpty();
                    awaitRenewals("web", step / CERTIFICATE_STEPS);
                    awaitRenewals("idle", step / CERTIFICATE_STEPS);
                    if (step == 9) {
                        cluster.craton("kill", "n1");
                        assertMovesToAnotherNode(connected);
                    } else if (step == 17) {
                        // It was off for more than a year, and must carry the cluster at once.
                        cluster.start("n1", clock("all"));
                        cluster.craton("kill", "n3");
                    } else if (step == 19) {
                        cluster.start("n3", clock("all"));
                    }
                }
            } finally {
                connected.kill();
            }
            assertOnlyRenewedCredentialsWork(firstToken, latest(apiToken), forbidden);
            assertRecordsAndAlerts();
        }
    }

    /** The nodes compare their clocks every ten seconds. The plugin's clock follows, because it asks only once. */
    private void pass(Duration offset, Path apiToken) throws IOException {
        Map<String, String> certificates = cluster.status().stream()
                .filter(it -> it.pid() > 0)
                .collect(Collectors.toMap(it -> it.name(), it -> certificateOf(it.name())));
        setClock("all", offset);
        certificates.forEach((node, before) -> await("a new certificate of " + node)
                .atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> !certificateOf(node).equals(before)));
        String before = latest(apiToken);
        setClock("plugin", offset);
        await("a new API token").atMost(PATIENCE).until(() -> !latest(apiToken).equals(before));
    }

    /** The plugin keeps the renewed token next to the configured one. */
    private String latest(Path apiToken) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return Files.readString(
                    files.filter(it -> it.getFileName().toString().matches("renewed-\\w+\\.token"))
                            .findFirst()
                            .orElse(apiToken));
        }
    }

    private String certificateOf(String node) {
        return cluster.run(
                Map.of(),
                PATIENCE,
                "bash",
                "-c",
                "openssl s_client -connect 127.0.0.1:" + cluster.kmsPort(node)
                        + " </dev/null 2>/dev/null | openssl x509 -noout -serial");
    }

    /** It has made no connection since the first day, and its certificate has expired by its own dates. */
    private void assertMovesToAnotherNode(LoopClient connected) {
        signal(connected, "CONT");
        long resumed = System.nanoTime();
        connected.awaitOperationsAfter(resumed, 3);
        signal(connected, "STOP");
        assertThat(connected.linesSoFar().stream().map(Operation::parse).filter(it -> it.startNanos() > resumed))
                .allMatch(Operation::succeeded);
    }

    private void assertOnlyRenewedCredentialsWork(String firstToken, String lastToken, Path forbidden) {
        for (String node : cluster.nodes()) {
            assertThat(renewWithCurl(node, lastToken)).contains(lastToken, "expire");
            assertThat(renewWithCurl(node, firstToken)).contains("invalid, expired or revoked");
        }
        assertThatThrownBy(() ->
                        cluster.loop(forbidden, "list", "-", 0, clock("all")).lines())
                .hasMessageContaining("the client ended with 1");
    }

    private void assertRecordsAndAlerts() throws IOException {
        // A slow node gets the same request as the next one, and records it too.
        assertThat(renewalsOf("kubernetes")).hasSizeGreaterThanOrEqualTo(STEPS);
        assertThat(new AuditLogs(cluster).find("IssueNodeCertificate")).hasSizeGreaterThan(2 * STEPS);
        assertThat(cluster.log("n2")
                        .lines()
                        .filter(line -> line.contains("certificate-expir") || line.contains("credential-expir")))
                .isNotEmpty()
                .allMatch(line -> line.contains("application forbidden"));
    }

    private String renewWithCurl(String node, String token) {
        return cluster.run(
                clock("all"),
                PATIENCE,
                "curl",
                "-sS",
                "--cacert",
                cluster.caFile().toString(),
                "--oauth2-bearer",
                token,
                "-X",
                "POST",
                cluster.kmsUrl(node) + "/kms/v1/credential/renew");
    }

    /** A new process, and so a new TLS handshake. */
    private void awaitSignature(Path configuration) {
        LoopClient client = cluster.loop(configuration, "sign", "key", 60, clock("all"));
        client.awaitOperationsAfter(0, 1);
        client.stop();
        assertThat(client.operations()).allMatch(Operation::succeeded);
    }

    private void awaitRenewals(String application, int count) {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(renewalsOf(application))
                        .as("the renewals of " + application)
                        .hasSize(count));
    }

    private List<JsonNode> renewalsOf(String application) throws IOException {
        return new AuditLogs(cluster)
                .find("RenewCredential").stream()
                        .filter(it -> it.at("/operation/RenewCredential/name")
                                .asText()
                                .equals(application))
                        .toList();
    }

    private void signal(LoopClient client, String signal) {
        cluster.run(Map.of(), PATIENCE, "kill", "-" + signal, String.valueOf(client.pid()));
    }

    private Map<String, String> clock(String name) {
        return Map.of(
                "LD_PRELOAD",
                shim.toString(),
                "FAULT_SHIM",
                directory.resolve(name).toString());
    }

    private void setClock(String name, Duration offset) throws IOException {
        try (FileChannel file =
                FileChannel.open(directory.resolve(name), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            ByteBuffer words = ByteBuffer.allocate(6 * Long.BYTES).order(ByteOrder.nativeOrder());
            file.write(words.putLong(CLOCK_WORD * Long.BYTES, offset.toNanos()), 0);
        }
    }
}

package io.craton.hsm.ops.cluster.kms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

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
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Advances the clocks of the nodes and their clients month by month. No operator acts after the first day. */
@Tag("long")
@Tag("own-cluster")
@SuppressWarnings("NullAway.Init")
class ThreeYearsIT {

    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private static final Duration MONTH = Duration.ofDays(30);

    private static final int MONTHS = 37;

    /** A certificate of 365 days is in the second half of its life after this many steps. */
    private static final int CERTIFICATE_MONTHS = 7;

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
                for (int month = 1; month <= MONTHS; month++) {
                    pass(month, apiToken);
                    awaitSignature(web);
                    assertThat(plugin.encrypt()).isNotEmpty();
                    awaitRenewals("web", month / CERTIFICATE_MONTHS);
                    awaitRenewals("idle", month / CERTIFICATE_MONTHS);
                    // For longer than any certificate that it has issued is valid.
                    if (month == 14) {
                        cluster.craton("kill", "n1");
                    } else if (month == 28) {
                        cluster.start("n1", clock("all"));
                    } else if (month == 15) {
                        assertMovesToAnotherNode(connected);
                    }
                }
            } finally {
                connected.kill();
            }
            assertOnlyRenewedCredentialsWork(firstToken, Files.readString(apiToken), forbidden);
            assertRecordsAndAlerts();
        }
    }

    /** The API token is due every second month. The plugin looks once an hour, so its hours must pass too. */
    private void pass(int month, Path apiToken) throws IOException {
        String before = Files.readString(apiToken);
        Duration offset = MONTH.multipliedBy(month);
        setClock("all", offset);
        setClock("plugin", offset);
        if (month % 2 == 0) {
            AtomicInteger hours = new AtomicInteger();
            await("the API token of month " + month)
                    .atMost(PATIENCE)
                    .pollInterval(Duration.ofMillis(500))
                    .until(() -> {
                        setClock("plugin", offset.plusHours(hours.incrementAndGet()));
                        return !Files.readString(apiToken).equals(before);
                    });
        }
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
        awaitRenewals("kubernetes", MONTHS / 2);
        assertThat(new AuditLogs(cluster).find("IssueNodeCertificate")).hasSizeGreaterThan(2 * 2 * MONTHS / 2);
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
                .untilAsserted(() -> assertThat(new AuditLogs(cluster).find("RenewCredential"))
                        .as("the renewals of " + application)
                        .filteredOn(it -> it.findValuesAsText("name").contains(application))
                        .hasSize(count));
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

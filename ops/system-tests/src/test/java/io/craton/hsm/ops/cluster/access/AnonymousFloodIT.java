package io.craton.hsm.ops.cluster.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.FreePorts;
import io.craton.hsm.core.tls.OpenConnections;
import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.Bystander;
import io.craton.hsm.ops.cluster.GatewayConnection;
import io.craton.hsm.ops.cluster.KmipApplication;
import io.craton.hsm.ops.cluster.KmsApplication;
import io.craton.hsm.ops.cluster.Signer;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.setup.cluster.NodeConf;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Floods every TCP port of a node that has a heap of 512 MiB, while an application works on old and new connections. */
@Tag("own-cluster")
@Timeout(1_200)
class AnonymousFloodIT {
    private static final Logger LOG = LoggerFactory.getLogger(AnonymousFloodIT.class);

    /** KMS, KMIP, gateway, API, console, health, JMX, Raft and actors. */
    private static final int PORTS = 9;

    private static final String NODE = "n1";
    private static final Signer.Key KEY = new Signer.Key("flooded", "aes-256");
    private static final int LONG_BYTES = 256 << 10;

    private interface Call {
        void run() throws Exception;
    }

    @Test
    @Tag("full")
    void halfAMinuteOfFloodsFailsNoRequestOfAnApplication() throws Exception {
        flood(Duration.ofSeconds(30));
    }

    @Test
    @Tag("long")
    void tenMinutesOfFloodsFailNoRequestOfAnApplication() throws Exception {
        flood(Duration.ofMinutes(10));
    }

    /** Only with several nodes do the Raft and actor ports carry messages that a flood can delay. */
    @Test
    void replayedHandshakesFailNoRequestOnThreeNodes() throws Exception {
        try (TestCluster cluster = TestCluster.up(3);
                Application application = new Application(KmsApplication.create(cluster, "flooded"))) {
            NodeConf node = NodeConf.read(cluster.home().resolve(NODE).resolve("node.conf"));
            List<Integer> betweenNodes = node.members().stream()
                    .flatMap(member -> Stream.of(member.raftPort(), member.actorPort()))
                    .toList();
            List<Integer> ofApplications = List.of(
                    cluster.kmsPort(NODE),
                    cluster.kmipPort(NODE),
                    URI.create(node.gatewayUrl().orElseThrow()).getPort());
            Map<String, Call> calls = new HashMap<>(application.calls());
            calls.put("Vault, new keys", application::createKey);
            cluster.lead("n2");
            for (List<Integer> ports : List.of(betweenNodes, ofApplications)) {
                try (HandshakeFlood flood = new HandshakeFlood(ports)) {
                    long endNanos = System.nanoTime() + Duration.ofSeconds(20).toNanos();
                    repeat(calls, () -> System.nanoTime() - endNanos > 0);
                    assertThat(flood.answered()).isGreaterThan(20L * ports.size());
                }
            }
        }
    }

    private static void flood(Duration duration) throws Exception {
        try (TestCluster cluster = TestCluster.upWithOptions(1, AnonymousFloodIT::addHealthPort, "-Xmx512m");
                Application application = new Application(KmsApplication.create(cluster, "flooded"))) {
            long pid = cluster.pid(NODE);
            List<Integer> ports = listeningPorts(pid);
            assertThat(ports).hasSize(PORTS);

            int loggedBefore = cluster.log(NODE).length();

            try (AnonymousFlood flood = new AnonymousFlood(withoutCertificate(cluster), ports)) {
                long endNanos = System.nanoTime() + duration.toNanos();
                // On a busy machine, the flood needs longer to make every attack at every port.
                repeat(
                        application.calls(),
                        () -> System.nanoTime() - endNanos > 0
                                && flood.handshakes() > 10L * PORTS
                                && flood.connections() > (long) PORTS * OpenConnections.MAX);
                flood.stop();

                LOG.info(
                        "the flood has made {} connections and {} handshakes", flood.connections(), flood.handshakes());

                await().atMost(OpenConnections.DEADLINE.multipliedBy(3))
                        .untilAsserted(() -> assertThat(flood.stillOpen()).isEmpty());
            }

            application.local.assertUndisturbed();
            assertThat(cluster.pid(NODE)).isEqualTo(pid);
            assertThat(cluster.log(NODE).substring(loggedBefore))
                    .doesNotContain("OutOfMemoryError", "The heap is over", " ERROR ", AnonymousFlood.MALFORMED)
                    .hasSizeLessThan((int) duration.toSeconds() * 2_000);
        }
    }

    private static void addHealthPort(Path home) throws IOException {
        Files.writeString(
                home.resolve(NODE).resolve("node.conf"),
                "admin.health.port = " + FreePorts.take() + "\n",
                StandardOpenOption.APPEND);
    }

    private static SSLContext withoutCertificate(TestCluster cluster) {
        try (HttpClient http = ApiClient.builder(cluster.home(), null).build()) {
            return http.sslContext();
        }
    }

    /** Asks the kernel, so that the test also covers a port that is added later. */
    private static List<Integer> listeningPorts(long pid) throws IOException {
        Path process = Path.of("/proc", String.valueOf(pid));
        Set<String> own = new HashSet<>();
        try (Stream<Path> files = Files.list(process.resolve("fd"))) {
            for (Path file : files.toList()) {
                try {
                    own.add(Files.readSymbolicLink(file).toString());
                } catch (IOException _) {
                    // It was closed meanwhile.
                }
            }
        }
        List<Integer> ports = new ArrayList<>();
        for (Path table : List.of(process.resolve("net/tcp"), process.resolve("net/tcp6"))) {
            for (String line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
                String[] columns = line.strip().split(" +", -1);
                if (columns[3].equals("0A") && own.contains("socket:[" + columns[9] + "]")) {
                    ports.add(Integer.parseInt(columns[1].substring(columns[1].indexOf(':') + 1), 16));
                }
            }
        }
        return ports;
    }

    /** Repeats each call on a thread of its own, and fails with the first that has failed. */
    private static void repeat(Map<String, Call> calls, BooleanSupplier isOver) throws Exception {
        List<Future<Integer>> loops = new ArrayList<>();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            calls.forEach((name, call) -> loops.add(threads.submit(() -> repeat(name, call, isOver))));
        }
        for (Future<Integer> loop : loops) {
            assertThat(loop.get()).isGreaterThan(1);
        }
    }

    private static int repeat(String name, Call call, BooleanSupplier isOver) {
        int count = 0;
        long longestNanos = 0;
        for (long start = System.nanoTime();
                !isOver.getAsBoolean() && !Thread.currentThread().isInterrupted();
                start = System.nanoTime()) {
            try {
                call.run();
            } catch (Exception | AssertionError e) {
                throw new AssertionError(name + " failed after " + count + " calls", e);
            }
            count++;
            longestNanos = Math.max(longestNanos, System.nanoTime() - start);
            // Leaves processor time to the flood.
            LockSupport.parkNanos(Duration.ofMillis(300).toNanos());
        }
        LOG.info("{}: {} calls, the longest took {} ms", name, count, longestNanos / 1_000_000);
        return count;
    }

    /** One application, with the connections that it has opened before the flood. */
    private static final class Application implements AutoCloseable {
        private final KmsApplication application;
        private final Path files;
        private final Signer.Https vault;
        private final Signer.Pkcs11 pkcs11;
        private final KmipApplication kmip;
        private final Socket kmipSocket;
        private final Bystander local;

        Application(KmsApplication application) throws Exception {
            TestCluster cluster = application.cluster();
            this.application = application;
            KmsApplication remote = KmsApplication.forPkcs11(cluster, application.name() + "-pkcs11", "use");
            this.files = remote.certificate();
            this.vault = Signer.Https.connect(application, NODE, HttpClient.Version.HTTP_2);
            encrypt(vault, 16);
            this.pkcs11 = Signer.Pkcs11.start(remote);
            this.kmip =
                    KmipApplication.of(cluster, NODE, application.certificate().resolve("client"));
            this.kmipSocket = kmip.tls().getSocketFactory().createSocket("127.0.0.1", kmip.port());
            kmipSocket.setSoTimeout((int) Signer.DEADLINE.toMillis());
            locateOnOldConnection();
            this.local = Bystander.start(
                    cluster.socket(NODE),
                    Files.readString(cluster.pinFile()).strip().getBytes(StandardCharsets.UTF_8));
        }

        Map<String, Call> calls() {
            return Map.of(
                    "PKCS#11, old connection", () -> pkcs11.encrypt(KEY),
                    "PKCS#11, new connections", this::encryptInNewProcess,
                    "PKCS#11, new local connections", this::connectLocally,
                    "Vault, old connection", () -> encrypt(vault, LONG_BYTES),
                    "Vault, new HTTP/1.1 connections", () -> encryptOnNewConnection(HttpClient.Version.HTTP_1_1),
                    "Vault, new HTTP/2 connections", () -> encryptOnNewConnection(HttpClient.Version.HTTP_2),
                    "KMIP, old connection", this::locateOnOldConnection,
                    "KMIP, new connections", () -> kmip.encrypt(KEY.name()));
        }

        private static void encrypt(Signer.Https client, int bytes) throws Exception {
            assertThat(client.post("/v1/TOKEN/encrypt/" + KEY.name(), Map.of("plaintext", new byte[bytes]))
                            .at("/data/ciphertext")
                            .asText())
                    .startsWith("vault:v1:");
        }

        private void encryptOnNewConnection(HttpClient.Version version) throws Exception {
            Signer.Https client = Signer.Https.connect(application, NODE, version);
            try (HttpClient _ = client.http()) {
                encrypt(client, LONG_BYTES);
            }
        }

        private void createKey() throws Exception {
            vault.post("/v1/TOKEN/keys/" + UUID.randomUUID(), Map.of());
        }

        private void encryptInNewProcess() throws Exception {
            try (Signer.Pkcs11 process = Signer.Pkcs11.start(application, files.resolve("client.conf"))) {
                process.encrypt(KEY);
            }
        }

        private void connectLocally() throws IOException {
            GatewayConnection.greeted(application.cluster().socket(NODE), GatewayConnection.Identity.NEW)
                    .close();
        }

        private void locateOnOldConnection() {
            assertThat(KmipApplication.locate(KmipClient.of(kmipSocket), KEY.name()))
                    .hasSize(1);
        }

        @Override
        public void close() throws IOException {
            local.close();
            kmipSocket.close();
            pkcs11.close();
            vault.http().close();
        }
    }
}

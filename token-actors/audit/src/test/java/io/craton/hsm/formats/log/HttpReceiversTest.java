package io.craton.hsm.formats.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.craton.hsm.audit.AuditLog;
import io.craton.hsm.audit.CheckpointFile;
import io.craton.hsm.audit.CheckpointPublisher;
import io.craton.hsm.audit.CheckpointReceiver;
import io.craton.hsm.audit.Forwarder;
import io.craton.hsm.audit.OtlpCollector;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.audit.ChainHead;
import io.craton.hsm.core.audit.Checkpoint;
import io.craton.hsm.core.audit.MerkleHash;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the HTTP destinations for records and checkpoints, and the checkpoint file. */
@Timeout(60)
class HttpReceiversTest {
    @TempDir
    private Path temporary;

    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    private volatile int status = 200;
    private HttpServer server;
    private URI url;

    @BeforeEach
    void listen() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
                int answer = status;
                received.add(body);
                exchange.sendResponseHeaders(answer, 2);
                exchange.getResponseBody().write("{}".getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        url = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/v1/logs");
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private String next() throws InterruptedException {
        return Optional.ofNullable(received.poll(30, TimeUnit.SECONDS)).orElseThrow();
    }

    private static Checkpoint.Signed checkpoint(long size) {
        return new Checkpoint.Signed(new Checkpoint("demo", size, MerkleHash.ofNothing()), List.of());
    }

    private static void write(AuditLog log, String name) {
        assertThat(log.write(new AuditEntry(
                        Instant.ofEpochSecond(1, 5000),
                        new Actor.Person("local:olga", "192.0.2.1"),
                        AuditAction.of(name),
                        "PIN_INCORRECT",
                        "")))
                .isTrue();
    }

    @Test
    void aCollectorGetsEveryRecordAsItIsUntilItAcknowledges() throws Exception {
        status = 503;
        try (AuditLog log = AuditLog.open(temporary.resolve("audit"), "n1", Clock.systemUTC())) {
            write(log, "One");
            write(log, "Two");
            try (Forwarder _ = Forwarder.start(
                    log, temporary.resolve("audit"), new OtlpCollector("n1", url, Set.of()), Optional::empty)) {
                String refused = next();
                status = 200;
                assertThat(next()).isEqualTo(refused);
                JsonNode logs = new ObjectMapper().readTree(refused).at("/resourceLogs/0/scopeLogs/0/logRecords");
                ChainHead head = ChainHead.before("n1");
                for (JsonNode record : logs) {
                    head = head.after(record.at("/body/stringValue").asText().getBytes(StandardCharsets.UTF_8));
                }
                assertThat(head).isEqualTo(log.head());
                assertThat(logs.at("/0/timeUnixNano").asText()).isEqualTo("1000005000");
                assertThat(logs.at("/0/eventName").asText()).isEqualTo("One");
                assertThat(logs.at("/0/attributes").toString())
                        .contains("{\"key\":\"user.name\",\"value\":{\"stringValue\":\"local:olga\"}}")
                        .contains("{\"key\":\"error.type\",\"value\":{\"stringValue\":\"PIN_INCORRECT\"}}");
            }
        }
    }

    @Test
    void aWitnessGetsTheLatestCheckpointOnceAndAgainAfterRefusing() throws Exception {
        Checkpoint.Signed[] latest = {checkpoint(1)};
        try (CheckpointPublisher publisher =
                new CheckpointPublisher(new CheckpointReceiver(url, Set.of()), () -> Optional.of(latest[0]))) {
            status = 500;
            publisher.step();
            status = 200;
            publisher.step();
            publisher.step();
            latest[0] = checkpoint(2);
            publisher.step();
        }
        assertThat(received)
                .containsExactly(
                        checkpoint(1).text(),
                        checkpoint(1).text(),
                        checkpoint(2).text());
    }

    @Test
    void keepsSecretsInUrlsOutOfTheLog() {
        URI withSecrets = URI.create("https://user:secret@audit.example:4318/secret?token=secret");

        assertThat(new OtlpCollector("n1", withSecrets, Set.of()).address()).isEqualTo("https://audit.example:4318");
        try (CheckpointReceiver witness = new CheckpointReceiver(withSecrets, Set.of())) {
            assertThat(witness.address()).isEqualTo("https://audit.example:4318");
        }
    }

    @Test
    void aFileOfCheckpointsOutlivesAnUnfinishedLine() throws Exception {
        Path file = temporary.resolve("checkpoints");
        try (CheckpointFile target = new CheckpointFile(file)) {
            target.put(checkpoint(1));
            Files.writeString(file, Files.readString(file) + "{\"checkp");
            target.put(checkpoint(2));
        }
        assertThat(Files.readAllLines(file)).containsExactly("", line(1), "{\"checkp", line(2));
    }

    private static String line(long size) {
        return new String(new TreeLine.Head(checkpoint(size)).text(), StandardCharsets.UTF_8).strip();
    }
}

package io.craton.hsm.ops.cli.client;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.outbound.SlowPeer;
import io.craton.hsm.core.tls.NodeCredential;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.ops.api.cluster.ClusterApi;
import io.craton.hsm.ops.api.cluster.NodeApi;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.Rotations;
import io.craton.hsm.ops.cli.TrainingCertificates;
import io.craton.hsm.ops.cli.TrainingServer;
import io.craton.hsm.ops.cli.client.ConnectionSettings.ClientKey;
import io.craton.hsm.ops.program.CliException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the client does when connections break or nodes are down. */
class AdminClientTest {
    private static final String DOWN = "https://127.0.0.1:1";
    private static final String CLOSE = "";
    private static final String ANSWER = TrainingServer.response("");
    private static final String TRUNCATED = ANSWER.substring(0, ANSWER.length() - 20);
    private static final String REPLAY = TrainingServer.response("Idempotency-Replayed: true\r\n");
    private static final String IN_PROGRESS = "HTTP/1.1 409 Conflict\r\nRetry-After: 1\r\nConnection: close\r\n\r\n";
    private static final String SEALED = """
        HTTP/1.1 503 Sealed\r\nConnection: close\r\n\r
        {"type": "urn:craton-hsm:problem:sealed", "detail": "The node is sealed."}\
        """;

    private static ClientKey key;
    private static Path authority;

    private final List<List<String>> requests = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void createCertificates(@TempDir Path directory) throws Exception {
        key = TrainingCertificates.write(directory);
        authority = directory.resolve(TrainingCertificates.AUTHORITY);
    }

    /** Sends these responses in turn, and then repeats the last. */
    private TrainingServer node(String... responses) throws Exception {
        return new TrainingServer(key, authority, head -> {
            requests.add(head);
            return responses[Math.min(requests.size(), responses.length) - 1];
        });
    }

    private static AdminClient client(String... endpoints) throws CliException {
        return new AdminClient(
                new ConnectionSettings(List.of(endpoints), authority, Optional.of(key)), Optional.empty());
    }

    private static JsonNode change(AdminClient client) throws CliException {
        return client.call(NodeApi.DRAIN, new NodeApi.DrainRequest(true), "n1").document();
    }

    private List<String> sent(String header) {
        return requests.stream()
                .flatMap(List::stream)
                .filter(line -> line.startsWith(header + ": "))
                .map(line -> line.substring(header.length() + 2))
                .toList();
    }

    @Test
    void repeatsAReadWhoseConnectionBreaksALimitedNumberOfTimes() throws Exception {
        try (TrainingServer node = node(TRUNCATED, TRUNCATED, ANSWER, TRUNCATED)) {
            AdminClient client = client(node.endpoint());

            assertThat(client.call(ClusterApi.SHOW).value().name()).isEqualTo("training");
            assertThatThrownBy(() -> client.call(ClusterApi.SHOW)).hasMessageContaining("the response is incomplete");
            assertThat(requests).hasSize(2 * AdminClient.MAX_CONNECTIONS);
        }
    }

    @Test
    void asksFurtherNodesUntilOneHasTheWantedView() throws Exception {
        String cutOff = ANSWER.replace("training", "isolated");
        try (TrainingServer first = new TrainingServer(key, authority, _ -> cutOff);
                TrainingServer third = node(ANSWER)) {
            AdminClient client = client(first.endpoint(), DOWN, third.endpoint());

            assertThat(client.readPreferring(ClusterApi.SHOW, _ -> false)
                            .value()
                            .name())
                    .isEqualTo("isolated");
            assertThat(client.readPreferring(ClusterApi.SHOW, it -> it.name().equals("training"))
                            .value()
                            .name())
                    .isEqualTo("training");
        }
    }

    @Test
    void sendsNothingToARevokedKey() throws Exception {
        String shown = NodeCredential.of(
                        PemFiles.certificates(key.certificate()).getFirst())
                .key();
        try (TrainingServer node = node(ANSWER)) {
            assertThatThrownBy(() -> change(client(node.endpoint()).distrusting(Set.of(shown))))
                    .hasMessageContaining("a key that the cluster has revoked");
            assertThat(sent("Idempotency-Key")).isEmpty();
        }
    }

    @Test
    void sendsNothingToACertificateThatARevokedKeyHasIssued(@TempDir Path directory) throws Exception {
        String issuer =
                NodeCredential.of(PemFiles.certificates(authority).getFirst()).key();
        Path chain = Files.writeString(
                directory.resolve("chain.pem"), Files.readString(key.certificate()) + Files.readString(authority));
        try (TrainingServer node = new TrainingServer(new ClientKey(chain, key.privateKey()), authority, _ -> ANSWER)) {
            assertThatThrownBy(() -> change(client(node.endpoint()).distrusting(Set.of(issuer))))
                    .hasMessageContaining("a key that the cluster has revoked");
        }
    }

    @Test
    void fetchesTheLostAnswerToAChange() throws Exception {
        try (TrainingServer node = node(CLOSE, IN_PROGRESS, REPLAY)) {
            assertThat(change(client(node.endpoint())).path("name").asText()).isEqualTo("training");

            assertThat(sent("Idempotency-Attempt")).containsExactly("1", "2", "3");
            assertThat(sent("Idempotency-Key").stream().distinct()).hasSize(1);
        }
    }

    @Test
    void repeatsAChangeThatItsTokenRemembersAtAnotherNode() throws Exception {
        String rotated = "HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n"
                + "{\"slot\":0,\"newest\":\"7\",\"version\":2,\"newestStage\":\"current\",\"warnings\":[],\"words\":\"\"}";
        try (TrainingServer restarted = node(CLOSE, SEALED);
                TrainingServer other = node(rotated)) {
            client(restarted.endpoint(), other.endpoint())
                    .call(KeyApi.ROTATE, new Rotations.Rotate(null, null), "shop", "name:www");

            assertThat(sent("Idempotency-Attempt")).containsExactly("1", "2");
            assertThat(sent("Idempotency-Key"))
                    .hasSize(3)
                    .containsOnly(sent("Idempotency-Key").getFirst());
        }
    }

    @Test
    void doesNotTakeAChangeElsewhereIfItsNodeHasRestarted() throws Exception {
        try (TrainingServer restarted = node(CLOSE, SEALED);
                TrainingServer other = node(ANSWER)) {
            assertThatThrownBy(() -> change(client(restarted.endpoint(), other.endpoint())))
                    .hasMessageContaining("may or may not have been made");

            assertThat(sent("Idempotency-Attempt")).containsExactly("1", "2");
        }
    }

    @Test
    void givesTheReasonForEachEndpoint() throws Exception {
        try (TrainingServer sealed = node(SEALED)) {
            assertThatThrownBy(() -> change(client(sealed.endpoint(), DOWN)))
                    .hasMessageContainingAll(
                            sealed.endpoint() + " (The node is sealed.", DOWN + " (Connection refused");
        }
    }

    @Test
    void soonTriesTheNextEndpointIfTheFirstOneHangs() throws Exception {
        try (SlowPeer hanging = new SlowPeer(SlowPeer.Stall.SILENT, SlowPeer.HTTP)) {
            assertThatThrownBy(() -> change(client(hanging.url().toString(), DOWN)))
                    .hasMessageContainingAll(
                            hanging.url() + " (no answer within 5000 ms)", DOWN + " (Connection refused");
        }
    }

    @Test
    void givesUpOnASlowNodeAndKnowsWhetherAChangeWasSent() throws Exception {
        SlowPeer.assertGivesUp(SlowPeer.HTTP, peer -> {
            String endpoint = peer.url().toString();
            ConnectionSettings settings = new ConnectionSettings(
                    List.of(endpoint), requireNonNull(SlowPeer.files().authorities()), Optional.empty());
            ApiTransport transport = new ApiTransport(settings, Optional.empty());
            ApiTransport.Request change = new ApiTransport.Request("POST", "/", Map.of(), new byte[1], SlowPeer.LIMIT);

            assertThatThrownBy(() -> transport.exchange(endpoint, change, Map.of(), SlowPeer.LIMIT))
                    .hasMessage("no answer within 300 ms")
                    .isInstanceOfSatisfying(
                            ApiTransport.NoAnswerException.class,
                            it -> assertThat(it.wasSent() && peer.stallsHandshake())
                                    .isFalse());
            if (peer.stallsHandshake()) {
                assertThat(ConnectionReport.ofEndpoint(settings, SlowPeer.LIMIT)
                                .failure()
                                .orElseThrow())
                        .endsWith("no answer in time");
            }
        });
    }
}

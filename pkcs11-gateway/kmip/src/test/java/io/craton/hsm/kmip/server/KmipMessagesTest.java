package io.craton.hsm.kmip.server;

import static io.craton.hsm.kmip.KmipClient.item;
import static io.craton.hsm.kmip.KmipClient.name;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kmip.ttlv.ProtocolVersion;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.TtlvCodec;
import io.craton.hsm.kmip.ttlv.value.BatchErrorContinuationOption;
import io.craton.hsm.kmip.ttlv.value.InteropFunction;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kmip.ttlv.value.QueryFunction;
import io.craton.hsm.kms.KmsFixture;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class KmipMessagesTest {
    private static final KmsFixture FIXTURE = new KmsFixture();
    private static final Ttlv PING = item(Operation.PING);
    private static final Ttlv FAILING = item(Operation.GET, Tag.UNIQUE_IDENTIFIER.of("missing"));
    private static final List<Ttlv> CONTINUE = List.of(BatchErrorContinuationOption.CONTINUE.item());

    private final KmipClient client = KmipClient.of(FIXTURE);

    private static List<String> outcomes(List<Ttlv> results) {
        return results.stream()
                .map(it -> it.find(Tag.RESULT_REASON).map(Ttlv::valueName).orElse("ok"))
                .toList();
    }

    private static Ttlv with(Ttlv item, Ttlv field) {
        return item.withItems(
                Stream.concat(item.items().stream(), Stream.of(field)).toList());
    }

    @ParameterizedTest
    @EnumSource
    void answersInTheVersionOfTheRequest(ProtocolVersion version) {
        KmipClient old = client.in(version);
        Ttlv response = old.send(old.message(List.of(), FAILING));

        assertThat(response.get(Tag.RESPONSE_HEADER).items()).startsWith(version.item());
        assertThat(outcomes(response.all(Tag.BATCH_ITEM)))
                .containsExactly(version.is2() ? "OBJECT_NOT_FOUND" : "ITEM_NOT_FOUND");
        assertThat(old.call(Operation.QUERY, QueryFunction.QUERY_OPERATIONS.item())
                        .items()
                        .contains(Operation.LOG.item()))
                .isEqualTo(version.is2());
        assertThat(old.attributesOf(client.createAes()).has(Tag.SENSITIVE))
                .isEqualTo(version.isAtLeast(ProtocolVersion.V1_4));
    }

    @Test
    void aNewerClientCanOnlyDiscoverVersions() {
        KmipClient newer = new KmipClient(
                message -> client.transport()
                        .apply(ByteBuffer.wrap(message).putInt(32, 3).array()),
                ProtocolVersion.V2_0);

        assertThat(newer.refused(Operation.PING)).isEqualTo(ResultReason.UNSUPPORTED_PROTOCOL_VERSION);
        assertThat(newer.call(Operation.DISCOVER_VERSIONS).items()).hasSize(7).startsWith(ProtocolVersion.V2_1.item());
        assertThat(client.call(Operation.DISCOVER_VERSIONS, ProtocolVersion.V1_1.item(), ProtocolVersion.V1_4.item())
                        .items())
                .containsExactly(ProtocolVersion.V1_4.item(), ProtocolVersion.V1_1.item());
    }

    @Test
    void stopsOrContinuesAfterAFailure() {
        List<Ttlv> undo = client.batch(List.of(BatchErrorContinuationOption.UNDO.item()), PING, FAILING, PING);

        assertThat(outcomes(client.batch(List.of(), PING, FAILING, PING)))
                .containsExactly("ok", "OBJECT_NOT_FOUND")
                .isEqualTo(outcomes(undo));
        assertThat(outcomes(client.batch(CONTINUE, FAILING, PING))).containsExactly("OBJECT_NOT_FOUND", "ok");
    }

    @Test
    void thePlaceholderNeverMeansAnOlderObject() {
        Ttlv create = item(Operation.CREATE, client.aes());
        for (Ttlv between : List.of(
                item(Operation.CREATE),
                item(Operation.LOCATE, client.attributes(name("missing"))),
                item(Operation.LOCATE))) {
            assertThat(outcomes(client.batch(
                            CONTINUE, create, create, item(Operation.GET), between, item(Operation.DESTROY))))
                    .startsWith("ok", "ok", "ok")
                    .endsWith("MISSING_DATA");
        }
    }

    @Test
    void refersToEarlierOperationsByPositionAndKind() {
        Ttlv create = item(Operation.CREATE, client.aes());
        List<Ttlv> ids = client
                .batch(
                        List.of(),
                        create,
                        create,
                        item(Operation.GET, Tag.UNIQUE_IDENTIFIER.of(0)),
                        item(Operation.GET, Tag.UNIQUE_IDENTIFIER.of(-2)),
                        item(Operation.GET, Tag.UNIQUE_IDENTIFIER.enumeration(3)))
                .stream()
                .map(it -> it.get(Tag.RESPONSE_PAYLOAD).get(Tag.UNIQUE_IDENTIFIER))
                .toList();

        assertThat(ids).endsWith(ids.get(0), ids.get(1), ids.get(1));
        assertThat(client.refused(Operation.GET, Tag.UNIQUE_IDENTIFIER.of(0))).isEqualTo(ResultReason.INVALID_FIELD);
    }

    @Test
    void returnsTheClientsMarksButNoEphemeralResult() {
        Ttlv correlation = Tag.CLIENT_CORRELATION_VALUE.of("job 7");
        Ttlv id = Tag.UNIQUE_BATCH_ITEM_ID.of(new byte[] {7});

        Ttlv response = client.send(client.message(
                List.of(correlation), with(with(item(Operation.DISCOVER_VERSIONS), id), Tag.EPHEMERAL.of(true))));

        assertThat(response.get(Tag.RESPONSE_HEADER).items()).contains(correlation);
        assertThat(response.get(Tag.BATCH_ITEM).items()).contains(id, Tag.RESPONSE_PAYLOAD.of());
    }

    @Test
    void aCriticalExtensionRefusesTheWholeRequest() {
        for (boolean isCritical : List.of(true, false)) {
            assertThat(outcomes(client.batch(
                            List.of(),
                            PING,
                            with(PING, Tag.MESSAGE_EXTENSION.of(Tag.CRITICALITY_INDICATOR.of(isCritical))))))
                    .containsOnly(isCritical ? "UNKNOWN_MESSAGE_EXTENSION" : "ok");
        }
    }

    @Test
    void limitsBatchesAndResponses() {
        int bytes = TtlvCodec.size(client.send(client.message(List.of(), PING)));

        assertThat(outcomes(client.batch(List.of(Tag.MAXIMUM_RESPONSE_SIZE.of(bytes)), PING)))
                .containsExactly("ok");
        assertThat(outcomes(client.batch(List.of(Tag.MAXIMUM_RESPONSE_SIZE.of(bytes - 1)), PING)))
                .containsExactly("RESPONSE_TOO_LARGE");
        assertThat(repeated(Batch.MAX_ITEMS, PING)).containsOnly("ok");
        assertThat(repeated(Batch.MAX_ITEMS + 1, PING)).containsExactly("INVALID_MESSAGE");
        assertThat(repeated(Batch.MAX_ITEMS, item(Operation.RNG_RETRIEVE, Tag.DATA_LENGTH.of(16 << 10))))
                .hasSize(128)
                .endsWith("ok", "RESPONSE_TOO_LARGE");
    }

    private List<String> repeated(int count, Ttlv item) {
        return outcomes(client.batch(CONTINUE, Collections.nCopies(count, item).toArray(Ttlv[]::new)));
    }

    @Test
    void clientsCanNeitherFloodTheLogNorResetTheServer() {
        assertThat(repeated(
                        ServerOperations.MAX_LOG_LINES_PER_MINUTE + 1, item(Operation.LOG, Tag.LOG_MESSAGE.of("a"))))
                .endsWith("ok", "SERVER_LIMIT_EXCEEDED");
        assertThat(client.refused(Operation.INTEROP, InteropFunction.RESET.item()))
                .isEqualTo(ResultReason.PERMISSION_DENIED);
    }

    @Test
    void thePathOrTheUserNameSelectsAmongSeveralTokens() {
        FIXTURE.addUnattendedToken(1, "second");
        String both = FIXTURE.application("both", "slot=0 keys=all allow=use", "slot=1 keys=all allow=use,create");
        Ttlv id = KmipClient.of(FIXTURE, both, "/kmip/second").createAes();
        Ttlv user = Tag.AUTHENTICATION.of(Tag.CREDENTIAL.of(Tag.CREDENTIAL_VALUE.of(Tag.USERNAME.of("second"))));
        Ttlv read = item(Operation.GET_ATTRIBUTES, id);

        assertThat(outcomes(KmipClient.of(FIXTURE, both).batch(List.of(user), read)))
                .containsExactly("ok");
        assertThat(outcomes(KmipClient.of(FIXTURE, both).batch(List.of(), read)))
                .containsExactly("PERMISSION_DENIED");
        assertThat(outcomes(client.batch(List.of(user), read))).containsExactly("OBJECT_NOT_FOUND");
    }

    @Test
    void refusesWhatAWebPageCouldSend() {
        assertThat(FIXTURE.send(KmsFixture.request("POST", "/kmip", Map.of("content-type", "text/plain"), new byte[0]))
                        .status())
                .isEqualTo(415);
        assertThat(FIXTURE.send(KmsFixture.request("GET", "/kmip", Map.of(), new byte[0]))
                        .status())
                .isEqualTo(405);
    }
}

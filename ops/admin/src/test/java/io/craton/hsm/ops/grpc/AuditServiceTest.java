package io.craton.hsm.ops.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Timestamp;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.SessionToken;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.grpc.v1.AuditGrpc;
import io.craton.hsm.ops.grpc.v1.Entry;
import io.craton.hsm.ops.grpc.v1.FollowRequest;
import io.craton.hsm.ops.grpc.v1.SearchRequest;
import io.craton.hsm.ops.http.RouteCaller;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads and follows a node's audit log over real connections. */
@Tag("full")
class AuditServiceTest {
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Duration LONGEST_FOLLOWING = Duration.ofSeconds(30);

    private static Path certificates;

    @TempDir
    private Path data;

    private GrpcNode node;

    @BeforeAll
    static void issue(@TempDir Path directory) {
        certificates = directory;
        GrpcNode.issue(directory);
    }

    @BeforeEach
    void start() throws Exception {
        node = new GrpcNode(certificates, data, LONGEST_FOLLOWING);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private AuditGrpc.AuditBlockingStub olga() throws Exception {
        return AuditGrpc.newBlockingStub(node.as("olga")).withDeadlineAfter(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    private static List<Entry> all(Iterator<Entry> entries) {
        List<Entry> all = new ArrayList<>();
        entries.forEachRemaining(all::add);
        return all;
    }

    private static List<Long> down(long from, long to) {
        return LongStream.iterate(from, number -> number >= to, number -> number - 1)
                .boxed()
                .toList();
    }

    private static Timestamp second(int number) {
        return Timestamp.newBuilder()
                .setSeconds(GrpcNode.START.getEpochSecond() + number)
                .build();
    }

    /** The sequence numbers of the records that the HTTP API finds. */
    private List<Long> found(Map<String, String> query) {
        Operator auditor =
                new Operator(new OperatorId("corp", "olga"), Set.of(Role.AUDITOR), SecondFactorUse.NOT_REQUIRED);
        JsonNode records = new RouteCaller(node.routes, node.trail.operators())
                .get(new RouteCaller.Caller(auditor, "192.0.2.1"), AdminOperation.AUDIT_SEARCH, Map.of(), query)
                .answer()
                .orElseThrow();
        List<Long> numbers = new ArrayList<>();
        records.path("records")
                .forEach(record -> numbers.add(record.path("sequence").asLong()));
        return numbers;
    }

    private void assertFindsTheSame(SearchRequest.Builder request, Map<String, String> query) throws Exception {
        assertThat(all(olga().search(request.build())))
                .isNotEmpty()
                .extracting(Entry::getSequence)
                .isEqualTo(found(query));
    }

    @Test
    void findsWhatTheHttpApiFinds() throws Exception {
        node.write(1, 60);

        assertFindsTheSame(SearchRequest.newBuilder(), Map.of());
        assertFindsTheSame(
                SearchRequest.newBuilder().setSince(second(5)).setUntil(second(9)),
                Map.of("since", "2026-12-18T12:00:05Z", "until", "2026-12-18T12:00:09Z"));
        assertFindsTheSame(SearchRequest.newBuilder().setActor("anne"), Map.of("actor", "anne"));
        assertFindsTheSame(SearchRequest.newBuilder().setOperation("act2"), Map.of("operation", "act2"));
        assertFindsTheSame(SearchRequest.newBuilder().setResult("PIN_INCORRECT"), Map.of("result", "PIN_INCORRECT"));
        assertFindsTheSame(SearchRequest.newBuilder().setSlot(0), Map.of("slot", "0"));
        assertFindsTheSame(SearchRequest.newBuilder().setObject("7"), Map.of("object", "7"));
    }

    @Test
    void returnsAllFieldsOfARecord() throws Exception {
        node.write(1, 10);

        Entry refused = olga().search(SearchRequest.getDefaultInstance()).next();

        assertThat(refused.getNode()).isEqualTo("n1");
        assertThat(refused.getSequence()).isEqualTo(10);
        assertThat(refused.getTime()).isEqualTo(second(10));
        assertThat(refused.getOperator()).isEqualTo("corp:anne");
        assertThat(refused.getSource()).isEqualTo("192.0.2.7");
        assertThat(refused.getApplication()).isEmpty();
        assertThat(refused.getOperation()).isEqualTo("Act1");
        assertThat(refused.getDetails(1).getName()).isEqualTo("object");
        assertThat(refused.getDetails(1).getValue()).isEqualTo("10");
        assertThat(refused.getResult()).isEqualTo("PIN_INCORRECT");
    }

    @Test
    void goesThroughMorePagesThanOneAndStopsAtTheLimit() throws Exception {
        node.write(1, 2_500);

        assertThat(all(olga().search(SearchRequest.getDefaultInstance())))
                .extracting(Entry::getSequence)
                .isEqualTo(down(2_500, 1));
        assertThat(all(olga().search(SearchRequest.newBuilder()
                        .setBefore(2_000)
                        .setLimit(1_001)
                        .build())))
                .extracting(Entry::getSequence)
                .isEqualTo(down(1_999, 999));
    }

    @Test
    void refusesATimeThatThereIsNot() throws Exception {
        AuditGrpc.AuditBlockingStub olga = olga();
        SearchRequest never = SearchRequest.newBuilder()
                .setSince(Timestamp.newBuilder().setSeconds(Long.MAX_VALUE))
                .build();

        assertEnds(Status.Code.INVALID_ARGUMENT, "Timestamps must be", olga.search(never));
    }

    private static void assertEnds(Status.Code code, String words, Iterator<Entry> entries) {
        assertThatThrownBy(() -> all(entries)).isInstanceOfSatisfying(StatusRuntimeException.class, refused -> {
            assertThat(refused.getStatus().getCode()).isEqualTo(code);
            assertThat(refused.getStatus().getDescription()).contains(words);
        });
    }

    /** Every page read from the log is itself audited. */
    private long pagesRead() {
        return node.trail.entries.stream()
                .filter(entry -> entry.act().name().equals("audit.search"))
                .count();
    }

    private static final class SlowReader implements ClientResponseObserver<SearchRequest, Entry> {
        private final List<Long> taken = new CopyOnWriteArrayList<>();
        private volatile @Nullable ClientCallStreamObserver<SearchRequest> call;
        private volatile boolean completed;

        @Override
        public void beforeStart(ClientCallStreamObserver<SearchRequest> started) {
            started.disableAutoRequestWithInitial(1);
            call = started;
        }

        ClientCallStreamObserver<SearchRequest> call() {
            ClientCallStreamObserver<SearchRequest> started = call;
            if (started == null) {
                throw new AssertionError("not started");
            }
            return started;
        }

        @Override
        public void onNext(Entry entry) {
            taken.add(entry.getSequence());
        }

        @Override
        public void onError(Throwable failure) {
            // The stream then never completes.
        }

        @Override
        public void onCompleted() {
            completed = true;
        }
    }

    @Test
    void readsNoFurtherThanTheCallerDoes() throws Exception {
        node.write(1, 8_000);
        SlowReader reader = new SlowReader();

        AuditGrpc.newStub(node.as("olga")).search(SearchRequest.getDefaultInstance(), reader);

        Awaitility.await().atMost(PATIENCE).until(() -> reader.taken.size() == 1);
        Awaitility.await().during(Duration.ofSeconds(1)).atMost(PATIENCE).until(() -> pagesRead() <= 2);
        reader.call().request(Integer.MAX_VALUE);
        Awaitility.await().atMost(PATIENCE).until(() -> reader.completed);
        assertThat(reader.taken).isEqualTo(down(8_000, 1));
        assertThat(pagesRead()).isGreaterThanOrEqualTo(8);
    }

    @Test
    void followsWhatIsWrittenLaterAndContinuesAfterTheLastRecordReceived() throws Exception {
        node.write(1, 5);
        Iterator<Entry> resumed =
                olga().follow(FollowRequest.newBuilder().setAfter(3).build());
        assertThat(resumed.next().getSequence()).isEqualTo(4);
        assertThat(resumed.next().getSequence()).isEqualTo(5);

        Iterator<Entry> refusals = olga().follow(
                        FollowRequest.newBuilder().setResult("PIN_INCORRECT").build());
        Awaitility.await().atMost(PATIENCE).until(() -> node.listener.streams() == 2);
        node.write(6, 20);

        assertThat(refusals.next().getSequence()).isEqualTo(10);
        assertThat(refusals.next().getSequence()).isEqualTo(20);
        assertThat(resumed.next())
                .isEqualTo(olga().search(SearchRequest.newBuilder().setBefore(7).build())
                        .next());
        assertThat(node.trail.entries)
                .filteredOn(entry -> entry.act().name().equals("audit.follow"))
                .hasSize(2);
    }

    @Test
    void refusesToContinueAfterARecordThatThisNodeDoesNotHave() throws Exception {
        node.write(1, 5);

        assertEnds(
                Status.Code.FAILED_PRECONDITION,
                "ends with record 5",
                olga().follow(FollowRequest.newBuilder().setAfter(6).build()));
    }

    @Test
    void aCallerThatDisconnectsLeavesNoState() throws Exception {
        node.write(1, 8_000);
        SlowReader reader = new SlowReader();
        AuditGrpc.newStub(node.as("olga")).search(SearchRequest.getDefaultInstance(), reader);
        Iterator<Entry> followed = olga().follow(FollowRequest.getDefaultInstance());
        Awaitility.await().atMost(PATIENCE).until(() -> node.listener.streams() == 2);

        reader.call().cancel("enough", null);
        Awaitility.await().atMost(PATIENCE).until(() -> node.listener.streams() == 1);
        node.listener.close();
        assertEnds(Status.Code.UNAVAILABLE, "This node is shutting down.", followed);
        Awaitility.await().atMost(PATIENCE).until(() -> node.listener.streams() == 0);
    }

    @Test
    void refusesOneStreamMoreThanThereIsRoomFor() throws Exception {
        List<Iterator<Entry>> open = new ArrayList<>();
        while (open.size() < Streams.MAX_OPEN) {
            AuditGrpc.AuditBlockingStub caller = olga();
            for (int i = 0; i < Streams.MAX_OPEN / 4; i++) {
                open.add(caller.follow(FollowRequest.getDefaultInstance()));
            }
        }
        Awaitility.await().atMost(PATIENCE).until(() -> node.listener.streams() == Streams.MAX_OPEN);

        assertEnds(
                Status.Code.RESOURCE_EXHAUSTED,
                "limit of 32 streams",
                olga().follow(FollowRequest.getDefaultInstance()));
    }

    @Test
    void followingEndsWithTheSignIn() throws Exception {
        SessionToken token = node.signIn("olga");
        Iterator<Entry> followed = AuditGrpc.newBlockingStub(node.anonymous())
                .withInterceptors(GrpcNode.bearer(token))
                .withDeadlineAfter(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .follow(FollowRequest.getDefaultInstance());
        Awaitility.await().atMost(PATIENCE).until(() -> node.listener.streams() == 1);

        node.service.signOut(token);

        assertEnds(Status.Code.UNAUTHENTICATED, "Your sign-in has ended", followed);
    }

    @Test
    void followingEndsWithoutAnErrorAfterItsLongestTime() throws Exception {
        Path other = Files.createDirectory(data.resolve("other"));
        try (GrpcNode brief = new GrpcNode(certificates, other, Duration.ofSeconds(1))) {
            brief.write(1, 3);
            Iterator<Entry> followed = AuditGrpc.newBlockingStub(brief.as("olga"))
                    .withDeadlineAfter(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                    .follow(FollowRequest.newBuilder().setAfter(0).build());
            assertThat(all(followed)).extracting(Entry::getSequence).containsExactly(1L, 2L, 3L);
        }
    }
}

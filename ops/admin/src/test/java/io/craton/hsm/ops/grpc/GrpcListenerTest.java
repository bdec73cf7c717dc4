package io.craton.hsm.ops.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.core.tls.OpenConnections;
import io.craton.hsm.core.tls.RawHttp2;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.core.tls.TlsFiles;
import io.craton.hsm.ops.grpc.v1.AuditGrpc;
import io.craton.hsm.ops.grpc.v1.ClusterGrpc;
import io.craton.hsm.ops.grpc.v1.ClusterStatus;
import io.craton.hsm.ops.grpc.v1.GetStatusRequest;
import io.craton.hsm.ops.grpc.v1.GetTreeRequest;
import io.craton.hsm.ops.grpc.v1.ListSlotsRequest;
import io.craton.hsm.ops.grpc.v1.SearchRequest;
import io.craton.hsm.ops.grpc.v1.Slot;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import io.grpc.reflection.v1.ServiceResponse;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests gRPC authentication and what a node reports about itself and other nodes. */
class GrpcListenerTest {
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    @TempDir
    private Path directory;

    private GrpcNode node;

    @BeforeEach
    void start() throws Exception {
        GrpcNode.issue(directory);
        node = new GrpcNode(directory, directory, PATIENCE);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private static void assertRefused(Status.Code code, String words, ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOfSatisfying(StatusRuntimeException.class, refused -> {
            assertThat(refused.getStatus().getCode()).isEqualTo(code);
            assertThat(refused.getStatus().getDescription()).contains(words);
            assertThat(refused.getTrailers())
                    .isNotNull()
                    .satisfies(trailers -> assertThat(trailers.get(RefusedException.REQUEST_ID))
                            .matches("[0-9a-f]{16}"));
        });
    }

    private static ClusterStatus status(ManagedChannel channel) {
        return ClusterGrpc.newBlockingStub(channel)
                .withDeadlineAfter(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .getStatus(GetStatusRequest.getDefaultInstance());
    }

    @Test
    void refusesACallerWithoutCredentials() throws Exception {
        ManagedChannel nobody = node.anonymous();

        assertRefused(
                Status.Code.UNAUTHENTICATED,
                "Sign in, or present an operator's client certificate",
                () -> status(nobody));
        assertRefused(
                Status.Code.UNAUTHENTICATED,
                "Sign in",
                () -> AuditGrpc.newBlockingStub(nobody)
                        .search(SearchRequest.getDefaultInstance())
                        .hasNext());
    }

    @Test
    void refusesAndAuditsUnauthorisedRequests() throws Exception {
        AuditGrpc.AuditBlockingStub vera = AuditGrpc.newBlockingStub(node.as("vera"));

        assertRefused(
                Status.Code.PERMISSION_DENIED,
                "Permission denied: requires",
                () -> vera.search(SearchRequest.getDefaultInstance()).hasNext());
        assertThat(node.trail.entries)
                .singleElement()
                .satisfies(entry -> assertThat(entry.result()).isEqualTo("NOT_ALLOWED"));
        assertRefused(Status.Code.UNAVAILABLE, "", () -> vera.getTree(GetTreeRequest.getDefaultInstance()));
    }

    @Test
    void acceptsASessionTokenUntilTheSignInEnds() throws Exception {
        var token = node.signIn("vera");
        ClusterGrpc.ClusterBlockingStub vera =
                ClusterGrpc.newBlockingStub(node.anonymous()).withInterceptors(GrpcNode.bearer(token));

        assertThat(vera.getStatus(GetStatusRequest.getDefaultInstance()).getAnsweredBy())
                .isEqualTo("n1");
        node.service.signOut(token);
        assertRefused(Status.Code.UNAUTHENTICATED, "", () -> vera.getStatus(GetStatusRequest.getDefaultInstance()));
    }

    @Test
    void reportsNodeAndTokenStatus() throws Exception {
        InMemoryNode.withDemoToken().failUserLogin();
        ManagedChannel vera = node.as("vera");

        ClusterStatus cluster = status(vera);
        assertThat(cluster.getNodesList())
                .extracting(each -> each.getName() + " " + each.getAnswers() + " " + each.hasServing())
                .containsExactly("n1 true true", "n2 false false");
        assertThat(cluster.getNodes(0).getCertificates(0).getSubject()).isEqualTo("CN=n1");
        assertThat(cluster.getFailureTolerance().getWords()).isNotEmpty();

        List<Slot> slots = ClusterGrpc.newBlockingStub(vera)
                .listSlots(ListSlotsRequest.getDefaultInstance())
                .getSlotsList();
        assertThat(slots.get(0).getToken().getUserPin().getFailures()).isOne();
        assertThat(slots.get(1).getAnswers()).isFalse();
        assertThat(slots.get(1).hasToken()).isFalse();
    }

    private static ServingStatus health(ManagedChannel channel, String service) {
        return HealthGrpc.newBlockingStub(channel)
                .check(HealthCheckRequest.newBuilder().setService(service).build())
                .getStatus();
    }

    @Test
    void reportsServiceHealthWithoutAuthentication() throws Exception {
        ManagedChannel nobody = node.anonymous();

        assertThat(health(nobody, "")).isEqualTo(ServingStatus.SERVING);
        assertThat(health(nobody, ClusterGrpc.SERVICE_NAME)).isEqualTo(ServingStatus.SERVING);
        assertThat(health(nobody, AuditGrpc.SERVICE_NAME)).isEqualTo(ServingStatus.SERVING);
        node.trail.writable = false;
        Awaitility.await()
                .atMost(PATIENCE)
                .until(() -> health(nobody, AuditGrpc.SERVICE_NAME) == ServingStatus.NOT_SERVING);
    }

    @Test
    void namesItsServices() throws Exception {
        CompletableFuture<ServerReflectionResponse> answer = new CompletableFuture<>();
        StreamObserver<ServerReflectionRequest> question = ServerReflectionGrpc.newStub(node.anonymous())
                .serverReflectionInfo(new StreamObserver<>() {
                    @Override
                    public void onNext(ServerReflectionResponse response) {
                        answer.complete(response);
                    }

                    @Override
                    public void onError(Throwable failure) {
                        answer.completeExceptionally(failure);
                    }

                    @Override
                    public void onCompleted() {
                        // Only the response matters.
                    }
                });
        question.onNext(ServerReflectionRequest.newBuilder().setListServices("").build());

        assertThat(answer.get(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                        .getListServicesResponse()
                        .getServiceList())
                .extracting(ServiceResponse::getName)
                .contains(AuditGrpc.SERVICE_NAME, ClusterGrpc.SERVICE_NAME, HealthGrpc.SERVICE_NAME);
        question.onCompleted();
    }

    @Test
    void showsANewCertificateWithoutBeingStartedAgain() throws Exception {
        TlsFiles shown = TestAuthority.files(directory, "nodes", "n1");
        TlsFiles next = TestAuthority.create(directory, "others").issue("n1");
        Files.copy(next.privateKey(), shown.privateKey(), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(next.certificate(), shown.certificate(), StandardCopyOption.REPLACE_EXISTING);

        Awaitility.await()
                .atMost(PATIENCE)
                .ignoreExceptionsMatching(StatusRuntimeException.class::isInstance)
                .until(() -> health(node.trusting("others"), "") == ServingStatus.SERVING);
    }

    private Status.Code search(String actor) throws IOException {
        try {
            var _ = AuditGrpc.newBlockingStub(node.as("olga"))
                    .search(SearchRequest.newBuilder().setActor(actor).build())
                    .hasNext();
            return Status.Code.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode();
        }
    }

    @Test
    void acceptsNoMessageBeyondItsLimit() throws Exception {
        // The message also contains the field's tag and a three-byte length.
        String longest = "x".repeat(GrpcListener.MAX_MESSAGE_BYTES - 4);

        assertThat(search(longest)).isNotEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        assertThat(search(longest + "x")).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
    }

    @Test
    void acceptsOnlyShortMessagesFromStrangers() {
        String longest = "x".repeat(Callers.MAX_STRANGER_MESSAGE_BYTES - 3);

        assertThatThrownBy(() -> health(node.anonymous(), longest)).hasMessageStartingWith("NOT_FOUND");
        assertThatThrownBy(() -> health(node.anonymous(), longest + "x")).hasMessageStartingWith("UNAUTHENTICATED");
    }

    @Test
    void refusesCompressedMessages() {
        assertThatThrownBy(() -> HealthGrpc.newBlockingStub(node.anonymous())
                        .withCompression("gzip")
                        .check(HealthCheckRequest.newBuilder().setService("x").build()))
                .hasMessageStartingWith("UNIMPLEMENTED");
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.listener.port());
        socket.setSoTimeout((int) PATIENCE.toMillis());
        return socket;
    }

    @Test
    void tinyFramesBehindAnUnreadAnswerCostOnlyAStrangerItsConnection() throws Exception {
        SSLContext withoutCertificate = SSLContext.getInstance("TLS");
        withoutCertificate.init(null, new TrustManager[] {node.nodeTrust()}, null);
        try (RawHttp2 stranger = RawHttp2.to(withoutCertificate, node.listener.port(), 0);
                RawHttp2 operator = RawHttp2.to(withoutCertificate, node.listener.port(), 0)) {
            operator.send(
                    RawHttp2.request(
                            1,
                            0,
                            "POST",
                            "/grpc.health.v1.Health/Watch",
                            "content-type",
                            "application/grpc",
                            "te",
                            "trailers",
                            "authorization",
                            "Bearer " + node.signIn("vera").text()),
                    1);
            operator.send(new RawHttp2.Frame(RawHttp2.DATA, RawHttp2.END_STREAM, 1, new byte[5]), 1);
            var _ = operator.receive(RawHttp2.HEADERS);
            stranger.askForServices(1, 2_000);
            operator.askForServices(3, 2_000);

            assertThat(stranger.isClosedForTinyFrames(1, 20_000)).isTrue();

            assertThat(operator.isClosedForTinyFrames(3, 20_000)).isFalse();
        }
    }

    @Test
    void idleConnectionsDoNotBlockOthers() throws Exception {
        List<Socket> idle = new ArrayList<>();
        try {
            for (int i = 0; i <= OpenConnections.MAX_PER_SOURCE; i++) {
                idle.add(connect());
            }
            assertThat(idle.getFirst().getInputStream().read()).isEqualTo(-1);
            assertThat(health(node.anonymous(), "")).isEqualTo(ServingStatus.SERVING);
        } finally {
            for (Socket each : idle) {
                each.close();
            }
        }
    }
}

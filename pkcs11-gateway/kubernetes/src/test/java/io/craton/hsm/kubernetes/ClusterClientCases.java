package io.craton.hsm.kubernetes;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.FreePorts;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.outbound.SlowPeer;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.core.tls.TlsFiles;
import io.craton.hsm.kms.KmsAdapter;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.KmsResponse;
import io.craton.hsm.kms.rpc.GrpcAdapter;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

abstract class ClusterClientCases {
    @AutoClose
    private static ListeningToken token;

    @AutoClose("shutdownNow")
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    @TempDir
    Path directory;

    /** A node that does {@code first} for every request. */
    private record Hooked(Runnable first) implements KmsAdapter {
        @Override
        public String protocol() {
            return "grpc";
        }

        @Override
        public ApplicationInterface served() {
            return ApplicationInterface.NATIVE;
        }

        @Override
        public boolean serves(KmsRequest request) {
            return true;
        }

        @Override
        public KmsResponse handle(KmsRequest request) {
            first.run();
            return token.fixture.send(request);
        }

        @Override
        public KmsResponse refused(KmsRequest request, Refusal refusal) {
            return new GrpcAdapter(token.fixture.access(), KmsFixture.NODE).refused(request, refusal);
        }

        int listen() throws IOException {
            int port = FreePorts.take();
            token.listen(port, List.of(this));
            return port;
        }
    }

    @BeforeAll
    static void start(@TempDir Path files) throws IOException {
        token = new ListeningToken(files);
        token.generate("reached", "aes-256");
        assertReaches(owned(token.client));
    }

    @Test
    void passesStoppedSilentAndUnavailableNodesWithinTheApiServersTimeout() throws IOException {
        CompletableFuture<Void> end = new CompletableFuture<>();
        int unavailable = new Hooked(() -> {
                    throw new Refusal(ProblemKind.UNAVAILABLE, "No majority.");
                })
                .listen();
        try (ServerSocket withoutHandshake = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            RemoteKey key = owned(token.client(
                    FreePorts.take(),
                    withoutHandshake.getLocalPort(),
                    new Hooked(end::join).listen(),
                    unavailable,
                    token.port));

            eventuallyWithin(3_000, () -> assertReaches(key));
            // Too short to get past a silent node again.
            eventuallyWithin(400, () -> assertReaches(key));
        } finally {
            end.complete(null);
        }
    }

    @Test
    void givesUpOnASlowNode() throws Exception {
        byte[] longSettingsFrame = {0, 0x30, 0, 4, 0, 0, 0, 0, 0};
        for (SlowPeer.Stall stall : SlowPeer.Stall.values()) {
            try (SlowPeer peer = new SlowPeer(stall, longSettingsFrame)) {
                assertUnavailable(
                        owned(token.client(
                                requireNonNull(SlowPeer.files().authorities()),
                                null,
                                SlowPeer.HOST + ":" + peer.port())),
                        "no answer");
            }
        }
    }

    @Test
    void doesNotRepeatARefusedRequest() throws IOException {
        AtomicInteger requests = new AtomicInteger();
        ClusterClient client = token.client(new Hooked(requests::incrementAndGet).listen());

        assertThatThrownBy(key(client, () -> "wrong")::describe).hasMessageStartingWith("UNAUTHENTICATED");
        assertThat(requests).hasValue(1);
    }

    @Test
    void startsWithoutAnyNodeAndRecovers() throws IOException {
        int port = FreePorts.take();
        RemoteKey key = owned(token.client(port));
        assertUnavailable(key, "Connection refused");

        token.listen(port, token.fixture.adapters());

        assertReaches(key);
    }

    @Test
    void checksTheNameAndTheReplaceableAuthorityOfANode() throws IOException {
        Path ca = TestAuthority.create(directory, "other").certificate();
        RemoteKey key = key(token.client(ca, null, "127.0.0.1:" + token.port), () -> KmsFixture.OWNER);
        assertUnavailable(key, "PKIX");

        Files.write(ca, Files.readAllBytes(token.authority.certificate()));

        assertReaches(key);
        assertUnavailable(owned(token.client(ca, null, "localhost:" + token.port)), "matching localhost");
    }

    @Test
    void usesAReplacedApiToken() throws IOException {
        Path file = Files.writeString(directory.resolve("api.token"), "two words");
        RemoteKey key = key(token.client, new ApiTokenFile(file, file.resolveSibling("state")));
        assertThatThrownBy(key::describe).hasMessageContaining("only an API token");

        Files.writeString(file, KmsFixture.OWNER + "\n");

        assertReaches(key);
    }

    @Test
    void usesAReplacedCertificateOnceItsKeyIsThere() throws IOException {
        TlsFiles used = token.authority.issue("stranger");
        TlsFiles next = token.authority.issue("owner");
        var identity = new NodeChannels.Identity(used.certificate(), used.privateKey());
        RemoteKey key =
                key(token.client(requireNonNull(used.authorities()), identity, "127.0.0.1:" + token.port), () -> "");

        Files.write(used.certificate(), Files.readAllBytes(next.certificate()));
        assertThatThrownBy(key::describe).hasMessageStartingWith("UNAUTHENTICATED");
        Files.write(used.privateKey(), Files.readAllBytes(next.privateKey()));

        assertReaches(key);
    }

    private void assertUnavailable(RemoteKey key, String reason) {
        eventuallyWithin(400, () -> assertThatThrownBy(key::describe).hasMessageContainingAll("No node", reason));
    }

    /** Gives each try a deadline. A busy machine can make any single one miss it. */
    private void eventuallyWithin(long millis, Runnable check) {
        await().atMost(Duration.ofMinutes(1))
                .ignoreException(StatusRuntimeException.class)
                .untilAsserted(() -> {
                    try (var context = Context.current().withDeadlineAfter(millis, TimeUnit.MILLISECONDS, timer)) {
                        context.run(check);
                    }
                });
    }

    private static void assertReaches(RemoteKey key) {
        assertThat(key.describe().getName()).isEqualTo("reached");
    }

    private static RemoteKey owned(ClusterClient client) {
        return key(client, () -> KmsFixture.OWNER);
    }

    private static RemoteKey key(ClusterClient client, Supplier<String> bearer) {
        return new RemoteKey(client, bearer, KmsFixture.TOKEN, "reached");
    }
}

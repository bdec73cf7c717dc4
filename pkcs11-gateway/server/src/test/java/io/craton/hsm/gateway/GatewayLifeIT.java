package io.craton.hsm.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.gateway.InterceptedHsm.Interceptor;
import io.craton.hsm.gateway.wire.Ckr;
import io.craton.hsm.gateway.wire.Reply;
import io.craton.hsm.gateway.wire.ReplyHeader;
import io.craton.hsm.gateway.wire.Request;
import io.craton.hsm.gateway.wire.Wire;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The life cycle of sockets, connections and applications. */
@Timeout(60)
class GatewayLifeIT {
    private static final Duration GRACE = Duration.ofMillis(200);

    /** A cluster that does not answer: every call waits until its deadline. */
    private static final Interceptor SILENT = (call, _, _) -> {
        LockSupport.parkNanos(call.remainingNanos());
        return Outcome.refused(Fault.DEVICE_ERROR);
    };

    private static RunningGateway quick() throws IOException, GatewayStartException {
        return RunningGateway.start(
                settings -> settings.withTimeouts(Duration.ofSeconds(5), Duration.ofSeconds(5), GRACE));
    }

    private static ApplicationId id(GatewayClient client) {
        return new ApplicationId(Octets.copyOf(client.identity().application().copy()));
    }

    @Test
    void theSocketIsForOwnerAndGroupAndGoesWithTheGateway() throws IOException, GatewayStartException {
        RunningGateway gateway = quick();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(gateway.socket)))
                .isEqualTo("rw-rw----");

        gateway.close();

        assertThat(gateway.socket).doesNotExist();
    }

    @Test
    void replacesASocketThatNobodyAnswersOn(@TempDir Path directory) throws IOException, GatewayStartException {
        Path socket = directory.resolve("s");
        try (ServerSocketChannel dead = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            dead.bind(UnixDomainSocketAddress.of(socket));
        }
        assertThat(socket).exists();

        try (GatewayServer server = GatewayServer.start(
                        Registered.openGateway(socket), InMemoryNode.blank().service());
                GatewayClient client = GatewayClient.open(socket)) {
            assertThat(client.code(new Request.Ping())).isEqualTo(Ckr.OK);
            assertThat(server.metrics().connectionsOpen()).isOne();
        }
    }

    @Test
    void leavesASocketAloneThatIsInUse() throws IOException, GatewayStartException {
        try (RunningGateway gateway = quick()) {
            assertThatThrownBy(() -> GatewayServer.start(GatewaySettings.of(gateway.socket, "n2"), gateway.hsm))
                    .isInstanceOf(GatewayStartException.class)
                    .hasMessage("gateway socket " + gateway.socket + ": in use by another process");
            try (GatewayClient client = gateway.client()) {
                assertThat(client.code(new Request.Ping())).isEqualTo(Ckr.OK);
            }
        }
    }

    @Test
    void reportsWhyItCannotListen(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "something");
        Path nowhere = directory.resolve("missing/s");
        Path tooLong = directory.resolve("x".repeat(120));

        assertRefused(file, "the file exists and is not a socket");
        assertRefused(nowhere, "the directory " + directory.resolve("missing") + " does not exist");
        assertRefused(tooLong, "cannot listen (Unix domain path too long)");
        assertThat(file).hasContent("something");
    }

    private static void assertRefused(Path socket, String reason) {
        assertThatThrownBy(() -> GatewayServer.start(
                        Registered.openGateway(socket), InMemoryNode.blank().service()))
                .isInstanceOf(GatewayStartException.class)
                .hasMessage("gateway socket " + socket + ": " + reason);
    }

    @Test
    void doesNotRemoveASocketThatAnotherProcessHasPutInItsPlace(@TempDir Path directory)
            throws IOException, GatewayStartException {
        Path socket = directory.resolve("s");
        GatewayServer server = GatewayServer.start(
                Registered.openGateway(socket), InMemoryNode.blank().service());
        Files.delete(socket);
        try (ServerSocketChannel other = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            other.bind(UnixDomainSocketAddress.of(socket));
            server.close();
            assertThat(socket).exists();
        }
    }

    @Test
    void redirectsAConnectionOverTheNodeLimit() throws IOException, GatewayStartException {
        try (RunningGateway gateway = RunningGateway.start(settings -> settings.withMaxConnections(2))) {
            try (GatewayClient one = gateway.client();
                    GatewayClient two = gateway.client()) {
                try (GatewayClient over = GatewayClient.connect(gateway.socket)) {
                    ReplyHeader refusal =
                            over.greet(GatewayClient.Identity.NONE).header();
                    assertThat(refusal.code()).isEqualTo(Ckr.TOKEN_RESOURCE_EXCEEDED);
                    assertThat(refusal.flags()).isEqualTo(ReplyHeader.RETRY);
                    assertThat(over.isClosedByGateway()).isTrue();
                }
                assertThat(gateway.metrics().connectionsRefused()).isOne();
                assertThat(one.code(new Request.Ping())).isEqualTo(Ckr.OK);
                assertThat(two.code(new Request.Ping())).isEqualTo(Ckr.OK);
            }
            await().until(() -> gateway.metrics().connectionsOpen() == 0);
            try (GatewayClient again = gateway.client()) {
                assertThat(again.code(new Request.Ping())).isEqualTo(Ckr.OK);
            }
        }
    }

    @Test
    @Tag("full")
    void servesTwoHundredConnectionsAtOnce() throws Exception {
        try (RunningGateway gateway = quick()) {
            // This tests the connections. 20,000 journal writes would only measure the machine.
            gateway.hsm.interceptor = (call, request, _) -> request instanceof HsmRequest.OpenSession open
                    ? Outcome.done(SessionHandle.of(open.slot(), call.sequence()))
                    : Outcome.OK;
            List<GatewayClient> clients = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                clients.add(gateway.client());
            }
            assertThat(gateway.metrics().connectionsOpen()).isEqualTo(200);
            try (ExecutorService callers = Executors.newFixedThreadPool(200)) {
                List<Future<Boolean>> done = new ArrayList<>();
                for (GatewayClient client : clients) {
                    done.add(callers.submit(() -> {
                        for (int i = 0; i < 50; i++) {
                            long session = client.get(new Request.OpenSession(0, true), Reply.OpenSession.class)
                                    .session();
                            client.get(new Request.CloseSession(session), Reply.CloseSession.class);
                        }
                        return true;
                    }));
                }
                for (Future<Boolean> one : done) {
                    assertThat(one.get(30, TimeUnit.SECONDS)).isTrue();
                }
            }
            for (GatewayClient client : clients) {
                client.close();
            }
            await().untilAsserted(() -> {
                assertThat(gateway.metrics().connectionsOpen()).isZero();
                assertThat(gateway.metrics().applicationsPresent()).isZero();
                assertThat(gateway.hsm.gone()).hasSize(200);
            });
        }
    }

    @Test
    void anApplicationEndsAGracePeriodAfterItsLastConnection() throws IOException, GatewayStartException {
        try (RunningGateway gateway = quick()) {
            GatewayClient one = gateway.client();
            one.get(new Request.OpenSession(0, true), Reply.OpenSession.class);
            GatewayClient two = GatewayClient.open(gateway.socket, one.identity());
            assertThat(two.identity()).isEqualTo(one.identity());

            one.close();
            await().until(() -> gateway.metrics().connectionsOpen() == 1);
            await().pollDelay(GRACE.multipliedBy(3)).until(() -> true);
            assertThat(gateway.hsm.gone()).isEmpty();

            two.close();
            await().untilAsserted(() -> assertThat(gateway.hsm.gone()).containsExactly(id(two)));
            await().untilAsserted(() -> assertThat(gateway.hsm.sessions()).isZero());
        }
    }

    @Test
    void anApplicationThatReconnectsAtOnceKeepsItsSessions() throws IOException, GatewayStartException {
        try (RunningGateway gateway = RunningGateway.start()) {
            GatewayClient one = gateway.client();
            long session = one.get(new Request.OpenSession(0, true), Reply.OpenSession.class)
                    .session();
            one.close();

            try (GatewayClient two = GatewayClient.open(gateway.socket, one.identity())) {
                await().pollDelay(Duration.ofMillis(800)).until(() -> true);
                assertThat(two.code(new Request.SessionInfo(session))).isEqualTo(Ckr.OK);
            }
        }
    }

    @Test
    void everyCallCarriesTheMoveCountOfItsConnection() throws IOException, GatewayStartException {
        try (RunningGateway gateway = RunningGateway.start();
                GatewayClient before = gateway.client();
                GatewayClient after = GatewayClient.connect(gateway.socket)) {
            AtomicLong moves = new AtomicLong();
            gateway.hsm.interceptor = (call, request, service) -> {
                moves.set(call.moves());
                return service.ask(call, request);
            };
            after.get(GatewayClient.handshake(before.identity(), 7), 0, Reply.Handshake.class);

            assertThat(after.code(new Request.TokenInfo(0))).isEqualTo(Ckr.OK);
            assertThat(moves.get()).isEqualTo(7);

            assertThat(before.code(new Request.TokenInfo(0))).isEqualTo(Ckr.OK);
            assertThat(moves.get()).isZero();
        }
    }

    @Test
    void anApplicationThatFinalisesEndsImmediatelyAndOnce() throws IOException, GatewayStartException {
        try (RunningGateway gateway = RunningGateway.start()) {
            try (GatewayClient client = gateway.client()) {
                client.get(new Request.OpenSession(0, true), Reply.OpenSession.class);
                assertThat(client.ask(new Request.Goodbye(), 0).header().code()).isEqualTo(Ckr.OK);
                assertThat(gateway.hsm.gone()).containsExactly(id(client));
            }
            await().until(() -> gateway.metrics().applicationsPresent() == 0);
            assertThat(gateway.metrics().applicationsGone()).isEqualTo(1);
        }
    }

    @Test
    void cannotUseAnotherApplicationsSession() throws IOException, GatewayStartException {
        try (RunningGateway gateway = quick();
                GatewayClient one = gateway.client();
                GatewayClient two = gateway.client()) {
            long session = one.get(new Request.OpenSession(0, true), Reply.OpenSession.class)
                    .session();
            assertThat(two.code(new Request.SessionInfo(session))).isEqualTo(Ckr.SESSION_HANDLE_INVALID);
        }
    }

    @Test
    void aCallThatIsNotAnsweredInTimeIsADeviceErrorAndTheConnectionContinues()
            throws IOException, GatewayStartException {
        try (RunningGateway gateway = quick();
                GatewayClient client = gateway.client()) {
            client.setDeadlineMillis(100);
            gateway.hsm.interceptor = SILENT;
            assertThat(client.code(new Request.OpenSession(0, true))).isEqualTo(Ckr.DEVICE_ERROR);
            assertThat(client.code(new Request.SlotList())).isEqualTo(Ckr.DEVICE_ERROR);
            assertThat(gateway.metrics().deadlinesMissed()).isEqualTo(2);

            gateway.hsm.interceptor = Interceptor.NONE;
            client.setDeadlineMillis(GatewayClient.DEADLINE_MILLIS);
            assertThat(client.code(new Request.OpenSession(0, true))).isEqualTo(Ckr.OK);
        }
    }

    @Test
    void aNodeWithoutAMajoritySendsTheClientElsewhereWithTheCodeOfTheFunction()
            throws IOException, GatewayStartException {
        try (RunningGateway gateway = quick();
                GatewayClient client = gateway.client()) {
            long session = client.get(new Request.OpenSession(0, true), Reply.OpenSession.class)
                    .session();
            gateway.hsm.interceptor = (_, _, _) -> Outcome.refused(Fault.NO_MAJORITY);
            ReplyHeader opened = client.ask(new Request.OpenSession(0, true)).header();
            ReplyHeader asked = client.ask(new Request.SessionInfo(session)).header();
            assertThat(opened.code()).isEqualTo(Ckr.TOKEN_NOT_PRESENT);
            assertThat(asked.code()).isEqualTo(Ckr.DEVICE_ERROR);
            assertThat(List.of(opened.flags(), asked.flags()))
                    .containsOnly(ReplyHeader.RETRY | ReplyHeader.NO_MAJORITY);

            gateway.hsm.interceptor = Interceptor.NONE;
            assertThat(client.code(new Request.SessionInfo(session))).isEqualTo(Ckr.OK);
        }
    }

    @Test
    void anExceptionOfTheServiceIsADeviceErrorAndTheConnectionContinues() throws IOException, GatewayStartException {
        try (RunningGateway gateway = quick();
                GatewayClient client = gateway.client()) {
            gateway.hsm.interceptor = (_, _, _) -> {
                throw new IllegalStateException("a defect, on purpose");
            };
            assertThat(client.code(new Request.OpenSession(0, true))).isEqualTo(Ckr.DEVICE_ERROR);
            assertThat(gateway.metrics().requestsFailed()).isOne();

            gateway.hsm.interceptor = Interceptor.NONE;
            assertThat(client.code(new Request.OpenSession(0, true))).isEqualTo(Ckr.OK);
        }
    }

    @Test
    void aRequestToAFailedNodeIsRetryable() throws IOException, GatewayStartException {
        try (RunningGateway gateway = quick();
                GatewayClient client = gateway.client()) {
            gateway.hsm.interceptor = (_, _, _) -> {
                gateway.hsm.operational = false;
                throw new IllegalStateException("the cryptographic module is in its error state");
            };
            ReplyHeader refused = client.ask(new Request.OpenSession(0, true)).header();
            assertThat(refused.code()).isEqualTo(Ckr.DEVICE_ERROR);
            assertThat(refused.flags()).isEqualTo(ReplyHeader.RETRY);
        }
    }

    @Test
    void closingLetsARequestInProgressBeAnswered() throws Exception {
        RunningGateway gateway = quick();
        CountDownLatch entered = new CountDownLatch(1);
        CountDownLatch leave = new CountDownLatch(1);
        gateway.hsm.interceptor = (call, request, service) -> {
            entered.countDown();
            awaitLatch(leave);
            return service.ask(call, request);
        };
        try (GatewayClient client = gateway.client();
                GatewayClient resting = gateway.client();
                ExecutorService threads = Executors.newFixedThreadPool(2)) {
            Future<Long> code = threads.submit(() -> client.code(new Request.OpenSession(0, true)));
            awaitLatch(entered);
            Future<Boolean> closed = threads.submit(() -> {
                gateway.close();
                return true;
            });
            assertThat(resting.isClosedByGateway()).isTrue();
            assertThat(closed.isDone()).isFalse();

            leave.countDown();

            assertThat(code.get(30, TimeUnit.SECONDS)).isEqualTo(Ckr.OK);
            assertThat(closed.get(30, TimeUnit.SECONDS)).isTrue();
            assertThat(gateway.hsm.gone()).isEmpty();
        }
    }

    @Test
    void closingEndsInTimeThoughTheServiceDoesNotAnswer() throws Exception {
        RunningGateway gateway = quick();
        gateway.hsm.interceptor = SILENT;
        try (GatewayClient client = gateway.client();
                ExecutorService threads = Executors.newFixedThreadPool(1)) {
            client.setDeadlineMillis(60_000);
            Future<Long> code = threads.submit(() -> client.code(new Request.OpenSession(0, true)));
            await().until(() -> Thread.getAllStackTraces().entrySet().stream()
                    .anyMatch(thread -> thread.getKey().getName().startsWith("gateway-connection-")
                            && thread.getKey().getState() == Thread.State.TIMED_WAITING));
            long start = System.nanoTime();

            gateway.close();

            assertThat(Duration.ofNanos(System.nanoTime() - start))
                    .as("the call has 60 s")
                    .isLessThan(Duration.ofSeconds(30));
            assertThat(gateway.metrics().connectionsOpen()).isZero();
            assertThatThrownBy(() -> code.get(30, TimeUnit.SECONDS)).hasCauseInstanceOf(IOException.class);
        }
    }

    @Test
    void handsOutItsNameAndLimitsAtTheHandshake() throws IOException, GatewayStartException {
        try (RunningGateway gateway = quick();
                GatewayClient client = GatewayClient.connect(gateway.socket)) {
            Reply.Handshake welcome =
                    client.get(GatewayClient.handshake(GatewayClient.Identity.NONE), 0, Reply.Handshake.class);
            assertThat(welcome.nodeName()).isEqualTo("n1");
            assertThat(welcome.maxFrameBytes()).isEqualTo(Wire.MAX_FRAME_BYTES);
            assertThat(welcome.maxDataBytes()).isEqualTo(Wire.MAX_DATA_BYTES);
            assertThat(welcome.resumeToken()).isNotEqualTo(Slice.EMPTY);
            assertThat(welcome.approvedMode()).isZero();
        }
    }

    @Test
    void inApprovedModeRefusesALibraryThatDoesNotReportItsIntegrity() throws IOException, GatewayStartException {
        try (RunningGateway gateway = RunningGateway.start(settings -> settings.withApprovedMode(true));
                GatewayClient unchecked = GatewayClient.connect(gateway.socket);
                GatewayClient checked = GatewayClient.connect(gateway.socket)) {
            Request.Handshake silent = new Request.Handshake(
                    Wire.MAGIC, Wire.MIN_VERSION, Wire.MAX_VERSION, Slice.EMPTY, Slice.EMPTY, 1, "test");
            assertThat(unchecked.ask(silent, 0).header().code()).isEqualTo(Ckr.FIPS_SELF_TEST_FAILED);
            assertThat(unchecked.isClosedByGateway()).isTrue();
            assertThat(checked.ask(GatewayClient.handshake(GatewayClient.Identity.NONE), 0)
                            .header()
                            .code())
                    .isEqualTo(Ckr.OK);
        }
    }

    private static void awaitLatch(CountDownLatch latch) {
        try {
            if (!latch.await(10, TimeUnit.SECONDS)) {
                throw new IllegalStateException("nobody came");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}

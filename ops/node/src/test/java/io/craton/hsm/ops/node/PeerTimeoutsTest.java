package io.craton.hsm.ops.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.ops.node.TcpSocket.Option;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PeerTimeoutsTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** IP_MINTTL: the socket drops packets with a lower time to live. */
    private static final Option MIN_TIME_TO_LIVE = new Option(0, 21);

    private final ServerSocket node = new ServerSocket(0, 1, LOOPBACK);
    private final ServerSocket gateway = new ServerSocket(0, 1, LOOPBACK);
    private final PeerTimeouts timeouts = new PeerTimeouts(() -> Set.of(node.getLocalPort()));

    PeerTimeoutsTest() throws IOException {}

    @BeforeEach
    void start() {
        timeouts.start();
    }

    @AfterEach
    void stop() throws IOException {
        timeouts.close();
        node.close();
        gateway.close();
    }

    @Test
    void probesBothEndsOfConnectionsBetweenNodesAndNoOthers() throws IOException {
        try (Socket application = connect(gateway);
                Socket outgoing = connect(node);
                Socket incoming = node.accept()) {
            await().atMost(PATIENCE).until(() -> outgoing.getKeepAlive() && incoming.getKeepAlive());

            assertThat(outgoing.getOption(ExtendedSocketOptions.TCP_KEEPIDLE)).isOne();
            assertThat(incoming.getOption(ExtendedSocketOptions.TCP_KEEPINTERVAL))
                    .isOne();
            assertThat(application.getKeepAlive()).isFalse();
        }
    }

    @Test
    void resetsAConnectionThatBacksOffButNoIdleOneAndNoApplication() throws IOException {
        try (Socket application = connect(gateway);
                Socket served = gateway.accept();
                Socket idle = connect(node);
                Socket idleEnd = node.accept();
                Socket busy = connect(node);
                Socket busyEnd = node.accept()) {
            setDeaf(true, served, idleEnd, busyEnd);
            application.getOutputStream().write(1);
            busy.getOutputStream().write(2);

            assertThatExceptionOfType(SocketException.class)
                    .isThrownBy(() -> busy.getInputStream().read())
                    .withMessage("Connection reset");

            setDeaf(false, served, idleEnd);
            idle.getOutputStream().write(3);
            assertThat(idleEnd.getInputStream().read()).isEqualTo(3);
            assertThat(served.getInputStream().read()).isEqualTo(1);
        }
    }

    @Test
    void limitsTheBackOffOfConnectionsThatTheirOwnerMayClose() throws IOException {
        try (Arena arena = Arena.ofConfined();
                Socket _ = connect(node);
                Socket _ = node.accept()) {
            List<TcpSocket> ends = TcpSocket.withPorts(Set.of(node.getLocalPort()), arena);
            assertThat(ends).hasSize(2);
            assumeThat(ends.getFirst().get(Option.MAX_BACK_OFF_MILLIS))
                    .as("needs Linux 6.15")
                    .isPositive();

            for (TcpSocket end : ends) {
                await().atMost(PATIENCE).pollInSameThread().until(() -> end.get(Option.MAX_BACK_OFF_MILLIS) == 1_000);
            }
        }
    }

    @Test
    void endsAnAttemptToConnectThatGetsNoAnswer() throws IOException {
        // A listener whose queue is full drops further attempts.
        try (Socket _ = connect(node);
                Socket _ = connect(node)) {
            assertThatExceptionOfType(SocketException.class)
                    .isThrownBy(() -> connect(node).close())
                    .withMessageContaining("reset");
        }
    }

    private static Socket connect(ServerSocket listener) throws IOException {
        Socket socket = new Socket();
        socket.setSoTimeout((int) PATIENCE.toMillis());
        socket.connect(listener.getLocalSocketAddress(), (int) PATIENCE.toMillis());
        return socket;
    }

    private static void setDeaf(boolean isDeaf, Socket... ends) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            for (Socket end : ends) {
                for (TcpSocket socket : TcpSocket.withPorts(Set.of(end.getPort()), arena)) {
                    if (socket.remotePort() == end.getPort()) {
                        socket.set(MIN_TIME_TO_LIVE, isDeaf ? 255 : 0);
                    }
                }
            }
        }
    }
}

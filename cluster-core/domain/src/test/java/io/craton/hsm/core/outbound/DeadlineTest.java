package io.craton.hsm.core.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.tls.TrustedTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class DeadlineTest {
    private static final Duration LONG = Duration.ofSeconds(30);

    @Test
    void endsAnExchangeOnASocket() throws Exception {
        SSLContext tls = TrustedTls.of(SlowPeer.authorities());
        SlowPeer.assertGivesUp(
                new byte[0],
                peer -> assertThatThrownBy(() -> Deadline.within(SlowPeer.LIMIT, deadline -> {
                            Socket socket = tls.getSocketFactory()
                                    .createSocket(
                                            deadline.connect("localhost", peer.port()), "localhost", peer.port(), true);
                            socket.getOutputStream().write(1);
                            return socket.getInputStream().readAllBytes();
                        }))
                        .isInstanceOf(SocketTimeoutException.class)
                        .hasMessage("no answer within 300 ms"));
    }

    @Test
    void endsAnHttpRequest() throws Exception {
        try (BoundedHttp http = new BoundedHttp(SlowPeer.authorities(), SlowPeer.LIMIT)) {
            SlowPeer.assertGivesUp(
                    SlowPeer.HTTP,
                    peer -> assertThatIOException()
                            .isThrownBy(() -> http.exchange(
                                    HttpRequest.newBuilder(peer.url()).build()))
                            .withMessageContaining("no answer within 300 ms"));
        }
    }

    @Test
    void doesNotWaitForAStepThatIgnoresInterruptsAsTheResolverDoes() {
        CompletableFuture<String> answer = new CompletableFuture<>();

        assertThatThrownBy(() -> Deadline.within(Duration.ofMillis(10), deadline -> deadline.call(answer::join)))
                .isInstanceOf(SocketTimeoutException.class);
        answer.complete("late");
    }

    @Test
    void leavesAConnectionOpenAfterAnExchangeThatEndedInTime() throws IOException {
        try (Socket kept = new Socket();
                ServerSocket later = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var _ = Deadline.within(SlowPeer.LIMIT, kept, () -> true);
            assertThatIOException().isThrownBy(() -> Deadline.within(SlowPeer.LIMIT, later, later::accept));

            assertThat(kept.isClosed()).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"exec sleep 600", "while printf x; do sleep 0.02; done", "exec >&- 2>&- sleep 600"})
    void killsAProgramThatIsSilentOrSlowAndReadsNoInput(String script) throws IOException {
        Process process = shell(script);

        assertThatThrownBy(() -> ProgramResult.await(process, new byte[1 << 20], Duration.ofMillis(100), 1_000))
                .isInstanceOf(SocketTimeoutException.class);
        assertThat(process.onExit()).succeedsWithin(LONG);
    }

    @Test
    void limitsTheOutputOfAProgram() throws IOException {
        ProgramResult result = ProgramResult.await(shell("cat; printf no >&2; exit 3"), new byte[4], LONG, 4);

        assertThat(result.output()).hasSize(4);
        assertThat(result.errors()).isEqualTo("no");
        assertThat(result.exitCode()).isEqualTo(3);
        assertThatIOException()
                .isThrownBy(() -> ProgramResult.await(shell("cat"), new byte[5], LONG, 4))
                .withMessageContaining("longer than 4 bytes");
    }

    private static Process shell(String script) throws IOException {
        return new ProcessBuilder("sh", "-c", script).start();
    }
}

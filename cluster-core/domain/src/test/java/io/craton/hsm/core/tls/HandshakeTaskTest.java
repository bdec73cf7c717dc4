package io.craton.hsm.core.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.ClosedChannelException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each test begins while all threads for handshakes are busy. */
@Timeout(60)
class HandshakeTaskTest {
    private final Semaphore freed = new Semaphore(0);

    @BeforeEach
    void occupyAllThreads() throws InterruptedException {
        CountDownLatch busy = new CountDownLatch(HandshakeTask.THREADS);
        Runnable work = () -> {
            busy.countDown();
            freed.acquireUninterruptibly();
        };
        for (int i = 0; i < HandshakeTask.THREADS; i++) {
            var _ = new HandshakeTask(work, "busy", false);
        }
        busy.await();
    }

    @Test
    void countsTheStepsThatWait() {
        HandshakeTask waiting = new HandshakeTask(() -> {}, "counted", false);

        assertThat(HandshakeQueue.waitingInAll()).isPositive();
        waiting.cancel();
    }

    @AfterEach
    void freeAllThreads() {
        freed.release(HandshakeTask.THREADS);
    }

    @Test
    void takesSourcesInTurnAndBegunHandshakesFirst() throws IOException {
        List<String> order = new CopyOnWriteArrayList<>();
        HandshakeTask last = new HandshakeTask(() -> order.add("a new"), "a", false);
        var _ = new HandshakeTask(() -> order.add("a begun"), "a", true);
        new HandshakeTask(() -> order.add("b cancelled"), "b", false).cancel();
        var _ = new HandshakeTask(() -> order.add("b new"), "b", false);

        freed.release();
        last.await();

        assertThat(order).containsExactly("a begun", "b new", "a new");
    }

    @Test
    void stopsWaitingAtTheDeadlineOfTheConnection() throws GeneralSecurityException {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine();
        OpenConnections open = new OpenConnections(1, 1, 1, Duration.ofMillis(200));
        open.opened("client", InetAddress.getLoopbackAddress(), () -> {});

        assertThatThrownBy(() -> open.continueHandshake("client", engine)).isInstanceOf(ClosedChannelException.class);
    }
}

package io.craton.hsm.core.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AcceptQueueTest {
    private static final int MEMBER = -1;

    private final AcceptQueue queue = new AcceptQueue();
    private final List<Integer> served = new CopyOnWriteArrayList<>();
    private final List<Integer> closed = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        queue.close();
    }

    private void add(int connection, String address) {
        queue.add(InetAddress.ofLiteral(address), () -> served.add(connection), () -> closed.add(connection));
    }

    private void flood(int connections) {
        IntStream.range(0, connections).forEach(connection -> add(connection, "192.0.2.1"));
    }

    @Test
    void anotherAddressNeitherWaitsBehindAFloodNorIsDisplacedByIt() {
        flood(2 * OpenConnections.MAX);
        add(MEMBER, "192.0.2.2");
        int before = served.size();
        flood(2 * OpenConnections.MAX);

        await().until(() -> served.contains(MEMBER));
        // One connection may already have had its turn, and the flood's next turn comes first.
        assertThat(served.indexOf(MEMBER)).isLessThanOrEqualTo(before + 2);
    }

    @Test
    void passesOnSilentConnectionsOnlyAtALimitedRate() {
        long startNanos = System.nanoTime();
        int burst = (int) HandshakeBudget.BURST.dividedBy(AcceptQueue.CONNECTION_COST);

        flood(burst + 12);

        await().until(() -> served.size() == burst + 12);
        assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isGreaterThan(Duration.ofMillis(400));
    }

    @Test
    void everyConnectionIsEitherServedOrClosed() {
        int connections = 2 * OpenConnections.MAX;
        flood(connections);
        assertThat(closed).isNotEmpty();
        assertThat(HandshakeQueue.waitingInAll()).isPositive();

        queue.close();

        await().until(() -> served.size() + closed.size() >= connections);
        assertThat(served).doesNotHaveDuplicates().doesNotContainAnyElementsOf(closed);
        assertThat(closed).doesNotHaveDuplicates();
    }
}

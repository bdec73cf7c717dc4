package io.craton.hsm.core.tls;

import java.net.InetAddress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds the new connections of a port whose library cannot postpone a handshake. It passes them on as fast as a {@link
 * HandshakeBudget} allows, and their addresses take turns. Waiting connections have the limits of {@link
 * OpenConnections}. Thread-safe; no method blocks.
 */
public final class AcceptQueue implements AutoCloseable {
    /** Charged for every connection, also a silent one. After a burst of 50, at most 25 pass in a second. */
    static final Duration CONNECTION_COST = Duration.ofMillis(10);

    private final HandshakeBudget budget = new HandshakeBudget(System.nanoTime());
    private final HandshakeQueue turns = HandshakeQueue.within(budget);
    private final OpenConnections open = OpenConnections.of(OpenConnections.MAX, 0);

    /** Whoever removes a connection from here either serves it or closes it. */
    private final Set<Connection> waiting = ConcurrentHashMap.newKeySet();

    /**
     * Queues a connection. It is closed if it is displaced or reaches its deadline before its turn.
     *
     * @param serve takes the connection over; must not block
     * @param close must not block
     */
    public void add(InetAddress source, Runnable serve, Runnable close) {
        Connection connection = new Connection(source, serve, close);
        waiting.add(connection);
        open.opened(connection, source, connection::drop);
        turns.add(connection.step, false);
    }

    /** Runs a computation of a handshake at once. The connections that are still waiting pay for its time. */
    public void runHandshakeStep(Runnable step) {
        long startNanos = System.nanoTime();
        step.run();
        budget.spend(startNanos, System.nanoTime());
    }

    /** Closes the connections that are waiting. */
    @Override
    public void close() {
        waiting.forEach(Connection::drop);
    }

    private final class Connection {
        private final HandshakeQueue.Step step;
        private final Runnable close;

        Connection(InetAddress source, Runnable serve, Runnable close) {
            this.step =
                    new HandshakeQueue.Step(AddressBlock.ofClient(source), OpenConnections.TIMER, () -> passOn(serve));
            this.close = close;
        }

        private void passOn(Runnable serve) {
            if (waiting.remove(this)) {
                open.closed(this);
                long nowNanos = System.nanoTime();
                budget.spend(nowNanos, nowNanos + CONNECTION_COST.toNanos());
                serve.run();
            }
        }

        private void drop() {
            if (waiting.remove(this)) {
                open.closed(this);
                turns.remove(step);
                close.run();
            }
        }
    }
}

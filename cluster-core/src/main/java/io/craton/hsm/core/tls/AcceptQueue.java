package io.craton.hsm.core.tls;

import io.craton.hsm.core.outbound.Deadline;
import java.io.Closeable;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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
    private final Map<Closeable, HandshakeQueue.Step> waiting = new ConcurrentHashMap<>();

    /**
     * Queues a connection. It is closed if it is displaced or reaches its deadline before its turn.
     *
     * @param connection must close without blocking
     * @param serve takes the connection over; must not block
     */
    public void add(Closeable connection, InetAddress source, Runnable serve) {
        HandshakeQueue.Step step = new HandshakeQueue.Step(
                AddressBlock.ofClient(source), OpenConnections.TIMER, () -> passOn(connection, serve));
        waiting.put(connection, step);
        open.opened(connection, source, () -> drop(connection));
        turns.add(step, false);
    }

    private void passOn(Closeable connection, Runnable serve) {
        if (waiting.remove(connection) != null) {
            open.closed(connection);
            long nowNanos = System.nanoTime();
            budget.spend(nowNanos, nowNanos + CONNECTION_COST.toNanos());
            serve.run();
        }
    }

    private void drop(Closeable connection) {
        if (waiting.remove(connection) instanceof HandshakeQueue.Step step) {
            open.closed(connection);
            turns.remove(step);
            Deadline.abort(connection);
        }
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
        List.copyOf(waiting.keySet()).forEach(this::drop);
    }
}

package io.craton.hsm.core.tls;

import io.craton.hsm.core.RoundRobinQueue;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs only a few steps of TLS handshakes at a time, so that a flood of them leaves processor time for the connections
 * that exist. Sources take turns, so a client does not wait behind a flood from another address. Thread-safe; no method
 * blocks.
 */
public final class HandshakeQueue {
    /** A connection has at most one waiting step, which bounds the queue. Steps with equal sources share one turn. */
    public record Step(Object source, ScheduledExecutorService executor, Runnable work) {}

    private static final Set<HandshakeQueue> ALL = Collections.newSetFromMap(new WeakHashMap<>());

    private final int maxRunning;
    private final @Nullable HandshakeBudget budget;

    private final RoundRobinQueue<Step> waiting = new RoundRobinQueue<>();

    private int running;

    private HandshakeQueue(int maxRunning, @Nullable HandshakeBudget budget) {
        this.maxRunning = maxRunning;
        this.budget = budget;
        synchronized (ALL) {
            ALL.add(this);
        }
    }

    /** The handshakes that wait for their turn, at all ports of this process. */
    public static int waitingInAll() {
        synchronized (ALL) {
            return ALL.stream().mapToInt(HandshakeQueue::size).sum();
        }
    }

    private synchronized int size() {
        return waiting.size();
    }

    /** For threads that also have other work: one step at a time, within a {@link HandshakeBudget}. */
    public static HandshakeQueue forEventLoops() {
        return new HandshakeQueue(1, new HandshakeBudget(System.nanoTime()));
    }

    static HandshakeQueue forOwnThreads(int threads) {
        return new HandshakeQueue(threads, null);
    }

    /** @param hasBegun whether an earlier step of the handshake has run; it then comes first among those of its source */
    public synchronized void add(Step step, boolean hasBegun) {
        if (hasBegun) {
            waiting.addFirst(step.source(), step);
        } else {
            waiting.add(step.source(), step);
        }
        startNext();
    }

    /** The step still runs if its turn has already come. */
    public synchronized void remove(Step step) {
        waiting.remove(step.source(), step);
    }

    private void startNext() {
        if (running == maxRunning || waiting.isEmpty()) {
            return;
        }
        Step step = waiting.next();
        long waitNanos = budget == null ? 0 : budget.waitNanos(System.nanoTime());
        var _ = step.executor().schedule(() -> run(step), waitNanos, TimeUnit.NANOSECONDS);
        running++;
    }

    private void run(Step step) {
        long startNanos = System.nanoTime();
        try {
            step.work().run();
        } finally {
            ended(startNanos);
        }
    }

    private synchronized void ended(long startNanos) {
        if (budget != null) {
            budget.spend(startNanos, System.nanoTime());
        }
        running--;
        startNext();
    }
}

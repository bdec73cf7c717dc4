package io.craton.hsm.raft.transport;

import io.craton.hsm.core.tls.HandshakeBudget;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Runs the steps of a port's TLS handshakes one at a time, within a {@link HandshakeBudget}, so that the event loops
 * serve their other connections in between. Addresses take turns, so a member does not wait behind a flood from another
 * address. Thread-safe.
 */
final class HandshakeQueue {
    /** Each connection has one, which bounds the queue. */
    record Step(String source, ScheduledExecutorService eventLoop, Runnable work) {}

    private final HandshakeBudget budget = new HandshakeBudget(System.nanoTime());

    /** By source, in the order of their next turns. No set in it is empty. */
    private final SequencedMap<String, SequencedSet<Step>> waiting = new LinkedHashMap<>();

    private boolean isRunning;

    /** Has no effect if the step is already waiting. */
    synchronized void add(Step step) {
        waiting.computeIfAbsent(step.source(), _ -> new LinkedHashSet<>()).add(step);
        if (!isRunning) {
            startNext();
        }
    }

    /** The step still runs if its turn has already come. */
    synchronized void remove(Step step) {
        waiting.computeIfPresent(step.source(), (_, steps) -> steps.remove(step) && steps.isEmpty() ? null : steps);
    }

    private synchronized void startNext() {
        isRunning = false;
        Map.Entry<String, SequencedSet<Step>> turn = waiting.pollFirstEntry();
        if (turn == null) {
            return;
        }
        Step step = turn.getValue().removeFirst();
        if (!turn.getValue().isEmpty()) {
            waiting.putLast(turn.getKey(), turn.getValue());
        }
        var _ = step.eventLoop().schedule(() -> run(step), budget.waitNanos(System.nanoTime()), TimeUnit.NANOSECONDS);
        isRunning = true;
    }

    private void run(Step step) {
        long startNanos = System.nanoTime();
        try {
            step.work().run();
        } finally {
            budget.spend(startNanos, System.nanoTime());
            startNext();
        }
    }
}

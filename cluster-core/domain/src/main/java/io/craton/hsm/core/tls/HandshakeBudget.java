package io.craton.hsm.core.tls;

import java.time.Duration;

/**
 * Limits the TLS handshakes of one port to a quarter of one thread's time. A stranger can replay a ClientHello at almost
 * no cost, and the node answers it on a thread that also carries the messages between nodes. This is a token bucket of
 * nanoseconds. Thread-safe; the caller supplies the time.
 */
public final class HandshakeBudget {
    /** The work that is allowed at once after a quiet time. It covers the connections of all members. */
    static final Duration BURST = Duration.ofMillis(500);

    /** Without a flood, a step that takes longer has probably been loading classes, and counts as this. */
    private static final Duration LONGEST_STEP = Duration.ofMillis(20);

    /** In a flood, waiting for a processor counts too, because it keeps the thread from its other work. */
    private static final Duration LONGEST_STEP_IN_FLOOD = Duration.ofMillis(250);

    /** It takes this many nanoseconds to earn one nanosecond of work. */
    private static final int PRICE = 4;

    private static final long REFILL_NANOS = PRICE * BURST.toNanos();

    /** The time at which the budget is full again. */
    private long fullNanos;

    public HandshakeBudget(long nowNanos) {
        this.fullNanos = nowNanos;
    }

    /** Records one step of a handshake. */
    public synchronized void spend(long startNanos, long endNanos) {
        long owedNanos = Math.max(0, fullNanos - startNanos);
        Duration longest = owedNanos > REFILL_NANOS * 3 / 4 ? LONGEST_STEP_IN_FLOOD : LONGEST_STEP;
        // The step itself earns nothing. Otherwise slow steps would never use up the budget.
        fullNanos = endNanos + owedNanos + (PRICE - 1) * Math.min(endNanos - startNanos, longest.toNanos());
    }

    /** How long the next step must wait; zero if the budget is not used up. */
    synchronized long waitNanos(long nowNanos) {
        return Math.max(0, fullNanos - nowNanos - REFILL_NANOS);
    }

    /**
     * Whether a step that cannot wait may run now. Handshakes that have begun may overdraw the budget by half, because
     * otherwise none would finish during a flood.
     */
    public boolean allows(boolean hasBegun, long nowNanos) {
        return waitNanos(nowNanos) <= (hasBegun ? REFILL_NANOS / 2 : 0);
    }
}

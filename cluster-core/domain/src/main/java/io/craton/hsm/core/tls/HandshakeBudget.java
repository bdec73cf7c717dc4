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

    /** A step that takes longer has been loading classes or waiting for a processor, and counts as this. */
    private static final Duration LONGEST_STEP = Duration.ofMillis(20);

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
        long cost = PRICE * Math.min(endNanos - startNanos, LONGEST_STEP.toNanos());
        fullNanos = startNanos + Math.max(0, fullNanos - startNanos) + cost;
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

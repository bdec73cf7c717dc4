package io.craton.hsm.gateway;

import java.io.IOException;
import java.io.InputStream;
import java.util.function.LongSupplier;

/**
 * Polls a local connection for its next request before the thread goes to sleep on it. Waking a thread takes about as
 * long as the rest of a round trip, but polling pays off only while the request comes soon and no other thread needs
 * the core. After a miss it pauses, for longer each time. The client library does the same in {@code spin.c}. Not
 * thread-safe.
 */
final class BusyPoll {
    static final long LIMIT_NANOS = 40_000;

    /** On a busy machine, one wait in this many polls. */
    static final int MAX_PENALTY = 1_023;

    /** Eleven hits make up for one miss. */
    private static final int DECAY = 16;

    private final InputStream requests;
    private final LongSupplier nanoTime;

    /** Doubles with each miss and shrinks with each hit. */
    private int penalty;

    /** The number of waits that will not poll. */
    private int pause;

    /** @param requests is only asked how many bytes are available */
    BusyPoll(InputStream requests, LongSupplier nanoTime) {
        this.requests = requests;
        this.nanoTime = nanoTime;
    }

    /** Returns when bytes are available, after {@link #LIMIT_NANOS}, or at once during a pause after a miss. */
    void await() throws IOException {
        if (pause > 0) {
            pause--;
        } else if (arrives()) {
            penalty -= Math.ceilDiv(penalty, DECAY);
        } else {
            penalty = Math.min(2 * penalty + 1, MAX_PENALTY);
            pause = penalty;
        }
    }

    /** Offers the core to other threads in each round. If one takes it, the time runs out, which counts as a miss. */
    private boolean arrives() throws IOException {
        long start = nanoTime.getAsLong();
        while (requests.available() == 0) {
            Thread.yield();
            if (nanoTime.getAsLong() - start > LIMIT_NANOS) {
                return false;
            }
        }
        return true;
    }
}

package io.craton.hsm.core.leader;

import java.time.Duration;

/** The monotonic clock and the timers of a token's leader. */
public interface Timers {
    long nanoTime();

    /** Runs {@code task} on the leader's thread after {@code delay}, unless the leader has stopped by then. */
    void schedule(Duration delay, Runnable task);
}

package io.craton.hsm.core;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Executors for short background tasks. They replace the default of {@link CompletableFuture}, the common pool, which
 * has one thread on two cores and which any parallel stream can occupy. Thread-safe.
 */
public final class Background {
    /** Runs each task on a new virtual thread. */
    public static final Executor NOW = Thread::startVirtualThread;

    private Background() {}

    /** Like {@link #NOW}, after a delay. The timer has a thread of its own. */
    public static Executor after(Duration delay) {
        return CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS, NOW);
    }
}

package io.craton.hsm.core.tls;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * One step of a client's TLS handshake, on the threads that all listeners share for this. They can use half of the
 * processors. Virtual threads are not preempted, so on those a flood of handshakes would delay every request. Thread-safe.
 */
final class HandshakeTask {
    static final int THREADS = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);

    private static final HandshakeQueue QUEUE = HandshakeQueue.forOwnThreads(THREADS);
    private static final ScheduledExecutorService EXECUTOR = Executors.newScheduledThreadPool(
            THREADS, Thread.ofPlatform().daemon().name("craton-handshake-", 1).factory());

    private final FutureTask<Boolean> work;
    private final HandshakeQueue.Step step;

    /** Queues the step, as {@link HandshakeQueue#add}. */
    HandshakeTask(Runnable computation, Object source, boolean hasBegun) {
        this.work = new FutureTask<>(computation, true);
        this.step = new HandshakeQueue.Step(source, EXECUTOR, work);
        QUEUE.add(step, hasBegun);
    }

    static void runDelegatedTasks(SSLEngine engine) {
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
            task.run();
        }
    }

    /** Waits until the step has run or is cancelled. */
    void await() throws IOException {
        try {
            work.get();
        } catch (CancellationException e) {
            throw new ClosedChannelException();
        } catch (ExecutionException e) {
            throw new SSLException("the handshake failed", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClosedByInterruptException();
        }
    }

    /** Has no effect on a step that has run. */
    void cancel() {
        work.cancel(false);
        QUEUE.remove(step);
    }
}

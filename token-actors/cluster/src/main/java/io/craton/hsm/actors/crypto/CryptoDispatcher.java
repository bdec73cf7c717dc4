package io.craton.hsm.actors.crypto;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.NodeRefusal;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.StageClock;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.mechanism.Pace;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * Limits a node's concurrent cryptography. Application requests run on the caller's thread, which avoids a hand-over,
 * and need one of a fixed number of permits, one per core that the node may use. Slow work ({@link Pace}) has its own
 * permits, so that quick work never waits for it; one owner gets half as many, and never all.  A thread waits for a permit until its call's deadline,
 * and applications are served round-robin. PIN work, which actors request, runs on dedicated threads, also round-robin
 * ({@link PinScheduler}). Thread-safe.
 */
public final class CryptoDispatcher implements AutoCloseable {
    /** Maximum waiting quick requests per application: the size of the client library's connection pool. */
    static final int MAX_WAITING = 64;

    /** Maximum waiting slow requests per application. More would not finish before their callers time out. */
    static final int MAX_WAITING_SLOW = 32;

    private static final int PIN_THREADS = 2;

    private final CryptoPermits quick;
    private final SlowPermits slow;
    private final PinScheduler pinTurns = new PinScheduler(PIN_THREADS);
    private final ThreadPoolExecutor pins;
    private final LongAdder refused = new LongAdder();

    private CryptoDispatcher(int threads) {
        this.quick = new CryptoPermits(threads, MAX_WAITING);
        this.slow = new SlowPermits(Math.max(1, threads / 2), MAX_WAITING_SLOW);
        this.pins = new ThreadPoolExecutor(
                PIN_THREADS,
                PIN_THREADS,
                30,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().name("craton-pin-", 0).daemon(true).factory());
        this.pins.allowCoreThreadTimeOut(true);
    }

    /** @param threads how many threads may do quick work at once, at least 1 */
    public static CryptoDispatcher of(int threads) {
        if (threads < 1) {
            throw new IllegalArgumentException("crypto threads: " + threads);
        }
        return new CryptoDispatcher(threads);
    }

    /**
     * Runs {@code work} on this thread once a permit is free. Returns DEVICE_ERROR if none is free by the call's
     * deadline, and DEVICE_MEMORY immediately if the application has too many requests waiting.
     */
    public <T> Outcome<T> onCallerThread(Call call, Pace pace, Supplier<Outcome<T>> work) {
        StageClock.pass(StageClock.Stage.KEY_FOUND);
        boolean isSlow = pace == Pace.SLOW;
        CryptoPermits.Admission admission = isSlow
                ? slow.enter(call.application(), call.deadlineNanos())
                : quick.enter(call.application(), call.deadlineNanos());
        if (admission != CryptoPermits.Admission.ADMITTED) {
            refused.increment();
            return admission == CryptoPermits.Admission.QUEUE_FULL
                    ? Outcome.refused(NodeRefusal.QUEUE_FULL)
                    : Outcome.refused(Fault.DEVICE_ERROR);
        }
        StageClock.pass(StageClock.Stage.ADMITTED);
        try {
            Outcome<T> result = work.get();
            StageClock.pass(StageClock.Stage.COMPUTED);
            return result;
        } finally {
            if (isSlow) {
                slow.leave(call.application());
            } else {
                quick.leave();
            }
        }
    }

    /** Requests a turn to work on a PIN. Empty if the owner has too many requests waiting. */
    public Optional<PinScheduler.Ticket> requestPinTurn(OwnerId owner, PinScheduler.Pin pin) {
        Optional<PinScheduler.Ticket> turn = pinTurns.request(owner, pin);
        if (turn.isEmpty()) {
            refused.increment();
        }
        return turn;
    }

    /** Runs {@code work} on a PIN thread. The caller must hold a turn; there is one thread per turn. */
    public <T> CompletionStage<T> submit(Supplier<T> work) {
        try {
            return CompletableFuture.supplyAsync(work, pins);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedStage(e);
        }
    }

    /**
     * The dispatcher's current load.
     *
     * @param refused requests refused since startup for lack of a permit or thread
     */
    public record Load(
            int quickRunning, int quickWaiting, int slowRunning, int slowWaiting, int pinsWaiting, long refused) {}

    public Load load() {
        return new Load(
                quick.taken(), quick.waiting(), slow.taken(), slow.waiting(), pinTurns.waiting(), refused.sum());
    }

    public boolean isClosed() {
        return pins.isShutdown();
    }

    /** Stops accepting PIN checks. Running ones finish. */
    @Override
    public void close() {
        pins.shutdown();
    }
}

package io.craton.hsm.raft.replica;

import static io.craton.hsm.raft.RatisFields.field;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.AwaitForSignal;

/**
 * Wakes a thread that replicates or applies entries. Ratis's own signal is lost if it comes just before the wait, and
 * the entry then waits for the next heartbeat or poll. This one is kept until the next wait. Thread-safe, for one
 * waiting thread.
 */
final class LatchedSignal extends AwaitForSignal {
    /** Ratis 3.3.0 signals every event that the applying thread waits for, so the poll is only a safeguard. */
    private static final Duration POLL = Duration.ofSeconds(5);

    private final Semaphore signals = new Semaphore(0);
    private final Duration shortestTimeout;

    LatchedSignal(Object name, Duration shortestTimeout) {
        super(name);
        this.shortestTimeout = shortestTimeout;
    }

    /** Replaces the signal of the applying thread. Ratis has no API for this, so its field is set by reflection. */
    static void installForCommits(RaftServer.Division division) {
        try {
            Object state = field(division, "state").get(division);
            Method getUpdater = state.getClass().getDeclaredMethod("getStateMachineUpdater");
            getUpdater.setAccessible(true);
            Object updater = getUpdater.invoke(state);
            LatchedSignal signal = new LatchedSignal(division.getMemberId(), POLL);
            field(updater, "awaitForSignal").set(updater, signal);
            signal.signal(); // in case the former signal has just got one
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("unsupported Ratis version: cannot replace its commit signal", e);
        }
    }

    @Override
    public void signal() {
        signals.release();
    }

    @Override
    public void await() throws InterruptedException {
        signals.acquire();
        signals.drainPermits();
    }

    /** The caller reads the state afterwards, so one return covers all signals so far. */
    @Override
    public boolean await(long time, TimeUnit unit) throws InterruptedException {
        boolean signalled =
                signals.tryAcquire(Math.max(shortestTimeout.toNanos(), unit.toNanos(time)), TimeUnit.NANOSECONDS);
        return signals.drainPermits() > 0 || signalled;
    }
}

package io.craton.hsm.raft.workaround;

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
public final class LatchedSignal extends AwaitForSignal {
    /** Ratis 3.3.0 signals every event that the applying thread waits for, so the poll is only a safeguard. */
    private static final Duration POLL = Duration.ofSeconds(5);

    private final Semaphore signals = new Semaphore(0);
    private final Duration shortestTimeout;

    public LatchedSignal(Object name, Duration shortestTimeout) {
        super(name);
        this.shortestTimeout = shortestTimeout;
    }

    /** Replaces the signal of the applying thread. */
    public static void installForCommits(RaftServer.Division division) {
        Object updater = PrivateMember.STATE_UPDATER.call(PrivateMember.SERVER_STATE.get(division));
        LatchedSignal signal = new LatchedSignal(division.getMemberId(), POLL);
        PrivateMember.UPDATER_SIGNAL.set(updater, signal);
        signal.signal(); // in case the former signal has just got one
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

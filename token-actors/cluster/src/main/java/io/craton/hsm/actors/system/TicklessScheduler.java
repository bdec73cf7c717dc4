package io.craton.hsm.actors.system;

import com.typesafe.config.Config;
import java.io.Closeable;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.AbstractScheduler;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.Scheduler;
import org.apache.pekko.actor.SchedulerException;
import org.apache.pekko.actor.SchedulerTask;
import org.apache.pekko.event.LoggingAdapter;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/**
 * The scheduler of a node's actor system. Its thread wakes up only when a task is due; that of Pekko's own scheduler
 * wakes up at every tick. A task never runs early, and at most an eighth of its delay late, so that timers share their
 * wake-ups. Thread-safe.
 */
public final class TicklessScheduler extends AbstractScheduler implements Closeable {
    private static final int SLACK_DIVISOR = 8;

    /** About a second. */
    private static final long MAX_SLACK_NANOS = 1L << 30;

    /** Keeps sums of times far from overflow. */
    private static final long MAX_DELAY_NANOS = Long.MAX_VALUE / 4;

    private final ScheduledThreadPoolExecutor timer;
    private final LoggingAdapter log;

    /** The tasks that Pekko needs to run before its dispatchers can stop. */
    private final Set<Once> runOnClose = ConcurrentHashMap.newKeySet();

    /** Called by Pekko, which finds the class in the configuration. */
    public TicklessScheduler(Config config, LoggingAdapter log, ThreadFactory threads) {
        this.log = log;
        this.timer = new ScheduledThreadPoolExecutor(1, threads);
        timer.setRemoveOnCancelPolicy(true);
    }

    /** The delay that ends at the next multiple of a power of two on the clock. */
    static long alignedNanos(long delayNanos, long nowNanos) {
        long slack = Math.clamp(Long.highestOneBit(delayNanos / SLACK_DIVISOR), 1, MAX_SLACK_NANOS);
        return delayNanos + Math.floorMod(-(nowNanos + delayNanos), slack);
    }

    @Override
    public Cancellable scheduleOnce(FiniteDuration delay, Runnable task, ExecutionContext executor) {
        return start(delay.toNanos(), task, executor);
    }

    private Once start(long delayNanos, Runnable task, ExecutionContext executor) {
        Once once = new Once(task, executor);
        if (delayNanos <= 0 && !timer.isShutdown()) {
            once.dispatch();
            return once;
        }
        if (task instanceof Scheduler.TaskRunOnClose) {
            runOnClose.add(once);
        }
        try {
            long aligned = alignedNanos(Math.min(delayNanos, MAX_DELAY_NANOS), System.nanoTime());
            once.scheduled = timer.schedule(once::dispatch, aligned, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            if (once.claim()) {
                // Pekko's repeating timers end quietly if they find this cause.
                String reason = "the scheduler has stopped";
                throw new IllegalStateException(reason, new SchedulerException(reason));
            }
        }
        return once;
    }

    /** Repeats {@code task} at a fixed rate. Its runs never overlap. */
    @Override
    @SuppressWarnings("deprecation") // abstract in Pekko, which calls it for scheduleAtFixedRate
    public Cancellable schedule(
            FiniteDuration initialDelay, FiniteDuration interval, Runnable task, ExecutionContext executor) {
        if (interval.length() <= 0) {
            throw new IllegalArgumentException("the interval must be positive: " + interval);
        }
        FixedRate repeated = new FixedRate(interval.toNanos(), task, executor);
        repeated.advance(initialDelay.toNanos());
        return repeated;
    }

    /** High enough that Pekko Cluster does not start a scheduler of its own. */
    @Override
    public double maxFrequency() {
        return 1_000;
    }

    @Override
    public void close() {
        timer.shutdownNow();
        for (Once once : runOnClose) {
            try {
                if (once.claim()) {
                    once.task.run();
                }
            } catch (RuntimeException e) {
                log.error(e, "a task failed while the scheduler stopped");
            }
        }
    }

    private final class Once implements Cancellable {
        private final Runnable task;
        private final ExecutionContext executor;
        private final AtomicBoolean claimed = new AtomicBoolean();
        private volatile @Nullable Future<?> scheduled;
        private volatile boolean cancelled;

        Once(Runnable task, ExecutionContext executor) {
            this.task = task;
            this.executor = executor;
        }

        /** True for exactly one caller, which then runs or cancels the task. */
        boolean claim() {
            runOnClose.remove(this);
            return claimed.compareAndSet(false, true);
        }

        void dispatch() {
            if (claim()) {
                execute(task);
            }
        }

        private void execute(Runnable work) {
            try {
                executor.execute(work);
            } catch (RuntimeException e) {
                executor.reportFailure(e);
            }
        }

        @Override
        public boolean cancel() {
            if (!claim()) {
                return false;
            }
            cancelled = true;
            Future<?> waiting = scheduled;
            if (waiting != null) {
                waiting.cancel(false);
            }
            if (task instanceof SchedulerTask notified) {
                execute(notified::cancelled);
            }
            return true;
        }

        @Override
        public boolean isCancelled() {
            return cancelled;
        }
    }

    private final class FixedRate implements Cancellable {
        private final long intervalNanos;
        private final Runnable task;
        private final ExecutionContext executor;

        /** Guarded by this, like the fields below. */
        private long dueNanos = System.nanoTime();

        private @Nullable Once next;
        private boolean cancelled;

        FixedRate(long intervalNanos, Runnable task, ExecutionContext executor) {
            this.intervalNanos = intervalNanos;
            this.task = task;
            this.executor = executor;
        }

        synchronized void advance(long nanos) {
            if (!cancelled) {
                dueNanos += nanos;
                next = start(Math.max(1, dueNanos - System.nanoTime()), this::run, executor);
            }
        }

        private void run() {
            try {
                task.run();
                advance(intervalNanos);
            } catch (RuntimeException e) {
                // Either the receiver of the timer or the scheduler has stopped.
                if (!(e instanceof SchedulerException || e.getCause() instanceof SchedulerException)) {
                    throw e;
                }
            }
        }

        @Override
        public synchronized boolean cancel() {
            boolean wasActive = !cancelled;
            cancelled = true;
            if (next != null) {
                next.cancel();
            }
            return wasActive;
        }

        @Override
        public synchronized boolean isCancelled() {
            return cancelled;
        }
    }
}

package io.craton.hsm.actors.shard;

import io.craton.hsm.actors.message.ClusterMessage;
import io.craton.hsm.actors.message.Consensus;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Routes requests to the current leader of a token's group. A request is retried until it is answered, its deadline
 * passes, or this node is known to have no majority. A message may therefore arrive more than once; changes are
 * deduplicated by request ID. Thread-safe.
 *
 * @param <T> the message type
 */
public final class ShardRouter<T extends ClusterMessage> implements AutoCloseable {
    /**
     * How often pending requests check their leader, backoff and deadline. They share one timer, which runs only while
     * there are any.
     */
    private static final Duration SWEEP = Duration.ofMillis(10);

    private final ActorSystem<?> system;
    private final Consensus consensus;
    private final GuardianDirectory guardians;
    private final RouterLimits limits;
    private final Set<PendingAsk<?, ?>> pending = ConcurrentHashMap.newKeySet();
    private final AtomicInteger underWay = new AtomicInteger();
    private final Executor sweeps;
    private final LongAdder retries = new LongAdder();
    private final LongAdder refused = new LongAdder();
    private final LongAdder timedOut = new LongAdder();
    private final AtomicBoolean sweepIsDue = new AtomicBoolean();
    private volatile boolean closed;

    ShardRouter(ActorSystem<?> system, Consensus consensus, GuardianDirectory guardians, RouterLimits limits) {
        this.system = system;
        this.consensus = consensus;
        this.guardians = guardians;
        this.limits = limits;
        // Not the actor system's scheduler, which has longer ticks.
        this.sweeps =
                CompletableFuture.delayedExecutor(SWEEP.toMillis(), TimeUnit.MILLISECONDS, system.executionContext());
    }

    /**
     * Sends a request to the token in {@code slot} of {@code group}.
     *
     * @param message creates the message from the reply reference; called once per attempt, on any thread
     * @param deadlineNanos in terms of {@link System#nanoTime}
     * @return the reply; fails with {@link TimeoutException} at the deadline, with {@link NoMajorityException} as soon
     *     as this node has no majority, and immediately with {@link RejectedExecutionException} if too many requests
     *     are pending or the router is closed
     */
    public <R> CompletionStage<R> ask(int group, int slot, Function<ActorRef<R>, T> message, long deadlineNanos) {

        return consensus.isWithoutMajority(group)
                ? CompletableFuture.failedFuture(new NoMajorityException(group))
                : begin(group, slot, message, deadlineNanos, false);
    }

    /** Like {@link #ask}, for background requests: keeps trying until the deadline even without a majority. */
    public <R> CompletionStage<R> askInBackground(
            int group, int slot, Function<ActorRef<R>, T> message, long deadlineNanos) {
        return begin(group, slot, message, deadlineNanos, true);
    }

    private <R> CompletionStage<R> begin(
            int group, int slot, Function<ActorRef<R>, T> message, long deadlineNanos, boolean patient) {
        if (underWay.incrementAndGet() > limits.maxConcurrentAsks()) {
            underWay.decrementAndGet();
            return refuse("more than " + limits.maxConcurrentAsks() + " pending requests to tokens");
        }
        PendingAsk<T, R> ask = new PendingAsk<>(this, group, slot, message, deadlineNanos, patient);
        pending.add(ask);
        if (closed) {
            ask.fail(closed());
        } else {
            sweepSoon();
            ask.start();
        }
        return ask.answer();
    }

    /** The counters are not read atomically. */
    public RouterStatus status() {
        return new RouterStatus(underWay.get(), retries.sum(), refused.sum(), timedOut.sum());
    }

    public boolean isClosed() {
        return closed;
    }

    /** Fails pending requests. */
    @Override
    public void close() {
        closed = true;
        pending.forEach(ask -> ask.fail(closed()));
    }

    private static RejectedExecutionException closed() {
        return new RejectedExecutionException("the router is closed");
    }

    private void sweepSoon() {
        if (sweepIsDue.compareAndSet(false, true)) {
            sweeps.execute(this::sweep);
        }
    }

    private void sweep() {
        sweepIsDue.set(false);
        if (!pending.isEmpty()) {
            sweepSoon();
        }
        long now = System.nanoTime();
        pending.forEach(ask -> ask.poll(now));
    }

    private <R> CompletionStage<R> refuse(String reason) {
        refused.increment();
        return CompletableFuture.failedFuture(new RejectedExecutionException(reason));
    }

    /** Called once for each request when it ends. */
    void ended(PendingAsk<?, ?> ask) {
        pending.remove(ask);
        underWay.decrementAndGet();
    }

    void countRetry() {
        retries.increment();
    }

    void countTimeout() {
        timedOut.increment();
    }

    ActorSystem<?> system() {
        return system;
    }

    Consensus consensus() {
        return consensus;
    }

    GuardianDirectory guardians() {
        return guardians;
    }

    RouterLimits limits() {
        return limits;
    }
}

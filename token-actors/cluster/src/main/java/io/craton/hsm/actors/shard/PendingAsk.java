package io.craton.hsm.actors.shard;

import io.craton.hsm.actors.message.Asks;
import io.craton.hsm.actors.message.ClusterMessage;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * One request until it is answered. It alternates between an attempt at a node and a backoff pause. A real reply to any
 * attempt completes it; a refusal or timeout counts only for the current attempt. Thread-safe.
 */
final class PendingAsk<T extends ClusterMessage, R> {
    /** Replies are accepted for this many attempt timeouts. Otherwise a slow leader would never be heard. */
    private static final int LATE_ANSWER_FACTOR = 10;

    /** A leader that refuses but names itself is committing its first entry. It is asked this often without backoff. */
    static final int PROMPT_RETRIES = 20;

    /** The longest pause after {@link Busy}. Many requests may be waiting, and their retries must not add to the load. */
    private static final Duration MAX_BUSY_PAUSE = Duration.ofMillis(500);

    private final ShardRouter<T> router;
    private final int group;
    private final int slot;
    private final Function<ActorRef<R>, T> message;
    private final long deadlineNanos;

    /** Whether to keep waiting while there is no majority. */
    private final boolean patient;

    private final CompletableFuture<R> answer = new CompletableFuture<>();
    private final AtomicBoolean over = new AtomicBoolean();

    /** The number of attempts begun. This and the fields below are guarded by this. */
    private int attempts;

    /** The node of the current attempt, or null during a pause. */
    private @Nullable String asked;

    /** When the current attempt times out. */
    private long overdueNanos;

    /** The end of the pause. */
    private long resumeNanos;

    /** The leader named in the last {@link NotLeader}. */
    private Optional<String> hint = Optional.empty();

    /** The leader that this node knew at the latest attempt. A new one ends the pause and resets the backoff. */
    private Optional<String> knownLeader = Optional.empty();

    private int pauses;

    private int busyReplies;

    private int unansweredAttempts;

    PendingAsk(
            ShardRouter<T> router,
            int group,
            int slot,
            Function<ActorRef<R>, T> message,
            long deadlineNanos,
            boolean patient) {
        this.router = router;
        this.group = group;
        this.slot = slot;
        this.message = message;
        this.deadlineNanos = deadlineNanos;
        this.patient = patient;
    }

    CompletionStage<R> answer() {
        return answer;
    }

    void start() {
        attempt();
    }

    /** Expires or retries the request if that is due. */
    void poll(long now) {
        if (deadlineNanos - now <= 0) {
            expire();
        } else if (!patient && router.consensus().isWithoutMajority(group)) {
            fail(new NoMajorityException(group));
        } else if (isDue(now)) {
            attempt();
        }
    }

    void fail(Throwable problem) {
        if (over.compareAndSet(false, true)) {
            router.ended(this);
            answer.completeExceptionally(problem);
        }
    }

    private synchronized boolean isDue(long now) {
        Optional<String> leader = router.consensus().leader(group);
        if (asked == null) {
            return resumeNanos - now <= 0 || (leader.isPresent() && !leader.equals(knownLeader));
        }
        if (overdueNanos - now <= 0) {
            unansweredAttempts++;
            pause(attempts, Optional.empty());
            return false;
        }
        return leader.isPresent() && !leader.get().equals(asked) && !leader.equals(hint);
    }

    private void attempt() {
        Optional<String> node;
        int number;
        synchronized (this) {
            Optional<String> leader = router.consensus().leader(group);
            if (!leader.equals(knownLeader)) {
                knownLeader = leader;
                pauses = 0;
                busyReplies = 0;
                unansweredAttempts = 0;
            }
            node = hint.or(() -> leader);
            hint = Optional.empty();
            asked = node.orElse(null);
            number = ++attempts;
            overdueNanos =
                    System.nanoTime() + (router.limits().attemptTimeout().toNanos() << Math.min(unansweredAttempts, 2));
        }
        if (number > 1) {
            router.countRetry();
        }
        Optional<ActorRef<ShardMessage>> guardian =
                node.flatMap(name -> router.guardians().find(name, group));
        if (guardian.isEmpty()) {
            pause(number, Optional.empty());
            return;
        }
        send(guardian.get(), number);
    }

    // Any failure to create or send the message is passed to the caller.
    @SuppressWarnings("FutureReturnValueIgnored")
    private void send(ActorRef<ShardMessage> guardian, int number) {
        try {
            Asks.<ShardMessage, R>ask(
                            guardian,
                            replyTo -> new ToSlot(slot, message.apply(replyTo)),
                            answerTimeout(),
                            router.system())
                    .whenComplete((reply, problem) -> ended(number, reply, problem));
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    private Duration answerTimeout() {
        long remaining = Math.max(1, deadlineNanos - System.nanoTime());
        return Duration.ofNanos(Math.min(
                remaining, LATE_ANSWER_FACTOR * router.limits().attemptTimeout().toNanos()));
    }

    /** Despite the static types, {@code reply} may be {@link NotLeader} or {@link Busy} instead of an {@code R}. */
    @SuppressWarnings("unchecked")
    private void ended(int number, @Nullable Object reply, @Nullable Throwable problem) {
        if (problem != null) {
            Throwable cause =
                    problem instanceof CompletionException && problem.getCause() != null ? problem.getCause() : problem;
            if (cause instanceof TimeoutException) {
                pause(number, Optional.empty());
            } else {
                fail(cause);
            }
        } else if (reply instanceof NotLeader(int ignored, Optional<String> leader)) {
            pause(number, leader);
        } else if (reply instanceof Busy) {
            backOff(number);
        } else if (over.compareAndSet(false, true)) {
            router.ended(this);
            answer.complete((R) reply);
        }
    }

    /** Backs off after attempt {@code number}, unless a later attempt has already begun. */
    private synchronized void pause(int number, Optional<String> leader) {
        if (number != attempts) {
            return;
        }
        hint = leader.filter(name -> !name.equals(asked));
        boolean isPrompt = leader.isPresent() && hint.isEmpty() && pauses < PROMPT_RETRIES;
        asked = null;
        RouterLimits limits = router.limits();
        long nanos = limits.backoffMin().toNanos() << Math.min(pauses++, 16);
        resumeNanos = System.nanoTime()
                + (isPrompt ? 0 : Math.min(nanos, limits.backoffMax().toNanos()));
    }

    /** Like {@link #pause}, after {@link Busy}. */
    private synchronized void backOff(int number) {
        if (number == attempts) {
            asked = null;
            long nanos = router.limits().backoffMin().toNanos() << Math.min(busyReplies++, 16);
            resumeNanos = System.nanoTime() + Math.min(nanos, MAX_BUSY_PAUSE.toNanos());
        }
    }

    private void expire() {
        if (over.compareAndSet(false, true)) {
            router.ended(this);
            router.countTimeout();
            answer.completeExceptionally(new TimeoutException("no answer for slot " + slot + " of group " + group
                    + " before the deadline, after " + begun() + " attempts"));
        }
    }

    private synchronized int begun() {
        return attempts;
    }
}

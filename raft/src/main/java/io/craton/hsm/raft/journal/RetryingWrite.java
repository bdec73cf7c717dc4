package io.craton.hsm.raft.journal;

import io.craton.hsm.core.Background;
import io.craton.hsm.raft.JournalException;
import io.craton.hsm.raft.NotLeaderException;
import io.craton.hsm.raft.replica.EntryWriter;
import io.craton.hsm.raft.replica.Failures;
import io.craton.hsm.raft.replica.GroupReplica;
import io.craton.hsm.raft.storage.JournalOp;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Sends one change to the leader and retries if the leader changes. Every attempt carries the same bytes and the state
 * machine detects duplicates, so a lost answer is harmless.
 */
final class RetryingWrite {
    /** Pause between attempts. An election takes a few hundred milliseconds. */
    static final Duration PAUSE = Duration.ofMillis(25);

    private final GroupReplica replica;
    private final JournalOp op;
    private final BiFunction<GroupReplica, JournalOp, CompletionStage<EntryWriter.Done>> attempt;
    private final long deadlineNanos;
    private final CompletableFuture<EntryWriter.Done> result = new CompletableFuture<>();

    RetryingWrite(
            GroupReplica replica,
            JournalOp op,
            BiFunction<GroupReplica, JournalOp, CompletionStage<EntryWriter.Done>> attempt,
            Duration deadline) {
        this.replica = replica;
        this.op = op;
        this.attempt = attempt;
        this.deadlineNanos = System.nanoTime() + deadline.toNanos();
    }

    /** Completes with the result of the state machine, or with the last failure once the deadline has passed. */
    CompletableFuture<EntryWriter.Done> start() {
        tryOnce();
        return result;
    }

    private void tryOnce() {
        CompletionStage<EntryWriter.Done> answer;
        try {
            answer = attempt.apply(replica, op);
        } catch (RuntimeException e) {
            answer = CompletableFuture.failedFuture(e);
        }
        var _ = answer.whenComplete(this::answered);
    }

    private void answered(EntryWriter.@Nullable Done done, @Nullable Throwable failure) {
        if (done != null) {
            result.complete(done);
            return;
        }
        JournalException reason = Failures.journal(failure);
        if (!mayRetry(reason) || System.nanoTime() + PAUSE.toNanos() - deadlineNanos > 0) {
            result.completeExceptionally(reason);
            return;
        }
        Background.after(PAUSE).execute(this::tryOnce);
    }

    private static boolean mayRetry(JournalException reason) {
        return switch (reason) {
            case NotLeaderException _, JournalException.Unavailable _, JournalException.Overloaded _ -> true;
            case JournalException.Fenced _, JournalException.Refused _, JournalException.Invalid _ -> false;
        };
    }
}

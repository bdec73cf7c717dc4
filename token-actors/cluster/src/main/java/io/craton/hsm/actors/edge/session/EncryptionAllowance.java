package io.craton.hsm.actors.edge.session;

import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * The AES-GCM encryptions that this node may still perform with one key. More are requested when half are used, so only
 * the first caller waits. Thread-safe; taking one is a single atomic operation.
 */
public final class EncryptionAllowance {
    private final Supplier<CompletionStage<Outcome<TokenReply.Reservation>>> reserve;
    private final AtomicLong left = new AtomicLong();

    /** The level at which to request more. */
    private volatile long low;

    private volatile boolean answered;
    private volatile boolean exhausted;

    /** The latest request. Guarded by this. */
    private CompletableFuture<Outcome<TokenReply.Reservation>> asked =
            CompletableFuture.completedFuture(Outcome.done(new TokenReply.Reserved(0)));

    /** @param reserve asks the token for a block */
    public EncryptionAllowance(Supplier<CompletionStage<Outcome<TokenReply.Reservation>>> reserve) {
        this.reserve = reserve;
    }

    /** Takes one encryption. Returns false if none is available now. */
    public boolean take() {
        long before = left.getAndDecrement();
        if (before <= 0) {
            left.getAndIncrement();
            return false;
        }
        if (before <= low) {
            var _ = more();
        }
        return true;
    }

    public boolean hasAny() {
        return left.get() > 0;
    }

    /** Whether the token has granted a block or refused one permanently. */
    public boolean isAnswered() {
        return answered;
    }

    /** Whether the key's budget is permanently used up. */
    public boolean isExhausted() {
        return exhausted;
    }

    /** Requests another block, unless a request is pending. The block is available when the future completes. */
    public synchronized CompletableFuture<Outcome<TokenReply.Reservation>> more() {
        if (asked.isDone()) {
            asked = reserve.get().thenApply(this::accept).toCompletableFuture();
        }
        return asked;
    }

    private Outcome<TokenReply.Reservation> accept(Outcome<TokenReply.Reservation> reply) {
        if (reply instanceof Outcome.Done<?>(TokenReply.Reserved(long count))) {
            low = count / 2;
            left.addAndGet(count);
            answered = true;
        } else if (reply.isRefused(Fault.KEY_EXHAUSTED)) {
            low = 0;
            exhausted = true;
            answered = true;
        }
        return reply;
    }
}

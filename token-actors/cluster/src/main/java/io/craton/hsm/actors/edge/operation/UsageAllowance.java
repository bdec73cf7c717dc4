package io.craton.hsm.actors.edge.operation;

import io.craton.hsm.actors.edge.session.EdgeObject;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.limit.BlockRequest;
import io.craton.hsm.core.limit.HeldUses;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The uses of one key and operation that this node holds, and the calls that wait for more. A block belongs to the
 * cached object that it was requested for. Changing a limit drops that object, and so ends the block. Thread-safe.
 */
final class UsageAllowance {
    /** A block is given up after this time, so that an idle node holds nothing and counters are recent. */
    static final Duration HOLD = Duration.ofSeconds(1);

    /** Neither a block nor a refusal. */
    private static final TokenReply.UsesReserved ASK_AGAIN = new TokenReply.UsesReserved(0, 0, Optional.empty());

    /** The connection to the token and to the node. */
    interface Host {
        long nextSequence();

        CompletionStage<Outcome<TokenReply.UsesReserved>> send(BlockRequest request);

        void later(Duration delay, Runnable task);

        /** The allowance holds nothing and takes no more calls. */
        void retired(UsageAllowance allowance);
    }

    private final HeldUses held;
    private final Host host;

    private CompletableFuture<Outcome<TokenReply.UsesReserved>> asked =
            CompletableFuture.completedFuture(Outcome.done(ASK_AGAIN));
    private @Nullable EdgeObject askedFor;
    private long sequence;
    private long askedUnits;
    private int waiting;
    private boolean isRetired;

    UsageAllowance(HeldUses held, Host host) {
        this.held = held;
        this.host = host;
    }

    synchronized boolean take(EdgeObject key, long units) {
        return isFor(key) && held.take(units, System.nanoTime());
    }

    synchronized boolean has(EdgeObject key, long units) {
        return isFor(key) && held.has(units, System.nanoTime());
    }

    /** The versions and copies of a key share its blocks. A change of its limits drops them all. */
    private boolean isFor(EdgeObject key) {
        return askedFor == key
                || (askedFor != null
                        && askedFor.isLive()
                        && key.isLive()
                        && askedFor.limits().equals(key.limits()));
    }

    /** Registers a waiting call, which must {@link #leave}. Returns false if it needs a new allowance. */
    synchronized boolean enter() {
        waiting += isRetired ? 0 : 1;
        return !isRetired;
    }

    synchronized void leave() {
        waiting--;
        retireIfIdle();
    }

    /** Returns empty if this node has the uses, and otherwise the request after which to try again. */
    synchronized Optional<CompletableFuture<Outcome<TokenReply.UsesReserved>>> askUnlessHeld(
            EdgeObject key, long units) {
        if (has(key, units)) {
            return Optional.empty();
        }
        if (asked.isDone()) {
            ask(key, waiting, units);
        }
        if (isFor(key) && askedUnits <= units) {
            return Optional.of(asked);
        }
        // A refusal for an earlier version of the key, or for a larger operation, says nothing about this one.
        return Optional.of(asked.thenApply(reply -> reply.map(_ -> ASK_AGAIN)));
    }

    /**
     * Gives up the block of a request, unless calls are about to use it. A block that this node does not know comes from
     * a late duplicate of a request, and is unused.
     */
    synchronized void recall(long ofSequence) {
        boolean isReplaced = ofSequence < sequence && !held.isSettled();
        if (!isRetired && !isReplaced && asked.isDone() && !isAboutToBeUsed()) {
            ask(null, 0, 1);
        }
    }

    /** Gives up the block, now or when the pending request is answered. Completes with the token's reply. */
    synchronized CompletableFuture<?> release() {
        if (!asked.isDone()) {
            return asked.thenCompose(_ -> release());
        }
        if (!held.isSettled()) {
            ask(null, 0, 1);
        }
        return asked;
    }

    private void ask(@Nullable EdgeObject key, int calls, long units) {
        BlockRequest request = held.request(host.nextSequence(), calls, units, System.nanoTime());
        if (request.sequence() != sequence) {
            sequence = request.sequence();
            askedFor = key;
            askedUnits = request.least();
        }
        CompletableFuture<Outcome<TokenReply.UsesReserved>> answer = new CompletableFuture<>();
        asked = answer;
        var _ = host.send(request)
                .whenComplete((reply, failure) -> answered(
                        request.sequence(), failure == null ? reply : Outcome.refused(Fault.DEVICE_ERROR), answer));
    }

    private synchronized void answered(
            long ofSequence,
            Outcome<TokenReply.UsesReserved> reply,
            CompletableFuture<Outcome<TokenReply.UsesReserved>> answer) {
        if (reply instanceof Outcome.Done<TokenReply.UsesReserved>(var it)) {
            held.answered(ofSequence, it.size(), TimeUnit.MILLISECONDS.toNanos(it.validMillis()));
        }
        if (!held.isSettled()) {
            host.later(HOLD, () -> expire(ofSequence));
        }
        answer.complete(reply);
        retireIfIdle();
    }

    private synchronized void expire(long ofSequence) {
        if (ofSequence == sequence && !held.isSettled() && asked.isDone()) {
            if (isAboutToBeUsed()) {
                host.later(HOLD, () -> expire(ofSequence));
            } else {
                ask(null, 0, 1);
            }
        }
    }

    private boolean isAboutToBeUsed() {
        return waiting > 0 && held.hasUses(System.nanoTime());
    }

    private void retireIfIdle() {
        if (!isRetired && waiting == 0 && held.isSettled()) {
            isRetired = true;
            host.retired(this);
        }
    }
}

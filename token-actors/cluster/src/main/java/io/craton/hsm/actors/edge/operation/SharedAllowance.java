package io.craton.hsm.actors.edge.operation;

import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.limit.SharedBlock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * This node's {@link SharedBlock} for the session keys of one token. The first block is requested at the first use, and
 * each further one before it is needed. Thread-safe; never waits for the token.
 */
final class SharedAllowance {
    private final Supplier<CompletionStage<Outcome<TokenReply.Reservation>>> reserve;

    /** Guarded by this, like the other fields. */
    private @Nullable SharedBlock block;

    private CompletableFuture<?> asked = CompletableFuture.completedFuture(null);

    /** Set when the token has no more shared blocks, which is permanent. */
    private boolean exhausted;

    /** @param reserve asks the token for a shared block */
    SharedAllowance(Supplier<CompletionStage<Outcome<TokenReply.Reservation>>> reserve) {
        this.reserve = reserve;
    }

    /** Takes one encryption for the key with this fingerprint. */
    synchronized SharedBlock.Grant take(Octets key) {
        if ((block == null || block.needsReplacement()) && !exhausted && asked.isDone()) {
            asked = reserve.get().thenAccept(this::accept).toCompletableFuture();
        }
        return block == null ? SharedBlock.Grant.DENIED : block.take(key);
    }

    private synchronized void accept(Outcome<TokenReply.Reservation> reply) {
        if (reply instanceof Outcome.Done<?>(TokenReply.ReservedForAnyKey(long count, List<Octets> excluded))) {
            block = new SharedBlock(count, excluded);
        } else if (reply.isRefused(Fault.KEY_EXHAUSTED)) {
            exhausted = true;
        }
    }
}

package io.craton.hsm.raft.replica;

import static io.craton.hsm.raft.replica.RatisFields.field;

import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * If a leadership transfer fails at once, for example because its target has just died, Ratis answers the request but
 * keeps it pending without a timeout ({@code TransferLeadership.start}, 3.3.0). The leader would then refuse all writes
 * and transfers for the rest of its term.
 */
final class RatisTransfers {
    private RatisTransfers() {}

    /** Removes a pending transfer that has been answered, but never one in progress. Thread-safe. */
    static void clearIfAnswered(RaftServer.Division division) {
        try {
            Object transfers = field(division, "transferLeadership").get(division);
            @SuppressWarnings("unchecked") // only null is written
            AtomicReference<@Nullable Object> pending = (AtomicReference<@Nullable Object>)
                    field(transfers, "pending").get(transfers);
            Object request = pending.get();
            if (request != null && ((Future<?>) field(request, "replyFuture").get(request)).isDone()) {
                pending.compareAndSet(request, null);
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("unsupported Ratis version: cannot read its leadership transfer", e);
        }
    }
}

package io.craton.hsm.raft.workaround;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Starts leadership transfers. Ratis keeps a transfer that cannot start pending without a timeout, for example if its
 * target has just died or is a {@linkplain DroppedFollowers dropped follower} ({@code TransferLeadership.start},
 * 3.3.0). The leader would then refuse all writes and transfers for the rest of its term. Thread-safe.
 */
public final class RatisTransfers {
    private RatisTransfers() {}

    /** When the result completes, in any way, {@code request} is no longer pending. */
    public static CompletableFuture<RaftClientReply> start(
            RaftServer.Division division, TransferLeadershipRequest request) throws IOException {
        return division.getRaftServer()
                .transferLeadershipAsync(request)
                .whenComplete((_, _) -> removeIfPending(division, request))
                .copy(); // a caller's timeout must not cancel the removal
    }

    private static void removeIfPending(RaftServer.Division division, TransferLeadershipRequest request) {
        @SuppressWarnings("unchecked") // only null is written
        AtomicReference<@Nullable Object> pending = (AtomicReference<@Nullable Object>)
                PrivateMember.TRANSFERS_PENDING.get(PrivateMember.SERVER_TRANSFERS.get(division));
        Object transfer = pending.get();
        if (transfer != null && request.equals(PrivateMember.TRANSFER_REQUEST.get(transfer))) {
            pending.compareAndSet(transfer, null);
        }
    }
}

package io.craton.hsm.raft.transport;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/**
 * Prevents a replica from committing an entry that its leader has not sent. If an AppendEntries call has no previous
 * entry, Ratis commits one entry more than the call covers ({@code ServerImplUtils.effectiveCommitIndex}, 3.3.0). If
 * the first leaders of a group were replaced early, that entry may come from another leader. The replica would keep it
 * and permanently reject the correct entry and all later ones.
 */
public final class CommitBound implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            @Override
            @SuppressWarnings("unchecked") // same type as the original message
            public void onMessage(Q message) {
                super.onMessage(
                        message instanceof AppendEntriesRequestProto append && !append.hasPreviousLog()
                                ? (Q) bounded(append)
                                : message);
            }
        };
    }

    /** Entries are numbered from 0. */
    private static AppendEntriesRequestProto bounded(AppendEntriesRequestProto append) {
        long last = append.getEntriesCount() - 1L;
        return append.getLeaderCommit() <= last
                ? append
                : append.toBuilder().setLeaderCommit(last).build();
    }
}

package io.craton.hsm.raft.transport;

import io.craton.hsm.raft.election.Recoveries;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.util.ProtoUtils;

/**
 * Intercepts calls to recovering replicas: they do not vote or start elections, and their acknowledgements are hidden.
 */
public final class RecoveringCalls implements ServerInterceptor {
    private final Recoveries recoveries;

    public RecoveringCalls(Recoveries recoveries) {
        this.recoveries = recoveries;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        if (recoveries.none()) {
            return next.startCall(call, headers);
        }
        Answers<Q, R> answers = new Answers<>(call);
        return new Requests<>(next.startCall(answers, headers), answers);
    }

    private boolean recovering(RaftRpcRequestProto request) {
        return recoveries.recovering(ProtoUtils.toRaftGroupId(request.getRaftGroupId()));
    }

    /** Filters incoming requests. */
    private final class Requests<Q, R> extends SimpleForwardingServerCallListener<Q> {
        private final Answers<Q, R> answers;
        private boolean refused;

        Requests(ServerCall.Listener<Q> handler, Answers<Q, R> answers) {
            super(handler);
            this.answers = answers;
        }

        @Override
        public void onMessage(Q message) {
            refused = switch (message) {
                case RequestVoteRequestProto vote -> recovering(vote.getServerRequest());
                case StartLeaderElectionRequestProto start -> recovering(start.getServerRequest());
                case AppendEntriesRequestProto append -> {
                    recoveries.onAppendEntries(append);
                    answers.beingAdded = append.getInitializing();
                    yield false;
                }
                default -> false;
            };
            if (refused) {
                answers.close(
                        Status.FAILED_PRECONDITION.withDescription("the replica is still recovering"), new Metadata());
            } else {
                super.onMessage(message);
            }
        }

        @Override
        public void onHalfClose() {
            if (!refused) {
                super.onHalfClose();
            }
        }
    }

    /** Filters outgoing responses. */
    private final class Answers<Q, R> extends SimpleForwardingServerCall<Q, R> {
        private volatile boolean beingAdded;

        Answers(ServerCall<Q, R> call) {
            super(call);
        }

        @Override
        public void sendMessage(R message) {
            super.sendMessage(message instanceof AppendEntriesReplyProto reply ? hidden(message, reply) : message);
        }

        /** A leader keeps replicating to a node that acknowledges nothing, and considers it alive. */
        @SuppressWarnings("unchecked") // same type as the original message
        private R hidden(R message, AppendEntriesReplyProto reply) {
            boolean hides = recoveries.hides(
                    ProtoUtils.toRaftGroupId(reply.getServerReply().getRaftGroupId()), beingAdded);
            return hides
                    ? (R) reply.toBuilder()
                            .setMatchIndex(RaftLog.INVALID_LOG_INDEX)
                            .build()
                    : message;
        }
    }
}

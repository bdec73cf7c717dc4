package io.craton.hsm.raft.workaround;

import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/**
 * Holds back the answer to a chunk of a snapshot until the next chunk, or the end of the stream, has arrived. A leader
 * notes that it expects an answer only after it has sent the chunk ({@code GrpcLogAppender.installSnapshot}, 3.3.1). An
 * earlier answer would abort the transfer, and the leader could wait minutes before it begins again. Thread-safe.
 */
public final class LateSnapshotAnswers implements ServerInterceptor {
    private static final String METHOD =
            RaftServerProtocolServiceGrpc.getInstallSnapshotMethod().getFullMethodName();

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        if (!METHOD.equals(call.getMethodDescriptor().getFullMethodName())) {
            return next.startCall(call, headers);
        }
        Answers<Q, R> answers = new Answers<>(call);
        return new SimpleForwardingServerCallListener<>(next.startCall(answers, headers)) {
            @Override
            public void onMessage(Q chunk) {
                answers.release();
                super.onMessage(chunk);
            }

            @Override
            public void onHalfClose() {
                answers.release();
                super.onHalfClose();
            }
        };
    }

    /** Ratis answers a chunk within {@code onMessage}, so at most one answer is held, and gRPC orders all accesses. */
    private static final class Answers<Q, R> extends SimpleForwardingServerCall<Q, R> {
        private final List<R> held = new ArrayList<>();

        Answers(ServerCall<Q, R> call) {
            super(call);
        }

        @Override
        public void sendMessage(R answer) {
            held.add(answer);
        }

        void release() {
            held.forEach(super::sendMessage);
            held.clear();
        }
    }
}

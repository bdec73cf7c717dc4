package io.craton.hsm.raft.transport;

import static org.apache.ratis.thirdparty.io.grpc.protobuf.ProtoUtils.marshaller;

import io.craton.hsm.core.lease.TermRound;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.util.ProtoUtils;

/**
 * Tells a leader the current term of a replica of this node. It is one gRPC stream on the Raft port for all groups, and
 * answers the queries in order. Never blocks, so it runs on the network thread.
 *
 * @param self the name of this node
 * @param terms returns the answer of a replica
 */
public record TermService(String self, Function<RaftGroupId, TermRound.Answer> terms)
        implements ServerCallHandler<RaftRpcRequestProto, TermIndexProto> {
    public static final String NAME = "craton.raft.Terms";

    /** Borrows two message types from Ratis. The index of the answer is {@link TermRound.Answer#sinceEarlierTermsNanos}. */
    public static final MethodDescriptor<RaftRpcRequestProto, TermIndexProto> CURRENT = MethodDescriptor.newBuilder(
                    marshaller(RaftRpcRequestProto.getDefaultInstance()),
                    marshaller(TermIndexProto.getDefaultInstance()))
            .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
            .setFullMethodName(MethodDescriptor.generateFullMethodName(NAME, "Current"))
            .build();

    public ServerServiceDefinition definition() {
        return ServerServiceDefinition.builder(NAME).addMethod(CURRENT, this).build();
    }

    @Override
    public ServerCall.Listener<RaftRpcRequestProto> startCall(
            ServerCall<RaftRpcRequestProto, TermIndexProto> call, Metadata headers) {
        call.sendHeaders(new Metadata());
        call.request(1);
        return new ServerCall.Listener<>() {
            /** Set while the caller does not read its answers. No further query is read until it does. */
            private boolean suspended;

            @Override
            public void onMessage(RaftRpcRequestProto query) {
                TermRound.Answer answer = term(query);
                call.sendMessage(TermIndexProto.newBuilder()
                        .setTerm(answer.term())
                        .setIndex(answer.sinceEarlierTermsNanos())
                        .build());
                suspended = true;
                onReady();
            }

            @Override
            public void onReady() {
                if (suspended && call.isReady()) {
                    suspended = false;
                    call.request(1);
                }
            }

            @Override
            public void onHalfClose() {
                call.close(Status.OK, new Metadata());
            }
        };
    }

    /** A query that was meant for another node gets no term, so that no node counts twice. */
    private TermRound.Answer term(RaftRpcRequestProto query) {
        return query.getReplyId().toStringUtf8().equals(self)
                ? terms.apply(ProtoUtils.toRaftGroupId(query.getRaftGroupId()))
                : TermRound.Answer.NONE;
    }
}

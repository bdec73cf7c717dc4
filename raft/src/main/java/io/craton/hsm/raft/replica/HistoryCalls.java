package io.craton.hsm.raft.replica;

import io.craton.hsm.core.codec.Check;
import io.craton.hsm.core.codec.proto.HistoryReportProto;
import io.craton.hsm.raft.RaftPeer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;

/**
 * The gRPC call on the Raft port with which two nodes exchange reports for {@link RollbackGuard}. A call that finds the
 * connection busy opens another one, so a connection that hangs delays no later call. Thread-safe.
 */
final class HistoryCalls implements AutoCloseable {
    static final String SERVICE = "craton.raft.History";

    /** Includes the TLS handshake of a node that is starting. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final int MAX_BYTES = 64 << 10;

    private static final MethodDescriptor.Marshaller<HistoryReportProto> REPORT = new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(HistoryReportProto report) {
            return new ByteArrayInputStream(report.toByteArray());
        }

        @Override
        public HistoryReportProto parse(InputStream in) {
            try {
                return Check.parse(HistoryReportProto.parser(), in.readNBytes(MAX_BYTES + 1), MAX_BYTES, "a report");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    };

    static final MethodDescriptor<HistoryReportProto, HistoryReportProto> EXCHANGE = MethodDescriptor.newBuilder(
                    REPORT, REPORT)
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, "Exchange"))
            .build();

    private final PeerChannels channels;

    /** Guarded by this, like the next field. */
    private final Map<RaftPeer, ManagedChannel> idle = new HashMap<>();

    private boolean closed;

    HistoryCalls(PeerChannels channels) {
        this.channels = channels;
    }

    static ServerServiceDefinition service(UnaryOperator<HistoryReportProto> answer) {
        return ServerServiceDefinition.builder(SERVICE)
                .addMethod(EXCHANGE, ServerCalls.asyncUnaryCall((report, reply) -> {
                    reply.onNext(answer.apply(report));
                    reply.onCompleted();
                }))
                .build();
    }

    /** Blocks. Empty if the node did not answer. */
    Optional<HistoryReportProto> exchange(RaftPeer node, HistoryReportProto report) {
        ManagedChannel channel = take(node).orElseGet(() -> channels.connect(node));
        try {
            HistoryReportProto answer = ClientCalls.blockingUnaryCall(
                    channel,
                    EXCHANGE,
                    CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS),
                    report);
            keep(node, channel);
            return Optional.of(answer).filter(it -> it.getSender().equals(node.name()));
        } catch (StatusRuntimeException e) {
            channel.shutdownNow();
            return Optional.empty();
        }
    }

    private synchronized Optional<ManagedChannel> take(RaftPeer node) {
        return Optional.ofNullable(idle.remove(node));
    }

    private synchronized void keep(RaftPeer node, ManagedChannel channel) {
        if (closed || idle.putIfAbsent(node, channel) != null) {
            channel.shutdownNow();
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        idle.values().forEach(ManagedChannel::shutdownNow);
        idle.clear();
    }
}

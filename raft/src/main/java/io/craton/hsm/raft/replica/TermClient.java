package io.craton.hsm.raft.replica;

import io.craton.hsm.core.lease.TermRound;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.RaftSettings;
import io.craton.hsm.raft.transport.TermStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks other nodes for their terms, over one {@link TermStream} per node that is opened on first use. The streams have
 * their own connections, so that a query never waits behind log entries or a snapshot. Thread-safe.
 */
final class TermClient implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TermClient.class);

    private final ByteString self;
    private final PeerChannels channels;

    /** Guarded by this, like the next field. */
    private final Map<RaftPeer, TermStream> streams = new HashMap<>();

    private boolean closed;

    TermClient(RaftSettings settings, PeerChannels channels) {
        this.self = ByteString.copyFromUtf8(settings.self());
        this.channels = channels;
    }

    /**
     * Calls {@code answer} exactly once. It gets {@link TermRound.Answer#NONE} at once while the node is not connected, for
     * example because it runs a version that does not know the call.
     */
    void ask(RaftGroupId group, RaftPeer node, Consumer<TermRound.Answer> answer) {
        RaftRpcRequestProto query = RaftRpcRequestProto.newBuilder()
                .setRequestorId(self)
                .setReplyId(ByteString.copyFromUtf8(node.name()))
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(group))
                .build();
        long now = System.nanoTime();
        TermStream stream = stream(node, query, now);
        if (stream == null || !stream.ask(query, answer, now)) {
            answer.accept(TermRound.Answer.NONE);
        }
    }

    private synchronized @Nullable TermStream stream(RaftPeer node, RaftRpcRequestProto probe, long nowNanos) {
        TermStream stream = streams.get(node);
        if (!closed && (stream == null || stream.isDueForReplacement(nowNanos))) {
            try {
                stream = TermStream.open(channels.connect(node), probe, nowNanos);
                streams.put(node, stream);
            } catch (RuntimeException e) {
                LOG.debug("cannot ask {} for its term: {}", node.name(), e.toString());
            }
        }
        return stream;
    }

    /** Ends the waits for late answers. Called periodically, which saves a timer for each query. */
    void expire() {
        all().forEach(stream -> stream.expire(System.nanoTime()));
    }

    private synchronized List<TermStream> all() {
        return List.copyOf(streams.values());
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        all().forEach(TermStream::close);
    }
}

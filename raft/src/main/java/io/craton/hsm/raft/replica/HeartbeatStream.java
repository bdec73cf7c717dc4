package io.craton.hsm.raft.replica;

import io.craton.hsm.raft.election.SharedHeartbeat;
import java.time.Duration;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection that carries shared heartbeats to another node. Nothing is sent back on it. It is not used again after
 * a failure. Used by one thread.
 */
final class HeartbeatStream extends ClientCall.Listener<SharedHeartbeat> implements AutoCloseable {
    /** A connection that has been unusable for this long is replaced. */
    static final Duration RETRY = Duration.ofSeconds(5);

    /** The same for a connection that has failed. */
    private static final Duration RETRY_AFTER_FAILURE = Duration.ofMillis(500);

    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatStream.class);

    private final ManagedChannel channel;
    private final ClientCall<SharedHeartbeat, SharedHeartbeat> call;
    private volatile boolean ended;
    private long usableNanos;

    private HeartbeatStream(ManagedChannel channel, long nowNanos) {
        this.channel = channel;
        this.call = channel.newCall(SharedHeartbeats.METHOD, CallOptions.DEFAULT);
        this.usableNanos = nowNanos;
    }

    /** Takes ownership of {@code channel}. */
    static HeartbeatStream open(ManagedChannel channel, long nowNanos) {
        HeartbeatStream stream = new HeartbeatStream(channel, nowNanos);
        stream.call.start(stream, new Metadata());
        return stream;
    }

    /** Whether a heartbeat would be sent at once. */
    boolean isUsable() {
        return !ended && call.isReady();
    }

    boolean isDueForReplacement(long nowNanos) {
        return nowNanos - usableNanos >= (ended ? RETRY_AFTER_FAILURE : RETRY).toNanos() && !isUsable();
    }

    /** Call only if {@link #isUsable}. */
    void send(SharedHeartbeat heartbeat, long nowNanos) {
        usableNanos = nowNanos;
        call.sendMessage(heartbeat);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        ended = true;
        LOG.debug("the shared heartbeats to {} ended: {}", channel.authority(), status);
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}

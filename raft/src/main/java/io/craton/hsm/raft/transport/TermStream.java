package io.craton.hsm.raft.transport;

import io.craton.hsm.core.lease.TermRound;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection to the {@link TermService} of another node. Nobody waits for it before it has answered once, or while
 * it is late. It is not used again after a failure. Thread-safe; no callback runs under its lock.
 */
public final class TermStream extends ClientCall.Listener<TermIndexProto> {
    /** A voter that has not answered for this long counts as silent. Only the cost of a check depends on this. */
    static final Duration LATE = Duration.ofMillis(500);

    /** A connection that has not answered for this long is closed. */
    static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** No connection is replaced when it is younger than this. */
    static final Duration RETRY = Duration.ofMillis(500);

    private static final Logger LOG = LoggerFactory.getLogger(TermStream.class);

    private record Query(long sentNanos, Consumer<TermRound.Answer> answer, AtomicBoolean answered) {
        void complete(TermRound.Answer term) {
            if (answered.compareAndSet(false, true)) {
                answer.accept(term);
            }
        }
    }

    private final ManagedChannel channel;
    private final ClientCall<RaftRpcRequestProto, TermIndexProto> call;
    private final long openedNanos;

    /** Oldest first, and all sent within {@link #LATE} of the oldest. Guarded by this, like the fields below. */
    private final Queue<Query> unanswered = new ArrayDeque<>();

    private boolean established;
    private boolean closed;

    private TermStream(ManagedChannel channel, long nowNanos) {
        this.channel = channel;
        this.call = channel.newCall(TermService.CURRENT, CallOptions.DEFAULT);
        this.openedNanos = nowNanos;
    }

    /** Takes ownership of {@code channel} and sends {@code probe}, whose answer shows that the stream works. */
    public static TermStream open(ManagedChannel channel, RaftRpcRequestProto probe, long nowNanos) {
        TermStream stream = new TermStream(channel, nowNanos);
        synchronized (stream) {
            stream.call.start(stream, new Metadata());
            // An answer without a query closes the stream, so this is bounded.
            stream.call.request(Integer.MAX_VALUE);
            stream.send(probe, _ -> {}, nowNanos);
        }
        return stream;
    }

    /** Sends a query. Returns false, and never calls {@code answer}, if no prompt answer can be expected. */
    public synchronized boolean ask(RaftRpcRequestProto query, Consumer<TermRound.Answer> answer, long nowNanos) {
        if (closed || !established || hasWaited(LATE, nowNanos)) {
            return false;
        }
        send(query, answer, nowNanos);
        return true;
    }

    private void send(RaftRpcRequestProto query, Consumer<TermRound.Answer> answer, long nowNanos) {
        unanswered.add(new Query(nowNanos, answer, new AtomicBoolean()));
        call.sendMessage(query);
    }

    private synchronized boolean hasWaited(Duration limit, long nowNanos) {
        Query oldest = unanswered.peek();
        return oldest != null && nowNanos - oldest.sentNanos() >= limit.toNanos();
    }

    public synchronized boolean isDueForReplacement(long nowNanos) {
        return closed && nowNanos - openedNanos >= RETRY.toNanos();
    }

    /** Stops waiting for late answers. Their queries stay in the queue, because answers are matched by position. */
    public void expire(long nowNanos) {
        if (hasWaited(TIMEOUT, nowNanos)) {
            close();
        } else if (hasWaited(LATE, nowNanos)) {
            abandonQueries();
        }
    }

    private void abandonQueries() {
        List<Query> abandoned;
        synchronized (this) {
            abandoned = List.copyOf(unanswered);
        }
        abandoned.forEach(query -> query.complete(TermRound.Answer.NONE));
    }

    @Override
    public void onMessage(TermIndexProto answer) {
        Query query;
        synchronized (this) {
            query = unanswered.poll();
            established = true;
        }
        if (query == null) {
            close();
        } else {
            query.complete(new TermRound.Answer(answer.getTerm(), answer.getIndex()));
        }
    }

    /** gRPC may call this from {@link #send}, under the lock. */
    @Override
    public void onClose(Status status, Metadata trailers) {
        LOG.debug("the term queries to {} ended: {}", channel.authority(), status);
        Thread.ofVirtual().name("raft-terms-close").start(this::close);
    }

    public void close() {
        synchronized (this) {
            closed = true;
        }
        channel.shutdownNow();
        abandonQueries();
        synchronized (this) {
            unanswered.clear();
        }
    }
}

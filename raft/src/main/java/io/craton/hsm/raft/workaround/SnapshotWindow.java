package io.craton.hsm.raft.workaround;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.Channel;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ClientInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Ends the transfer of a snapshot as soon as its stream has failed. With a full window, Ratis waits for an answer even
 * then ({@code StreamObserverWithTimeout}), and sends the follower nothing for minutes. This window is one chunk smaller,
 * so that the sender always waits here. Sending a chunk throws {@link IllegalStateException} after a failure or a
 * timeout, and Ratis then begins again. Thread-safe.
 *
 * @param timeout the longest wait for a connection, or for the answer that makes room for a chunk
 */
public record SnapshotWindow(Duration timeout) implements ClientInterceptor {
    static final int CHUNKS = OutgoingSnapshots.WINDOW - 1;

    private static final String METHOD =
            RaftServerProtocolServiceGrpc.getInstallSnapshotMethod().getFullMethodName();

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        // Without the wait for a connection, Ratis would open the snapshot again and again while the follower is down.
        return method.getFullMethodName().equals(METHOD)
                ? new Transfer<>(next.newCall(method, options.withWaitForReady()), timeout)
                : next.newCall(method, options);
    }

    private static final class Transfer<Q, R> extends SimpleForwardingClientCall<Q, R> {
        private final Duration timeout;
        private final Semaphore room = new Semaphore(0);
        private volatile boolean hasEnded;

        Transfer(ClientCall<Q, R> call, Duration timeout) {
            super(call);
            this.timeout = timeout;
        }

        @Override
        public void start(Listener<R> answers, Metadata headers) {
            Listener<R> counting = new SimpleForwardingClientCallListener<>(answers) {
                private boolean isOpen;

                @Override
                public void onReady() {
                    if (!isOpen) {
                        isOpen = true;
                        room.release(CHUNKS);
                    }
                    super.onReady();
                }

                @Override
                public void onMessage(R answer) {
                    super.onMessage(answer);
                    room.release();
                }

                @Override
                public void onClose(Status status, Metadata trailers) {
                    try {
                        super.onClose(status, trailers);
                    } finally {
                        hasEnded = true;
                        room.release();
                    }
                }
            };
            super.start(counting, headers);
        }

        @Override
        public void sendMessage(Q chunk) {
            try {
                if (!room.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                    throw new IllegalStateException("the follower does not answer the chunks of the snapshot");
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while a snapshot was sent", e);
            }
            if (hasEnded) {
                throw new IllegalStateException("the stream of the snapshot has ended");
            }
            super.sendMessage(chunk);
        }
    }
}

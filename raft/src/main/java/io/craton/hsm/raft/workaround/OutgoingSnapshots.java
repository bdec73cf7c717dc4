package io.craton.hsm.raft.workaround;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.Timestamp;

/**
 * The chunks of the snapshots that a leader sends to one follower. Avoids two defects of Ratis ({@code
 * StreamObserverWithTimeout}, 3.3.0):
 *
 * <ul>
 *   <li>It keeps each chunk until its timeout, even after the answer, so a large snapshot would exhaust the heap. Here,
 *       all chunks share a few buffers.
 *   <li>With a full window, it waits for that timeout even if the stream has failed, so a follower that was down would
 *       get nothing for minutes after its return. Here, a transfer ends earlier if the follower answers no request at
 *       all.
 * </ul>
 *
 * <p>Not thread-safe. One transfer must end before the next begins.
 */
public final class OutgoingSnapshots {
    /** The number of chunks that Ratis may send without an answer. */
    public static final int WINDOW = 8;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    /** One more than the window, because Ratis reads a chunk before it waits. They live as long as their chunks. */
    private final List<WeakReference<byte[]>> buffers =
            new ArrayList<>(Collections.nCopies(WINDOW + 1, new WeakReference<>(null)));

    private final Supplier<Timestamp> lastAnswer;
    private final Duration firstAnswerTimeout;

    /** @param lastAnswer when the follower last answered any request */
    public OutgoingSnapshots(Supplier<Timestamp> lastAnswer, Duration firstAnswerTimeout) {
        this.lastAnswer = lastAnswer;
        this.firstAnswerTimeout = firstAnswerTimeout;
    }

    /**
     * Begins a transfer. The data of a request is overwritten once more than {@link #WINDOW} others have followed it,
     * and by the next transfer. The iterator throws {@link IllegalStateException} if the follower does not answer, and
     * Ratis then begins again.
     */
    public Iterator<InstallSnapshotRequestProto> transfer(Iterator<InstallSnapshotRequestProto> requests) {
        Timestamp begun = Timestamp.currentTime();
        return new Iterator<>() {
            private int index;

            @Override
            public boolean hasNext() {
                return requests.hasNext();
            }

            @Override
            public InstallSnapshotRequestProto next() {
                if (index == WINDOW) {
                    awaitAnswerAfter(begun);
                }
                var request = requests.next().toBuilder();
                // Ratis puts exactly one chunk into a request.
                var chunk = request.getSnapshotChunkBuilder().getFileChunksBuilder(0);
                chunk.setData(copy(chunk.getData(), index++ % buffers.size()));
                return request.build();
            }
        };
    }

    private ByteString copy(ByteString data, int position) {
        byte[] buffer = buffers.get(position).get();
        if (buffer == null || buffer.length < data.size()) {
            // A power of two, so that the buffers which it has replaced take less than it does.
            buffer = new byte[Integer.highestOneBit(Math.max(1, 2 * data.size() - 1))];
            buffers.set(position, new WeakReference<>(buffer));
        }
        data.copyTo(buffer, 0);
        return UnsafeByteOperations.unsafeWrap(buffer, 0, data.size());
    }

    private void awaitAnswerAfter(Timestamp begun) {
        try {
            while (lastAnswer.get().compareTo(begun) < 0) {
                if (begun.elapsedTimeMs() >= firstAnswerTimeout.toMillis()) {
                    throw new IllegalStateException("the follower has answered no chunk of the snapshot");
                }
                Thread.sleep(POLL_INTERVAL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a snapshot was sent", e);
        }
    }
}

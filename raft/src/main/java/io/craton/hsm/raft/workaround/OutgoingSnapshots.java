package io.craton.hsm.raft.workaround;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * The chunks of the snapshots that a leader sends to one follower. Ratis keeps each chunk until its timeout, even after
 * the answer ({@code StreamObserverWithTimeout}), so a large snapshot would exhaust the heap. Here, all chunks share a few
 * buffers.
 *
 * <p>Not thread-safe. One transfer must end before the next begins.
 */
public final class OutgoingSnapshots {
    /** The number of chunks that Ratis may send without an answer. */
    public static final int WINDOW = 8;

    /** One more than the window, because Ratis reads a chunk before it waits. They live as long as their chunks. */
    private final List<WeakReference<byte[]>> buffers =
            new ArrayList<>(Collections.nCopies(WINDOW + 1, new WeakReference<>(null)));

    /**
     * Begins a transfer. The data of a request is overwritten once more than {@link #WINDOW} others have followed it,
     * and by the next transfer.
     */
    public Iterator<InstallSnapshotRequestProto> transfer(Iterator<InstallSnapshotRequestProto> requests) {
        return new Iterator<>() {
            private int index;

            @Override
            public boolean hasNext() {
                return requests.hasNext();
            }

            @Override
            public InstallSnapshotRequestProto next() {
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
}

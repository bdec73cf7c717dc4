package io.craton.hsm.ops.listener;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import org.eclipse.jetty.http2.BufferingFlowControlStrategy;
import org.eclipse.jetty.http2.ErrorCode;
import org.eclipse.jetty.http2.FlowControlStrategy;
import org.eclipse.jetty.http2.api.Session;
import org.eclipse.jetty.http2.api.Stream;
import org.eclipse.jetty.http2.frames.ResetFrame;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * Limits the HTTP/2 DATA frames that one port has received and no handler has read yet, whether or not their clients
 * have shown a credential. The windows of HTTP/2 do not bound this memory: a frame of one byte can keep a whole input
 * buffer, and every connection has its own window. At the limit, the stream that has gone unread for the longest time is
 * reset. Thread-safe.
 */
final class UnreadFrames implements FlowControlStrategy.Factory {
    /** With input buffers of 16 KiB, these keep at most 64 MiB. */
    static final int MAX_FRAMES = 4_096;

    /** A short request has no more, and must not be reset only because many others are waiting for a processor. */
    static final int UNCOUNTED_FRAMES_EACH = 2;

    /** As in Jetty's own factory: a window is renewed when half of it has been read. */
    private static final float RENEWAL_RATIO = 0.5F;

    /** The counted frames of each stream that has any. The stream that was last read longest ago comes first. */
    private final SequencedMap<Stream, Integer> counted = new LinkedHashMap<>();

    private int total;

    @Override
    public FlowControlStrategy newFlowControlStrategy() {
        return new OfConnection();
    }

    /**
     * Returns the stream that must be reset to make room, if any.
     *
     * @param unread all unread frames of each open stream of one connection; guarded by this
     */
    private synchronized @Nullable Stream received(Map<Stream, Integer> unread, Stream stream) {
        if (!(unread.computeIfPresent(stream, (_, frames) -> frames + 1) instanceof Integer frames)
                || frames <= UNCOUNTED_FRAMES_EACH) {
            return null;
        }
        counted.merge(stream, 1, Integer::sum);
        if (++total <= MAX_FRAMES) {
            return null;
        }
        Map.Entry<Stream, Integer> stalled = counted.pollFirstEntry();
        total -= stalled.getValue();
        return stalled.getKey();
    }

    private synchronized void read(Map<Stream, Integer> unread, Stream stream) {
        unread.computeIfPresent(stream, (_, frames) -> Math.max(0, frames - 1));
        if (counted.remove(stream) instanceof Integer frames) {
            total--;
            if (frames > 1) {
                counted.putLast(stream, frames - 1);
            }
        }
    }

    private synchronized void opened(Map<Stream, Integer> unread, Stream stream) {
        unread.put(stream, 0);
    }

    private synchronized void closed(Map<Stream, Integer> unread, Stream stream) {
        unread.remove(stream);
        if (counted.remove(stream) instanceof Integer frames) {
            total -= frames;
        }
    }

    /** Jetty's flow control is the only place that hears both of a frame's arrival and of its reading. */
    private final class OfConnection extends BufferingFlowControlStrategy {
        private final Map<Stream, Integer> unread = new HashMap<>();

        OfConnection() {
            super(RENEWAL_RATIO);
        }

        @Override
        public void onStreamCreated(Stream stream) {
            super.onStreamCreated(stream);
            opened(unread, stream);
        }

        @Override
        public void onDataReceived(Session session, @Nullable Stream stream, int length) {
            super.onDataReceived(session, stream, length);
            if (stream != null && received(unread, stream) instanceof Stream stalled) {
                stalled.reset(new ResetFrame(stalled.getId(), ErrorCode.ENHANCE_YOUR_CALM_ERROR.code), Callback.NOOP);
            }
        }

        @Override
        public void onDataConsumed(Session session, @Nullable Stream stream, int length) {
            if (stream != null) {
                read(unread, stream);
            }
            super.onDataConsumed(session, stream, length);
        }

        @Override
        public void onStreamDestroyed(Stream stream) {
            closed(unread, stream);
            super.onStreamDestroyed(stream);
        }
    }
}

package io.craton.hsm.ops.listener;

import io.craton.hsm.core.tls.AddressBlock;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import org.eclipse.jetty.http2.BufferingFlowControlStrategy;
import org.eclipse.jetty.http2.ErrorCode;
import org.eclipse.jetty.http2.FlowControlStrategy;
import org.eclipse.jetty.http2.api.Session;
import org.eclipse.jetty.http2.api.Stream;
import org.eclipse.jetty.http2.frames.ResetFrame;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * Limits the HTTP/2 DATA frames that one port has received from clients with a credential, and that no handler has read
 * yet. The windows of HTTP/2 do not bound this memory: a frame of one byte can keep a whole input buffer, and every
 * connection has its own window. At the limit, the address with the most frames loses the stream that has gone unread for
 * the longest time. Thread-safe.
 */
final class UnreadFrames implements FlowControlStrategy.Factory {
    /** With input buffers of 16 KiB, these keep at most 64 MiB. */
    static final int MAX_FRAMES = 4_096;

    /** A short request has no more, and must not be reset only because many others are waiting for a processor. */
    static final int UNCOUNTED_FRAMES_EACH = 2;

    /** As in Jetty's own factory: a window is renewed when half of it has been read. */
    private static final float RENEWAL_RATIO = 0.5F;

    private final Object lock = new Object();

    /** The streams that have counted frames. The one that was last read longest ago comes first. */
    private final SequencedSet<Body> backlog = new LinkedHashSet<>();

    private final Map<String, Integer> countsBySource = new HashMap<>();
    private int total;

    @Override
    public FlowControlStrategy newFlowControlStrategy() {
        return new OfConnection();
    }

    /** Resets streams until the limit is kept. Call without the lock, because Jetty then runs callbacks. */
    private void makeRoom() {
        List<Stream> surplus = new ArrayList<>(0);
        synchronized (lock) {
            while (total > MAX_FRAMES) {
                String source = Collections.max(countsBySource.entrySet(), Map.Entry.comparingByValue())
                        .getKey();
                Body stalled = backlog.stream()
                        .filter(it -> it.source().equals(source))
                        .findFirst()
                        .orElseThrow();
                stalled.end();
                surplus.add(stalled.stream);
            }
        }
        for (Stream stream : surplus) {
            stream.reset(new ResetFrame(stream.getId(), ErrorCode.ENHANCE_YOUR_CALM_ERROR.code), Callback.NOOP);
        }
    }

    /** The frames of one stream. Guarded by the lock. */
    private final class Body {
        private final OfConnection connection;
        private final Stream stream;
        private int unread;
        private int counted;

        Body(OfConnection connection, Stream stream) {
            this.connection = connection;
            this.stream = stream;
        }

        String source() {
            return Objects.requireNonNull(connection.source);
        }

        void setUnread(int frames) {
            boolean isRead = frames < unread;
            unread = Math.max(0, frames);
            int more = (connection.source == null ? 0 : Math.max(0, unread - UNCOUNTED_FRAMES_EACH)) - counted;
            if (more == 0) {
                return;
            }
            counted += more;
            total += more;
            countsBySource.merge(source(), more, (before, change) -> before + change == 0 ? null : before + change);
            if (isRead) {
                backlog.remove(this);
            }
            if (counted > 0) {
                backlog.add(this);
            }
        }

        void end() {
            setUnread(0);
            connection.bodies.remove(stream);
        }
    }

    /** Jetty's flow control is the only place that hears both of a frame's arrival and of its reading. */
    final class OfConnection extends BufferingFlowControlStrategy {
        /** Guarded by the lock, like the next field. */
        private final Map<Stream, Body> bodies = new HashMap<>();

        /** Null while the connection is anonymous. It then has a budget of its own, and must not displace others. */
        private @Nullable String source;

        private OfConnection() {
            super(RENEWAL_RATIO);
        }

        /** Counts this connection's frames from now on, including those that are waiting. */
        void identified(InetSocketAddress client) {
            synchronized (lock) {
                source = AddressBlock.ofClient(client.getAddress());
                bodies.values().forEach(body -> body.setUnread(body.unread));
            }
            makeRoom();
        }

        @Override
        public void onStreamCreated(Stream stream) {
            super.onStreamCreated(stream);
            synchronized (lock) {
                bodies.put(stream, new Body(this, stream));
            }
        }

        @Override
        public void onDataReceived(Session session, @Nullable Stream stream, int length) {
            super.onDataReceived(session, stream, length);
            change(stream, 1);
            makeRoom();
        }

        @Override
        public void onDataConsumed(Session session, @Nullable Stream stream, int length) {
            change(stream, -1);
            super.onDataConsumed(session, stream, length);
        }

        private void change(@Nullable Stream stream, int frames) {
            synchronized (lock) {
                if (bodies.get(stream) instanceof Body body) {
                    body.setUnread(body.unread + frames);
                }
            }
        }

        @Override
        public void onStreamDestroyed(Stream stream) {
            synchronized (lock) {
                if (bodies.get(stream) instanceof Body body) {
                    body.end();
                }
            }
            super.onStreamDestroyed(stream);
        }
    }
}

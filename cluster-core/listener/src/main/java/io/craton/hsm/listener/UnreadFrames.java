package io.craton.hsm.listener;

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
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.http2.BufferingFlowControlStrategy;
import org.eclipse.jetty.http2.ErrorCode;
import org.eclipse.jetty.http2.FlowControlStrategy;
import org.eclipse.jetty.http2.HTTP2Session;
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

    private final OpenStreams openStreams = new OpenStreams();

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
                stalled.isEnded = true;
                stalled.recount();
                surplus.add(stalled.stream);
            }
        }
        for (Stream stream : surplus) {
            HttpsConnector.countLimitExceeded();
            stream.reset(new ResetFrame(stream.getId(), ErrorCode.ENHANCE_YOUR_CALM_ERROR.code), Callback.NOOP);
        }
    }

    /** The frames of one stream. A short request never takes the lock of the port. */
    private final class Body {
        private final OfConnection connection;
        private final Stream stream;
        private final AtomicInteger unread = new AtomicInteger();
        private volatile boolean isEnded;

        /** Guarded by the lock. */
        private int counted;

        Body(OfConnection connection, Stream stream) {
            this.connection = connection;
            this.stream = stream;
        }

        String source() {
            return Objects.requireNonNull(connection.source);
        }

        /** Returns whether the change concerns frames that count. */
        boolean add(int frames) {
            int before = unread.getAndUpdate(now -> Math.max(0, now + frames));
            boolean counts = Math.max(before, before + frames) > UNCOUNTED_FRAMES_EACH;
            if (counts) {
                recount();
            }
            return counts;
        }

        void recount() {
            synchronized (lock) {
                boolean counts = connection.source != null && !isEnded;
                int more = (counts ? Math.max(0, unread.get() - UNCOUNTED_FRAMES_EACH) : 0) - counted;
                if (more == 0) {
                    return;
                }
                counted += more;
                total += more;
                countsBySource.merge(source(), more, (before, change) -> before + change == 0 ? null : before + change);
                if (more < 0) {
                    backlog.remove(this);
                }
                if (counted > 0) {
                    backlog.add(this);
                }
            }
        }
    }

    /** Jetty's flow control is the only place that hears both of a frame's arrival and of its reading. */
    final class OfConnection extends BufferingFlowControlStrategy {
        private final Map<Stream, Body> bodies = new ConcurrentHashMap<>();

        /** Written under the lock. Null while the connection is anonymous: it then has a budget of its own. */
        private volatile @Nullable String source;

        /** How many of its streams {@link OpenStreams} counts. Guarded by this object. */
        private int countedAsOpen;

        private OfConnection() {
            super(RENEWAL_RATIO);
        }

        /** Counts this connection's streams and frames from now on, including those that it already has. */
        void identified(InetSocketAddress client) {
            synchronized (lock) {
                source = AddressBlock.ofClient(client.getAddress());
                bodies.values().forEach(Body::recount);
            }
            bodies.keySet().stream().findAny().ifPresent(this::countOpenStreams);
            makeRoom();
        }

        /** @param any a present or former stream of this connection */
        private synchronized void countOpenStreams(Stream any) {
            int more = bodies.size() - countedAsOpen;
            if (source instanceof String client && more != 0) {
                countedAsOpen += more;
                ((HTTP2Session) any.getSession()).setMaxRemoteStreams(openStreams.add(client, more));
            }
        }

        @Override
        public void onStreamCreated(Stream stream) {
            super.onStreamCreated(stream);
            bodies.put(stream, new Body(this, stream));
            countOpenStreams(stream);
        }

        @Override
        public void onDataReceived(Session session, @Nullable Stream stream, int length) {
            super.onDataReceived(session, stream, length);
            if (change(stream, 1)) {
                makeRoom();
            }
        }

        @Override
        public void onDataConsumed(Session session, @Nullable Stream stream, int length) {
            var _ = change(stream, -1);
            super.onDataConsumed(session, stream, length);
        }

        private boolean change(@Nullable Stream stream, int frames) {
            return stream != null && bodies.get(stream) instanceof Body body && body.add(frames);
        }

        @Override
        public void onStreamDestroyed(Stream stream) {
            if (bodies.remove(stream) instanceof Body body) {
                body.isEnded = true;
                countOpenStreams(stream);
                if (body.unread.get() > UNCOUNTED_FRAMES_EACH) {
                    body.recount();
                }
            }
            super.onStreamDestroyed(stream);
        }
    }
}

package io.craton.hsm.listener;

import java.net.InetSocketAddress;
import java.util.List;
import org.eclipse.jetty.http2.FlowControlStrategy;
import org.eclipse.jetty.http2.HTTP2Session;
import org.eclipse.jetty.http2.api.Session;
import org.eclipse.jetty.http2.frames.Frame;
import org.eclipse.jetty.http2.frames.HeadersFrame;
import org.eclipse.jetty.http2.frames.SettingsFrame;
import org.eclipse.jetty.http2.frames.WindowUpdateFrame;
import org.eclipse.jetty.util.Callback;

/**
 * Charges the frames of an anonymous HTTP/2 connection. When the client has shown a credential, it widens the window, and leaves the frames to {@link UnreadFrames}.
 * Jetty passes it one frame at a time.
 */
final class Http2Watch implements HTTP2Session.FrameListener {
    /** For all streams together. HTTP/2 has no smaller one (RFC 9113, section 6.9.2). */
    static final int ANONYMOUS_WINDOW_BYTES = FlowControlStrategy.DEFAULT_WINDOW_SIZE;

    static final int WINDOW_BYTES = 1 << 20;

    /** The objects that hold a frame in a queue, however short it is. */
    private static final int FRAME_BYTES = 256;

    /** The objects of a stream that waits to be served. */
    private static final int STREAM_BYTES = 4 << 10;

    private final ClientEndPoint client;
    private final HTTP2Session session;
    private boolean hasSettings;

    Http2Watch(ClientEndPoint client, HTTP2Session session) {
        this.client = client;
        this.session = session;
    }

    @Override
    public void onIncomingFrame(Session ignored, Frame frame) {
        // Not earlier, because the server's own settings must be its first frame.
        if (!hasSettings && frame instanceof SettingsFrame) {
            hasSettings = true;
            client.onIdentified(this::identified);
        }
        if (!client.isAnonymous()) {
            return;
        }
        long bytes = FRAME_BYTES;
        if (frame instanceof HeadersFrame headers && headers.getMetaData() != null) {
            bytes += (long) ClientEndPoint.FIELD_BYTES
                    * headers.getMetaData().getHttpFields().size();
            if (headers.getMetaData().isRequest()) {
                bytes += STREAM_BYTES;
                client.requestBegan();
            }
        }
        var _ = client.charge(bytes);
    }

    private void identified() {
        // The address is missing if the connection is already closed.
        if (session.getRemoteSocketAddress() instanceof InetSocketAddress peer) {
            ((UnreadFrames.OfConnection) session.getFlowControlStrategy()).identified(peer);
        }
        int more = WINDOW_BYTES - ANONYMOUS_WINDOW_BYTES;
        session.updateRecvWindow(more);
        session.frames(null, List.of(new WindowUpdateFrame(0, more)), Callback.NOOP);
    }
}

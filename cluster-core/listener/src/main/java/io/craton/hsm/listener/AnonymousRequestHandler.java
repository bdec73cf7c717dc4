package io.craton.hsm.listener;

import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.http2.ErrorCode;
import org.eclipse.jetty.http2.HTTP2Connection;
import org.eclipse.jetty.http2.api.Stream;
import org.eclipse.jetty.http2.frames.ResetFrame;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * The first handler of every HTTPS listener. It passes on few requests of an anonymous connection at a time, and charges
 * them to the connection. The others wait, because many clients do not repeat a stream that was refused. Thread-safe.
 */
public final class AnonymousRequestHandler extends Handler.Wrapper {
    /** For the thread, and the buffer of the response. */
    private static final int REQUEST_BYTES = 64 << 10;

    public AnonymousRequestHandler(Handler next) {
        super(next);
    }

    @Override
    public boolean handle(Request request, Response response, Callback done) throws Exception {
        Callback callback = Callback.from(
                done.getInvocationType(),
                () -> {
                    declineRestOfBody(request, response);
                    done.succeeded();
                },
                done::failed);
        ClientEndPoint client =
                ClientEndPoint.of(request.getConnectionMetaData().getConnection());
        if (!client.isAnonymous()) {
            return super.handle(request, response, callback);
        }
        // Http2Watch reports a stream earlier, as soon as it can hold memory.
        if (request.getConnectionMetaData().getHttpVersion() != HttpVersion.HTTP_2) {
            client.requestBegan();
        }
        Runnable serve = () -> serve(client, request, response, callback);
        if (client.requests().enter(() -> request.getContext().execute(serve))) {
            serve.run();
        }
        return true;
    }

    /**
     * Tells an HTTP/2 client to send no more of a request whose whole response it has got (RFC 9113, section 8.1). Jetty
     * would cancel the stream instead, and clients then discard the response.
     */
    private static void declineRestOfBody(Request request, Response response) {
        // Jetty offers no other way to a request's stream: with HTTP/2, the ID of a request is that of its stream.
        if (request.getConnectionMetaData().getConnection() instanceof HTTP2Connection http
                && response.hasLastWrite()
                && http.getSession().getStream(Integer.parseInt(request.getId())) instanceof Stream stream
                && !request.consumeAvailable()) {
            stream.reset(new ResetFrame(stream.getId(), ErrorCode.NO_ERROR.code), Callback.NOOP);
        }
    }

    private void serve(ClientEndPoint client, Request request, Response response, Callback callback) {
        Request.addCompletionListener(request, failure -> {
            var _ = client.charge(-REQUEST_BYTES);
            client.requestEnded(failure == null);
            client.requests().leave();
        });
        ClientEndPoint.yieldToOthers();
        try {
            if (!client.charge(REQUEST_BYTES)) {
                callback.failed(new AbortException("the connection is closed"));
            } else if (!super.handle(request, response, callback)) {
                Response.writeError(request, response, callback, HttpStatus.NOT_FOUND_404);
            }
        } catch (Exception e) {
            // Jetty declares nothing narrower.
            callback.failed(e);
        }
    }
}

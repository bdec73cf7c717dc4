package io.craton.hsm.ops.listener;

import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.HttpVersion;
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
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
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

package io.craton.hsm.listener;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.EagerContentHandler;
import org.eclipse.jetty.server.handler.EagerContentHandler.RetainedContentLoaderFactory;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.Scheduler;

/**
 * Buffers the whole body before passing a request on, so that a slow client occupies no thread. Closes the connection
 * if the body does not arrive in time.
 */
final class RequestBufferHandler extends Handler.Wrapper {
    private static final Duration DEADLINE = Duration.ofSeconds(10);
    private static final String TASK = RequestBufferHandler.class.getName();

    private RequestBufferHandler(Handler next) {
        super(next);
    }

    /** Creates the handler chain that the application's handlers are appended to. */
    static Handler.Wrapper create() {
        // An oversized request is passed on and refused by the next handler.
        EagerContentHandler buffer = new EagerContentHandler(
                new Arrived(), new RetainedContentLoaderFactory(2L * HttpsServer.MAX_BODY_BYTES, -1, false));
        // An anonymous connection is charged for a thread instead, because each part of a body can hold a whole buffer.
        buffer.exclude(
                request -> ClientEndPoint.of(request.getConnectionMetaData().getConnection())
                        .isAnonymous());
        return new RequestBufferHandler(buffer);
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
        EndPoint connection = request.getConnectionMetaData().getConnection().getEndPoint();
        Scheduler scheduler = request.getConnectionMetaData().getConnector().getScheduler();
        request.setAttribute(TASK, scheduler.schedule(connection::close, DEADLINE.toMillis(), TimeUnit.MILLISECONDS));
        return super.handle(request, response, callback);
    }

    private static final class Arrived extends Handler.Wrapper {
        @Override
        public boolean handle(Request request, Response response, Callback callback) throws Exception {
            if (request.removeAttribute(TASK) instanceof Scheduler.Task deadline) {
                deadline.cancel();
            }
            return super.handle(request, response, callback);
        }
    }
}

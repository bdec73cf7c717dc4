package io.craton.hsm.ops.console;

import io.craton.hsm.ops.console.page.SignedInRequest;
import io.javalin.http.Context;
import jakarta.servlet.ServletOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pushes the cluster status to browsers as server-sent events, with one virtual thread per browser.
 * Thread-safe.
 */
final class LiveStatus implements AutoCloseable {
    /** Maximum number of concurrent streams. */
    static final int MAX_STREAMS = 32;

    private static final Logger LOG = LoggerFactory.getLogger(LiveStatus.class);

    /** An update takes four API requests, which count towards the rate limit of the browser's address. */
    private static final Duration UPDATE_INTERVAL = Duration.ofSeconds(2);

    private final Semaphore streams = new Semaphore(MAX_STREAMS);
    private final CountDownLatch closing = new CountDownLatch(1);

    /**
     * Sends the status to one browser every two seconds, until it disconnects, {@code authenticate} returns empty, or the
     * console closes.
     *
     * @param render renders the part of the page that is replaced
     */
    void stream(
            Context context, Supplier<Optional<SignedInRequest>> authenticate, Function<SignedInRequest, String> render)
            throws IOException {
        if (!streams.tryAcquire()) {
            context.status(503).contentType("text/plain").result("Too many dashboards are open on this node.");
            return;
        }
        try {
            context.status(200).contentType("text/event-stream");
            ServletOutputStream out = context.res().getOutputStream();
            Optional<SignedInRequest> request = authenticate.get();
            while (request.isPresent() && !ended()) {
                send(out, "status", render.apply(request.get()));
                if (closing.await(UPDATE_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                    return;
                }
                request = authenticate.get();
            }
            send(out, "over", "signed out");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            // A failed write is the only sign that the browser has disconnected.
            LOG.debug("dashboard disconnected: {}", e.toString());
        } finally {
            streams.release();
        }
    }

    private boolean ended() {
        return closing.getCount() == 0;
    }

    private static void send(ServletOutputStream out, String event, String text) throws IOException {
        StringBuilder message = new StringBuilder("event: ").append(event).append('\n');
        text.lines().forEach(line -> message.append("data: ").append(line).append('\n'));
        out.write(message.append('\n').toString().getBytes(StandardCharsets.UTF_8));
        out.flush();
    }

    /** Ends all streams. */
    @Override
    public void close() {
        closing.countDown();
    }
}

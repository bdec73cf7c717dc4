package io.craton.hsm.ops.console.page;

import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.ops.http.Reply;
import io.javalin.http.Context;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Streams files to the browser. Thread-safe. */
public final class Downloads {
    /** Each holds a part of up to 4 MiB in several encodings. */
    static final int MAX_RUNNING = 2;

    private static final Logger LOG = LoggerFactory.getLogger(Downloads.class);
    private static final Semaphore RUNNING = new Semaphore(MAX_RUNNING);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final int MAX_PAUSES = 10;

    /** Makes Jetty break off a response. */
    private static final int ABORT = -1;

    private Downloads() {}

    /** Requests a part of a file, and waits if the operator has reached the rate limit. */
    public static <R> R part(Supplier<Reply<R>> request) throws IOException {
        for (int pauses = 0; ; pauses++) {
            Reply<R> reply = request.get();
            if (!(reply instanceof Reply.Unanswered<R> refused)) {
                return reply.answer().orElseThrow();
            }
            if (refused.status() != ProblemKind.TOO_MANY_REQUESTS.httpStatus() || pauses == MAX_PAUSES) {
                throw new IOException(refused.detail());
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    /** Returns the failure if nothing has been sent yet. */
    static Optional<FormResult> send(Context context, FormResult.Download download) {
        if (!RUNNING.tryAcquire()) {
            return failure(download, "This node is busy with other downloads. Try again later.");
        }
        try {
            ConsoleResponses.headers(context);
            ConsoleResponses.attachment(context, download.fileName());
            context.contentType("application/octet-stream");
            download.content().writeTo(context.res().getOutputStream());
            return Optional.empty();
        } catch (IOException | UncheckedIOException e) {
            return cancel(context, download, String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            LOG.error("unexpected error in a download", e);
            return cancel(context, download, "See the node's log for details.");
        } finally {
            RUNNING.release();
        }
    }

    /** A response that ended normally would leave a truncated file that looks complete. */
    private static Optional<FormResult> cancel(Context context, FormResult.Download download, String reason) {
        if (!context.res().isCommitted()) {
            context.res().reset();
            return failure(download, reason);
        }
        LOG.warn("a download was broken off: {}", reason);
        try {
            context.res().sendError(ABORT);
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<FormResult> failure(FormResult.Download download, String reason) {
        return Optional.of(new FormResult.Rejected("The download failed", reason, download.back()));
    }
}

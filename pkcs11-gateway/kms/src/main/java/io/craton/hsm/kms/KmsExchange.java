package io.craton.hsm.kms;

import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.memory.MemoryBudget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * Reads one request and writes its response, within limits of time and memory. The methods block. An {@link
 * IOException} means that the client is gone or too slow. Not thread-safe.
 */
final class KmsExchange implements AutoCloseable {
    /** The request that this thread answers. */
    static final ScopedValue<KmsExchange> CURRENT = ScopedValue.newInstance();

    /** For the arrival of the body, and again for the departure of the response. */
    private static final Duration TRANSFER = Duration.ofSeconds(10);

    /** Long enough for an election, or for an RSA key of 4096 bits. */
    private static final Duration ANSWER = Duration.ofSeconds(30);

    /** A body is also held parsed and decoded, and its response is about as long. */
    private static final int HEAP_BYTES_PER_BYTE = 4;

    /** For the headers and the thread. */
    private static final int BASE_BYTES = 32 << 10;

    /** One short request per connection is not charged, so that a flood cannot lock other clients out. */
    private static final int UNCHARGED_BYTES = BASE_BYTES + HEAP_BYTES_PER_BYTE * (8 << 10);

    /** A response up to this length is sent even if there is no memory for it, because it may report a change. */
    private static final int SHORT_RESPONSE_BYTES = 64 << 10;

    private static final byte[] NOTHING = {};

    private final Request request;
    private final Response response;
    private final KmsConnection connection;
    private final MemoryBudget.Charge charge;
    private final int unchargedBytes;
    private final long startNanos = System.nanoTime();
    private final HttpFields.Mutable trailers = HttpFields.build(0);
    private byte[] body = NOTHING;
    private int receivedBytes;
    private boolean isComplete;

    KmsExchange(Request request, Response response, KmsConnection connection, MemoryBudget memory) {
        this.request = request;
        this.response = response;
        this.connection = connection;
        this.charge = memory.open(connection.account(), null);
        this.unchargedBytes = connection.began() ? UNCHARGED_BYTES : 0;
    }

    KmsConnection connection() {
        return connection;
    }

    /** The request without its body. */
    KmsRequest head() {
        Map<String, List<String>> headers = new HashMap<>();
        for (HttpField field : request.getHeaders()) {
            headers.computeIfAbsent(field.getLowerCaseName(), _ -> new ArrayList<>(1))
                    .add(Objects.requireNonNullElse(field.getValue(), ""));
        }
        // HTTP/2 has the pseudo-header :authority instead.
        headers.computeIfAbsent(
                "host",
                _ -> List.of(Objects.requireNonNullElse(request.getHttpURI().getAuthority(), "")));
        return new KmsRequest(
                request.getMethod(),
                Objects.requireNonNullElse(request.getHttpURI().getPath(), ""),
                Objects.requireNonNullElse(request.getHttpURI().getQuery(), ""),
                headers,
                NOTHING,
                connection.address(),
                connection.certificates(),
                startNanos + ANSWER.toNanos());
    }

    /**
     * The whole body. It is wiped by {@link #close}.
     *
     * @throws Refusal if it is too long, or if there is no memory for it
     */
    byte[] body() throws IOException {
        requireAtMostLimit(request.getLength());
        for (byte[] part = next(); part != null; part = next()) {
            int before = receivedBytes - part.length;
            if (before == 0) {
                body = part;
                continue;
            }
            if (receivedBytes > body.length) {
                resizeBody(Math.max(receivedBytes, 2 * body.length));
            }
            System.arraycopy(part, 0, body, before, part.length);
            Arrays.fill(part, (byte) 0);
        }
        if (body.length > receivedBytes) {
            resizeBody(receivedBytes);
        }
        return body;
    }

    private void resizeBody(int length) {
        byte[] old = body;
        body = Arrays.copyOf(old, length);
        Arrays.fill(old, (byte) 0);
    }

    /**
     * The next bytes of the body, or null at its end.
     *
     * @throws Refusal as {@link #body}
     */
    byte @Nullable [] next() throws IOException {
        if (isComplete) {
            return null;
        }
        reserve(receivedBytes);
        Content.Chunk chunk = read();
        try {
            receivedBytes += chunk.remaining();
            requireAtMostLimit(receivedBytes);
            reserve(receivedBytes);
            byte[] part = new byte[chunk.remaining()];
            chunk.get(part, 0, part.length);
            return part;
        } finally {
            chunk.release();
        }
    }

    private Content.Chunk read() throws IOException {
        Content.Chunk chunk = request.read();
        while (chunk == null) {
            CompletableFuture<Boolean> available = new CompletableFuture<>();
            request.demand(() -> available.complete(true));
            await(available, startNanos + TRANSFER.toNanos());
            chunk = request.read();
        }
        if (Content.Chunk.isFailure(chunk)) {
            throw new IOException("the request was cut off", chunk.getFailure());
        }
        isComplete = chunk.isLast();
        return chunk;
    }

    /**
     * Unread bytes reset the connection or the stream, and the client might not see the response. Only one request per
     * connection waits for them, because its memory may not be charged.
     */
    private void discardRest() throws IOException {
        if ((request.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_2 && unchargedBytes == 0)
                || request.getHeaders().contains(HttpHeader.EXPECT)) {
            return;
        }
        while (!isComplete && System.nanoTime() - startNanos < TRANSFER.toNanos()) {
            read().release();
        }
    }

    private static void requireAtMostLimit(long bytes) {
        if (bytes > KmsRequest.MAX_BODY_BYTES) {
            throw new Refusal(
                    ProblemKind.TOO_LARGE,
                    "The request is longer than " + (KmsRequest.MAX_BODY_BYTES >> 20)
                            + " MiB. Encrypt long data with a data key, and sign its digest.");
        }
    }

    /** @throws Refusal if there is no memory for a body or a result of this length */
    void reserve(long length) {
        long bytes = BASE_BYTES + HEAP_BYTES_PER_BYTE * length - unchargedBytes;
        if (bytes > 0 && bytes > charge.bytes() && !charge.tryResize(bytes)) {
            throw new Refusal(
                    ProblemKind.TOO_MANY_REQUESTS,
                    "This node has no memory for the request at the moment. Send fewer requests at a time.");
        }
    }

    /**
     * Reserves the memory that a long response holds until the client has read it.
     *
     * @throws Refusal if there is none; the response is then wiped
     */
    byte[] admitted(byte[] answer) {
        long bytes = BASE_BYTES + answer.length - unchargedBytes;
        if (answer.length > SHORT_RESPONSE_BYTES
                && bytes > charge.bytes()
                && !charge.tryResize(bytes, MemoryBudget.Share.EXTENDED)) {
            Arrays.fill(answer, (byte) 0);
            throw new Refusal(
                    ProblemKind.OUTCOME_UNKNOWN,
                    "This node has no memory for the response at the moment. A change may have been made all the same."
                            + " Send fewer requests at a time.");
        }
        return answer;
    }

    /** Sets the status and headers, and announces trailers if the response has any. Too late after {@link #send}. */
    void begin(KmsResponse answer) {
        if (response.isCommitted()) {
            return;
        }
        response.setStatus(answer.status());
        HttpFields.Mutable headers = response.getHeaders();
        headers.put(HttpHeader.CACHE_CONTROL, "no-store");
        answer.headers().forEach(headers::put);
        if (!answer.trailers().isEmpty()) {
            response.setTrailersSupplier(() -> trailers);
        }
    }

    /** Sends and wipes a part of the response. */
    void send(byte[] bytes) throws IOException {
        write(false, bytes);
    }

    /** Sends and wipes the body of {@code answer}, and ends the response with its trailers. */
    void end(KmsResponse answer) throws IOException {
        // In a single write, Jetty lets the trailers overtake data that needs a second frame or waits for flow control.
        boolean isSplit = !answer.trailers().isEmpty() && answer.body().length > 0;
        if (isSplit) {
            send(answer.body());
        }
        answer.trailers().forEach(trailers::put);
        write(true, isSplit ? NOTHING : answer.body());
        discardRest();
    }

    private void write(boolean isLast, byte[] bytes) throws IOException {
        if (BASE_BYTES + bytes.length - unchargedBytes > charge.bytes()) {
            // A short response is never refused. Later requests of the client are.
            charge.resize(BASE_BYTES + bytes.length - unchargedBytes);
        }
        Callback.Completable written = new Callback.Completable();
        response.write(isLast, ByteBuffer.wrap(bytes), written);
        try {
            await(written, System.nanoTime() + TRANSFER.toNanos());
        } finally {
            // Not earlier: after a timeout, a slow client could still receive the zeros as its result.
            var _ = written.whenComplete((_, _) -> Arrays.fill(bytes, (byte) 0));
        }
    }

    private static void await(CompletableFuture<?> done, long deadlineNanos) throws IOException {
        try {
            done.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the listener is stopping", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("the client is gone or too slow", e);
        }
    }

    @Override
    public void close() {
        Arrays.fill(body, (byte) 0);
        charge.close();
        connection.ended();
    }
}

package io.craton.hsm.kms;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.memory.MemoryBudget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.jspecify.annotations.Nullable;

/** One HTTP request and its response. */
final class HttpExchange extends KmsExchange {
    private static final byte[] NOTHING = {};

    private final Request request;
    private final Response response;
    private final HttpFields.Mutable trailers = HttpFields.build(0);
    private byte[] body = NOTHING;
    private int receivedBytes;
    private boolean isComplete;

    HttpExchange(Request request, Response response, MemoryBudget memory) {
        super(KmsConnection.of(request.getConnectionMetaData()), memory);
        this.request = request;
        this.response = response;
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
        return request(
                request.getMethod(),
                Objects.requireNonNullElse(request.getHttpURI().getPath(), ""),
                Objects.requireNonNullElse(request.getHttpURI().getQuery(), ""),
                headers,
                NOTHING);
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
            awaitInput(available);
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
        if ((request.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_2 && !isOnlyRequest())
                || request.getHeaders().contains(HttpHeader.EXPECT)) {
            return;
        }
        while (!isComplete && hasTimeToRead()) {
            read().release();
        }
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
        write(bytes, (written, buffer) -> response.write(isLast, buffer, written));
    }

    @Override
    public void close() {
        Arrays.fill(body, (byte) 0);
        super.close();
    }
}

package io.craton.hsm.kms;

import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.jspecify.annotations.Nullable;

/** One HTTP request and its response. */
final class HttpExchange extends KmsExchange {
    private static final byte[] NOTHING = {};

    /** An anonymous connection may send a body of this length. The signature of AWS cannot be checked without it. */
    static final int MAX_ANONYMOUS_BODY_BYTES = 128 << 10;

    /** The credential of a shorter body is left to the adapter. This is less than the window of an anonymous connection. */
    private static final int SHORT_BODY_BYTES = 16 << 10;

    private final Request request;
    private final Response response;
    private final HttpFields.Mutable trailers = HttpFields.build(0);
    private byte[] body = NOTHING;
    private int receivedBytes;
    private boolean isComplete;

    /** Null once it has run. */
    private @Nullable Runnable identification;

    HttpExchange(Request request, Response response, Limits limits) {
        super(KmsConnection.of(request.getConnectionMetaData()), limits);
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

    /** Sets the check of the credential in the headers, which throws a {@link Refusal} if there is no valid one. */
    void identifyWith(Runnable check) {
        identification = check;
    }

    /**
     * Identifies an anonymous connection before the adapter does, if its limits would hold up this or another request.
     *
     * @throws Refusal if the body is too long for a connection that stays anonymous
     */
    private void requireCredentialIfLong() {
        long length = Math.max(request.getLength(), receivedBytes);
        Runnable check = identification;
        if (check != null && connection().client().isAnonymous() && (length > SHORT_BODY_BYTES || !isOnlyRequest())) {
            identification = null;
            try {
                check.run();
            } catch (Refusal _) {
                // The path may need no credential, or one in the body.
            }
        }
        if (length > MAX_ANONYMOUS_BODY_BYTES && connection().client().isAnonymous()) {
            throw refusal()
                    .orElseGet(() -> new Refusal(
                            ProblemKind.NOT_SIGNED_IN,
                            "A body of more than " + (MAX_ANONYMOUS_BODY_BYTES >> 10)
                                    + " KiB needs a token in the headers, or a client certificate."));
        }
    }

    /**
     * The whole body. It is wiped by {@link #close}.
     *
     * @param limit in bytes; asked only if the body may be longer than usual
     * @throws Refusal if it is too long, if it needs a credential, or if there is no memory for it
     */
    byte[] body(IntSupplier limit) throws IOException {
        boolean isUsual = request.getLength() >= 0 && request.getLength() <= KmsRequest.MAX_BODY_BYTES;
        int maxBytes = isUsual ? KmsRequest.MAX_BODY_BYTES : limit.getAsInt();
        KmsRequest.requireAtMost(maxBytes, request.getLength());
        for (byte[] part = next(maxBytes); part != null; part = next(maxBytes)) {
            int before = receivedBytes - part.length;
            if (before == 0) {
                body = part;
                continue;
            }
            if (receivedBytes > body.length) {
                resizeBody(Math.clamp(2L * body.length, receivedBytes, maxBytes));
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
    byte @Nullable [] next(int maxBytes) throws IOException {
        if (isComplete) {
            return null;
        }
        requireCredentialIfLong();
        reserve(receivedBytes);
        Content.Chunk chunk = read();
        try {
            receivedBytes += chunk.remaining();
            KmsRequest.requireAtMost(maxBytes, receivedBytes);
            requireCredentialIfLong();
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
            Content.Chunk chunk = read();
            connection().client().discarded(chunk.remaining());
            chunk.release();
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
        // Without memory for the text of a refusal, the client still learns its status.
        boolean isOnlyStatus = answer.status() >= HttpStatus.BAD_REQUEST_400 && !tryHoldResponse(answer.body().length);
        // In a single write, Jetty lets the trailers overtake data that needs a second frame or waits for flow control.
        boolean isSplit = !answer.trailers().isEmpty() && answer.body().length > 0;
        if (isSplit) {
            send(answer.body());
        }
        answer.trailers().forEach(trailers::put);
        write(true, isSplit || isOnlyStatus ? NOTHING : answer.body());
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

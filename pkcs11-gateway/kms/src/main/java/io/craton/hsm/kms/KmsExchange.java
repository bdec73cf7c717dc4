package io.craton.hsm.kms;

import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.memory.MemoryBudget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import org.eclipse.jetty.util.Callback;

/**
 * Reads one request and writes its response, within limits of time and memory. The methods block. An {@link
 * IOException} means that the client is gone or too slow. Not thread-safe.
 */
abstract class KmsExchange implements AutoCloseable {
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

    private final KmsConnection connection;
    private final MemoryBudget.Charge charge;
    private final int unchargedBytes;
    private final long startNanos = System.nanoTime();
    private int reportedStatus;

    KmsExchange(KmsConnection connection, MemoryBudget memory) {

        this.connection = connection;
        this.charge = memory.open(connection.account(), null);
        this.unchargedBytes = connection.began() ? UNCHARGED_BYTES : 0;
    }

    KmsConnection connection() {
        return connection;
    }

    KmsRequest request(String method, String path, String query, Map<String, List<String>> headers, byte[] body) {
        return new KmsRequest(
                method,
                path,
                query,
                headers,
                body,
                connection.address(),
                connection.certificates(),
                startNanos + ANSWER.toNanos());
    }

    boolean isOnlyRequest() {
        return unchargedBytes > 0;
    }

    boolean hasTimeToRead() {
        return System.nanoTime() - startNanos < TRANSFER.toNanos();
    }

    void awaitInput(CompletableFuture<?> available) throws IOException {
        await(available, startNanos + TRANSFER.toNanos());
    }

    /** Returns the worst HTTP status so far. */
    int report(int status) {
        reportedStatus = Math.max(reportedStatus, status);
        return reportedStatus;
    }

    static void requireAtMostLimit(long bytes) {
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

    /** Sends and wipes the bytes. */
    void write(byte[] bytes, BiConsumer<Callback, ByteBuffer> output) throws IOException {
        if (BASE_BYTES + bytes.length - unchargedBytes > charge.bytes()) {
            // A short response is never refused. Later requests of the client are.
            charge.resize(BASE_BYTES + bytes.length - unchargedBytes);
        }
        Callback.Completable written = new Callback.Completable();
        output.accept(written, ByteBuffer.wrap(bytes));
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

        charge.close();
        connection.ended();
    }
}

package io.craton.hsm.kms;

import io.craton.hsm.auth.application.ApplicationAuthenticator.Authenticated;
import io.craton.hsm.auth.application.ApplicationAuthenticator.Proof;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.memory.MemoryBudget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * Reads one request and writes its response, within limits of time and memory. The methods block. An {@link
 * IOException} means that the client is gone or too slow. Not thread-safe.
 */
abstract class KmsExchange implements AutoCloseable {
    /** The request that this thread answers. */
    static final ScopedValue<KmsExchange> CURRENT = ScopedValue.newInstance();

    /**
     * What the exchanges of one listener may use.
     *
     * @param transfer the time for the arrival of a body, and again for the departure of its response
     */
    record Limits(MemoryBudget memory, Duration transfer) {}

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
    private final Limits limits;
    private final int unchargedBytes;
    private final long startNanos = System.nanoTime();
    private int reportedStatus;

    /** Opened when it is first needed, because the request itself may name the application. */
    private MemoryBudget.@Nullable Charge charge;

    /** What this request has charged to its connection while that was anonymous. */
    private long anonymousBytes;

    /** Set by the first write, for the whole response. */
    private OptionalLong writeDeadlineNanos = OptionalLong.empty();

    private @Nullable Refused refused;

    private record Refused(Proof proof, Refusal refusal) {}

    KmsExchange(KmsConnection connection, Limits limits) {

        this.connection = connection;
        this.limits = limits;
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

    /** Checks a proof and identifies the connection. A proof that was refused is not counted and audited again. */
    Authenticated authenticate(Proof proof, Supplier<Authenticated> check) {
        if (refused != null && refused.proof().equals(proof)) {
            throw refused.refusal();
        }
        try {
            Authenticated application = check.get();
            connection.authenticatedAs(application.peer().name());
            return application;
        } catch (Refusal e) {
            refused = new Refused(proof, e);
            throw e;
        }
    }

    /** Why this request's credential was refused; empty if none was. */
    Optional<Refusal> refusal() {
        return Optional.ofNullable(refused).map(Refused::refusal);
    }

    boolean isOnlyRequest() {
        return unchargedBytes > 0;
    }

    boolean hasTimeToRead() {
        return System.nanoTime() - startNanos < limits.transfer().toNanos();
    }

    void awaitInput(CompletableFuture<?> available) throws IOException {
        await(available, startNanos + limits.transfer().toNanos());
    }

    /** Returns the worst HTTP status so far. */
    int report(int status) {
        reportedStatus = Math.max(reportedStatus, status);
        return reportedStatus;
    }

    /** @throws Refusal if there is no memory for a body or a result of this length */
    void reserve(long length) {
        if (!tryHold(HEAP_BYTES_PER_BYTE * length, MemoryBudget.Share.USUAL)) {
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
        if (answer.length > SHORT_RESPONSE_BYTES && !tryHold(answer.length, MemoryBudget.Share.EXTENDED)) {
            Arrays.fill(answer, (byte) 0);
            throw new Refusal(
                    ProblemKind.OUTCOME_UNKNOWN,
                    "This node has no memory for the response at the moment. A change may have been made all the same."
                            + " Send fewer requests at a time.");
        }
        return answer;
    }

    /** Raises the charge of this request. An anonymous connection takes nothing from the budget of the applications. */
    private boolean tryHold(long bytes, MemoryBudget.Share share) {
        if (connection.client().isAnonymous()) {
            long more = Math.max(0, bytes - anonymousBytes);
            anonymousBytes += more;
            return more == 0 || connection.client().charge(more);
        }
        long charged = BASE_BYTES + bytes - unchargedBytes;
        if (charged <= 0) {
            return true;
        }
        if (charge == null) {
            charge = limits.memory().open(connection.account(), null);
        }
        return charged <= charge.bytes() || charge.tryResize(charged, share);
    }

    /**
     * The short response to a request that has got memory is never refused, because it may report a change. Nor is the only one of a connection.
     */
    boolean tryHoldResponse(int bytes) {
        if (tryHold(bytes, MemoryBudget.Share.EXTENDED)) {
            return true;
        }
        if (charge == null || (charge.bytes() == 0 && !isOnlyRequest())) {
            return false;
        }
        charge.resize(BASE_BYTES + bytes - unchargedBytes);
        return true;
    }

    /** Sends and wipes the bytes. */
    void write(byte[] bytes, BiConsumer<Callback, ByteBuffer> output) throws IOException {
        // Headers need no window of HTTP/2, so they leave at once unless the socket is full.
        boolean isInstant = bytes.length == 0 && !connection.client().isOutputBlocked();
        if (!isInstant && !tryHoldResponse(bytes.length)) {
            Arrays.fill(bytes, (byte) 0);
            throw new IOException("there is no memory for the response");
        }
        if (writeDeadlineNanos.isEmpty()) {
            writeDeadlineNanos =
                    OptionalLong.of(System.nanoTime() + limits.transfer().toNanos());
        }
        Callback.Completable written = new Callback.Completable();
        output.accept(written, ByteBuffer.wrap(bytes));
        try {
            await(written, writeDeadlineNanos.orElseThrow());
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

        if (charge != null) {
            charge.close();
        }
        connection.ended();
    }
}

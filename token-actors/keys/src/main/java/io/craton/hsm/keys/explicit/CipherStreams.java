package io.craton.hsm.keys.explicit;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.keys.token.TokenAccess;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.keys.use.VersionOperation;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/**
 * The multi-part encryptions and decryptions on one node. The token holds their state in the caller's
 * session, charges its memory, and checks the key again for each result. Thread-safe.
 */
public final class CipherStreams {
    /** As many operations as a session can have. */
    public static final int MAX_PER_SESSION = 16;

    /** After this time without a part, a stream has ended, and a new one can replace it in the token. */
    public static final Duration MAX_IDLE = Duration.ofMinutes(1);

    private static final int ID_BYTES = 16;

    /**
     * @param output the caller wipes it
     * @param tagBytes the length of the cipher's tag, which ends the last output of an encryption
     */
    @SuppressWarnings("ArrayRecordComponent") // Plaintext must be wipeable.
    public record Step(byte[] output, int tagBytes) {}

    private record Open(
            KeyScope scope,
            ObjectHandle key,
            Operation operation,
            long number,
            int tagBytes,
            AtomicReference<Octets> tag) {}

    private final LongSupplier nanoTime;

    /** Guarded by this, as is the next field. */
    private final Map<Octets, Open> streams = new HashMap<>();

    /** When each stream had its last part. A stream is missing here while a request works with it. */
    private final Map<Octets, Long> waiting = new HashMap<>();

    public CipherStreams(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Counts as one use of the key, and returns the ID of the stream.
     *
     * @throws Refusal TOO_MANY_REQUESTS if the session has {@link #MAX_PER_SESSION} streams
     */
    public Octets begin(ExplicitOperations part, Operation operation, CipherChoice cipher) {
        if (!cipher.worksInParts()) {
            throw Refusal.of(Fault.MECHANISM_INVALID, "This cipher or padding does not work in several parts.");
        }
        VersionOperation use = part.inUse(operation, cipher);
        Octets id = CipherChoice.newIv(ID_BYTES);
        long number = reserve(id, part, operation, cipher.tagBytes());
        boolean goesOn = false;
        try {
            use.ask(
                    cipher.parameters(),
                    (session, spec) -> new HsmRequest.BeginOperation(session, number, operation, spec));
            goesOn = true;
            return id;
        } finally {
            release(id, goesOn);
        }
    }

    /**
     * Processes a part. The last part and a refusal of the token end the stream.
     *
     * @param tag of a decryption, with any one of its parts; otherwise empty
     */
    public Step next(ExplicitOperations part, Operation operation, Octets id, byte[] data, Octets tag, boolean isLast) {
        KeyOperations.checkLength("part", data, KeyOperations.MAX_DATA_BYTES);
        Open stream = acquire(id, part, operation);
        TokenAccess token = part.keys().token();
        List<byte[]> outputs = new ArrayList<>();
        boolean goesOn = false;
        try {
            if (!tag.isEmpty() && tag.length() != stream.tagBytes) {
                throw VersionOperation.undecryptable();
            }
            Octets known = stream.tag.updateAndGet(it -> tag.isEmpty() ? it : tag);
            Slice input = Slice.of(isLast ? CipherChoice.withTag(data, known, stream.tagBytes) : data);
            outputs.add(token.inSession(session -> new HsmRequest.UpdateOperation(session, stream.number, input)));
            if (isLast) {
                outputs.add(token.inSession(session -> new HsmRequest.FinishOperation(session, stream.number)));
            }
            goesOn = !isLast;
            ByteBuffer all = ByteBuffer.allocate(
                    outputs.stream().mapToInt(it -> it.length).sum());
            outputs.forEach(all::put);
            return new Step(all.array(), stream.tagBytes);
        } finally {
            outputs.forEach(it -> Arrays.fill(it, (byte) 0));
            release(id, goesOn);
        }
    }

    private synchronized long reserve(Octets id, ExplicitOperations part, Operation operation, int tagBytes) {
        waiting.keySet().stream().filter(it -> !isWaiting(it)).toList().forEach(it -> release(it, false));
        KeyScope scope = part.keys().token().scope();
        List<Long> taken = streams.values().stream()
                .filter(it -> it.scope.equals(scope))
                .map(Open::number)
                .toList();
        long number = LongStream.rangeClosed(1, MAX_PER_SESSION)
                .filter(it -> !taken.contains(it))
                .findFirst()
                .orElseThrow(() -> new Refusal(
                        ProblemKind.TOO_MANY_REQUESTS,
                        "The application has " + MAX_PER_SESSION + " unfinished operations on this node."));
        streams.put(
                id,
                new Open(
                        scope,
                        part.key().selected(),
                        operation,
                        number,
                        tagBytes,
                        new AtomicReference<>(Octets.EMPTY)));
        return number;
    }

    private synchronized Open acquire(Octets id, ExplicitOperations part, Operation operation) {
        Open stream = streams.get(id);
        if (stream == null
                || !isWaiting(id)
                || !stream.scope.equals(part.keys().token().scope())
                || !stream.key.equals(part.key().selected())
                || stream.operation != operation) {
            throw Refusal.of(
                    Fault.OPERATION_NOT_INITIALIZED,
                    "No such operation with this key waits for a part on this node. Start it again.");
        }
        waiting.remove(id);
        return stream;
    }

    private boolean isWaiting(Octets id) {
        Long since = waiting.get(id);
        return since != null && nanoTime.getAsLong() - since <= MAX_IDLE.toNanos();
    }

    private synchronized void release(Octets id, boolean goesOn) {
        if (goesOn) {
            waiting.put(id, nanoTime.getAsLong());
        } else {
            waiting.remove(id);
            streams.remove(id);
        }
    }
}

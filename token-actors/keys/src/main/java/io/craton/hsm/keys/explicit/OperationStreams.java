package io.craton.hsm.keys.explicit;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.explicit.ExplicitOperations.Signed;
import io.craton.hsm.keys.token.TokenAccess;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.keys.use.MechanismChoice;
import io.craton.hsm.keys.use.Scheme;
import io.craton.hsm.keys.use.SignatureFormat;
import io.craton.hsm.keys.use.VersionOperation;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The multi-part operations on one node. The token holds their state in the caller's
 * session, charges its memory, and checks the key again for each result. Thread-safe.
 */
public final class OperationStreams {
    /** As many operations as a session can have. */
    public static final int MAX_PER_SESSION = 16;

    /** After this time without a part, a stream has ended, and a new one can replace it in the token. */
    public static final Duration MAX_IDLE = Duration.ofMinutes(1);

    /**
     * The longest plaintext of a cipher with a tag. Decryption returns all of it in one response, and no budget counts
     * the copies of that. Encryption has the same limit, so that its result can be decrypted.
     */
    public static final int MAX_AUTHENTICATED_BYTES = 2 << 20;

    /** The longest tag. Each output of an encryption, also one of a whole message, can be a part of its decryption. */
    private static final int MAX_EXPANSION_BYTES = 16;

    private static final int ID_BYTES = 16;

    /** Of a signature that arrives before the last part, and must be kept. It is that of the largest RSA key. */
    private static final int MAX_EARLY_SIGNATURE_BYTES = 1_024;

    /**
     * @param output the caller wipes it
     * @param tagBytes the length of the cipher's tag, which ends the last output of an encryption
     */
    @SuppressWarnings("ArrayRecordComponent") // Plaintext must be wipeable.
    public record Step(byte[] output, int tagBytes) {}

    /** @param format null unless it signs or verifies */
    private record Open(
            KeyScope scope,
            ObjectHandle key,
            Operation operation,
            long number,
            int tagBytes,
            @Nullable SignatureFormat format,
            AtomicReference<Octets> tag,
            AtomicLong inputBytes) {}

    private final LongSupplier nanoTime;

    /** Guarded by this, as is the next field. */
    private final Map<Octets, Open> streams = new HashMap<>();

    /** When each stream had its last part. A stream is missing here while a request works with it. */
    private final Map<Octets, Long> waiting = new HashMap<>();

    public OperationStreams(LongSupplier nanoTime) {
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
        return begin(
                part.keys(),
                part.key().selected(),
                operation,
                cipher.tagBytes(),
                null,
                number -> use.ask(
                        cipher.parameters(),
                        (session, spec) -> new HsmRequest.BeginOperation(session, number, operation, spec)));
    }

    /**
     * The same for signing or verifying.
     *
     * @param signature empty unless it is known already. Only then can a PSS signature have a salt of any length.
     */
    public Octets begin(
            ExplicitOperations part, Operation operation, Signed what, MechanismChoice choice, Octets signature) {
        VersionOperation use = part.inUse(operation, what, choice);
        SignatureFormat format = use.format();
        MechanismParameters parameters =
                operation == Operation.SIGN ? format.toSign() : format.toVerify(signature.toByteArray());
        return begin(
                part.keys(),
                part.key().selected(),
                operation,
                0,
                format,
                number -> use.ask(
                        parameters,
                        (session, spec) -> new HsmRequest.BeginOperation(session, number, operation, spec)));
    }

    /** The same for a hash, whose key is {@link OperationSpec#NO_KEY}. */
    public Octets begin(KeyService keys, Hash hash) {
        OperationSpec spec =
                new OperationSpec(Scheme.digestWith(hash), MechanismParameters.None.NONE, OperationSpec.NO_KEY);
        return begin(
                keys,
                spec.key(),
                Operation.DIGEST,
                0,
                null,
                number -> keys.token()
                        .inSession(session -> new HsmRequest.BeginOperation(session, number, Operation.DIGEST, spec)));
    }

    private Octets begin(
            KeyService keys,
            ObjectHandle key,
            Operation operation,
            int tagBytes,
            @Nullable SignatureFormat format,
            LongConsumer inToken) {
        Octets id = CipherChoice.newIv(ID_BYTES);
        KeyScope scope = keys.token().scope();
        long number = reserve(
                id,
                scope,
                free -> new Open(
                        scope,
                        key,
                        operation,
                        free,
                        tagBytes,
                        format,
                        new AtomicReference<>(Octets.EMPTY),
                        new AtomicLong()));
        boolean goesOn = false;
        try {
            inToken.accept(number);
            goesOn = true;
            return id;
        } finally {
            release(id, goesOn);
        }
    }

    /**
     * Processes a part. The last part and a refusal of the token end the stream.
     *
     * @param tag of a decryption, or the signature to verify, with any one of the parts; otherwise empty
     * @throws Refusal also for a wrong signature; see {@link #verifies}
     */
    public Step next(
            KeyService keys,
            ObjectHandle key,
            Operation operation,
            Octets id,
            byte[] data,
            Octets tag,
            boolean isLast) {
        KeyOperations.checkLength(
                "part",
                data,
                operation == Operation.DECRYPT
                        ? MAX_AUTHENTICATED_BYTES + MAX_EXPANSION_BYTES
                        : KeyOperations.MAX_DATA_BYTES);
        Open stream = acquire(id, keys.token().scope(), key, operation);
        TokenAccess token = keys.token();
        List<byte[]> outputs = new ArrayList<>();
        boolean goesOn = false;
        try {
            boolean verifies = operation == Operation.VERIFY;
            if (!verifies && !tag.isEmpty() && tag.length() != stream.tagBytes) {
                throw VersionOperation.undecryptable();
            }
            if (!isLast && tag.length() > MAX_EARLY_SIGNATURE_BYTES) {
                throw Refusal.malformed("Send a signature of this length with the last part.");
            }
            Octets known = stream.tag.updateAndGet(it -> tag.isEmpty() ? it : tag);
            Slice input = Slice.of(isLast && !verifies ? CipherChoice.withTag(data, known, stream.tagBytes) : data);
            int tagInInput = operation == Operation.DECRYPT ? stream.tagBytes : 0;
            if (stream.tagBytes > 0
                    && stream.inputBytes.addAndGet(input.length()) - tagInInput > MAX_AUTHENTICATED_BYTES) {
                throw new Refusal(
                        ProblemKind.TOO_LARGE,
                        "This cipher decrypts a message into one response, so a message can have at most "
                                + MAX_AUTHENTICATED_BYTES + " bytes. Split it into several messages.");
            }
            outputs.add(token.inSession(session -> new HsmRequest.UpdateOperation(session, stream.number, input)));
            if (isLast) {
                outputs.add(finish(token, stream, known));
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

    /** Processes the last part of a verification. False if the signature or MAC is wrong or malformed. */
    public boolean verifies(ExplicitOperations part, Octets id, byte[] data, Octets signature) {
        return VersionOperation.isValid(
                () -> next(part.keys(), part.key().selected(), Operation.VERIFY, id, data, signature, true));
    }

    private static byte[] finish(TokenAccess token, Open stream, Octets signature) {
        SignatureFormat format = stream.format;
        if (format != null && stream.operation == Operation.VERIFY) {
            byte[] decoded = format.decoded(signature.toByteArray());
            token.inSession(session -> new HsmRequest.FinishVerify(session, stream.number, decoded));
            return new byte[0];
        }
        byte[] output = token.inSession(session -> new HsmRequest.FinishOperation(session, stream.number));
        return format == null ? output : format.encoded(output);
    }

    private synchronized long reserve(Octets id, KeyScope scope, LongFunction<Open> numbered) {
        waiting.keySet().stream().filter(it -> !isWaiting(it)).toList().forEach(it -> release(it, false));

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
        streams.put(id, numbered.apply(number));
        return number;
    }

    private synchronized Open acquire(Octets id, KeyScope scope, ObjectHandle key, Operation operation) {
        Open stream = streams.get(id);
        if (stream == null
                || !isWaiting(id)
                || !stream.scope.equals(scope)
                || !stream.key.equals(key)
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

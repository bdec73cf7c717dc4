package io.craton.hsm.actors.edge.session;

import io.craton.hsm.actors.memory.FootprintCharge;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.Pace;
import io.craton.hsm.core.memory.Footprint;
import io.craton.hsm.crypto.engine.PartialOperation;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * A session's multi-part operation. It can outlive the leases on its keys, so they are checked again before each result
 * is returned.
 *
 * @param end the pace of the final step; the other steps are always quick
 * @param keys the operation's key, or the keys whose values were added to a digest
 * @param charge its memory, which {@link #reserve} keeps up to date
 * @param countedBytes the input so far, if a usage limit counts it
 */
public record ActiveOperation(
        Operation operation,
        OperationSpec use,
        Pace end,
        PartialOperation parts,
        List<KeyInUse> keys,
        FootprintCharge charge,
        AtomicLong countedBytes)
        implements AutoCloseable {
    /** The state of a provider's engine. */
    private static final int ENGINE_BYTES = 4 * 1024;

    /** The node, the engine and the provider each keep the parameters. */
    private static final int PARAMETER_COPIES = 3;

    /** Growing a buffer takes a second one, and so does the result. */
    private static final int BUFFER_COPIES = 2;

    /** An operation in {@code session} that is not charged yet. */
    public static ActiveOperation of(
            EdgeSession session,
            Operation operation,
            OperationSpec use,
            Pace end,
            PartialOperation parts,
            List<KeyInUse> keys) {
        return new ActiveOperation(
                operation, use, end, parts, keys, session.token().newCharge(session.application()), new AtomicLong());
    }

    /**
     * Charges the operation as it will be after this much more input, or returns DEVICE_MEMORY. It includes the keys,
     * because the operation keeps their attributes in memory even after they were dropped.
     */
    public Outcome<Outcome.Unit> reserve(int inputBytes) {
        long bytes = baseBytes(use) + BUFFER_COPIES * parts.bufferBytesAfter(inputBytes);
        for (KeyInUse key : keys) {
            bytes += key.resolved().object().footprint().heapBytes();
        }
        return charge.tryResize(Footprint.ofHeap(bytes)) ? Outcome.OK : Outcome.refused(Fault.DEVICE_MEMORY);
    }

    /** What an operation needs besides its keys and its input. */
    static long baseBytes(OperationSpec use) {
        return ENGINE_BYTES + (long) PARAMETER_COPIES * use.parameters().additionalBytes();
    }

    /** A key that the operation uses. */
    public record KeyInUse(ObjectHandle handle, ObjectResolver.Resolved resolved) {}

    public ObjectResolver.Purpose purpose() {
        return ObjectResolver.Purpose.of(operation, use);
    }

    /** The same operation with one more key. */
    public ActiveOperation with(KeyInUse key) {
        return new ActiveOperation(
                operation,
                use,
                end,
                parts,
                Stream.concat(keys.stream(), Stream.of(key)).toList(),
                charge,
                countedBytes);
    }

    @Override
    public void close() {
        charge.close();
        parts.close();
    }
}

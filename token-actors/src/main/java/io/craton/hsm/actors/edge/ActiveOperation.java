package io.craton.hsm.actors.edge;

import io.craton.hsm.actors.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.Pace;
import io.craton.hsm.crypto.engine.PartialOperation;
import java.util.List;
import java.util.stream.Stream;

/**
 * A session's multi-part operation. It can outlive the leases on its keys, so they are checked again before each result
 * is returned.
 *
 * @param end the pace of the final step; the other steps are always quick
 * @param keys the operation's key, or the keys whose values were added to a digest
 */
record ActiveOperation(Operation operation, OperationSpec use, Pace end, PartialOperation parts, List<KeyInUse> keys)
        implements AutoCloseable {
    /** A key that the operation uses, and a check of whether it still may. */
    record KeyInUse(ObjectHandle handle, ObjectResolver.Resolved resolved) {
        boolean wasDropped() {
            return !resolved.object().isLive();
        }
    }

    /** The same operation with one more key. */
    ActiveOperation with(KeyInUse key) {
        return new ActiveOperation(
                operation,
                use,
                end,
                parts,
                Stream.concat(keys.stream(), Stream.of(key)).toList());
    }

    /** Whether one of the keys was dropped on this node, even temporarily, so that the operation cannot continue. */
    boolean hasLostKey() {
        return keys.stream().anyMatch(KeyInUse::wasDropped);
    }

    @Override
    public void close() {
        parts.close();
    }
}

package io.craton.hsm.core.limit;

import io.craton.hsm.core.id.ObjectHandle;

/**
 * A request with which a node returns its block of uses, and may ask for the next one. For each key and operation, a
 * node repeats one request until it is answered, and uses nothing in the meantime.
 *
 * @param holder see {@link UseBlock#holder}
 * @param sequence increases with each request of the holder
 * @param used how many uses the node took from the block that it gives up
 * @param least a smaller block would be of no use
 * @param wanted 0 to ask for nothing
 */
public record BlockRequest(
        ObjectHandle key,
        LimitedOperation operation,
        String holder,
        long sequence,
        long used,
        long least,
        long wanted) {
    public BlockRequest {
        if (UseBlock.nodeOf(holder).isEmpty() || sequence <= 0 || used < 0 || least < 1 || wanted < 0) {
            throw new IllegalArgumentException("not a request for a block of uses");
        }
    }

    /** A request of calls that need one use each. */
    public BlockRequest(
            ObjectHandle key, LimitedOperation operation, String holder, long sequence, long used, long wanted) {
        this(key, operation, holder, sequence, used, 1, wanted);
    }
}

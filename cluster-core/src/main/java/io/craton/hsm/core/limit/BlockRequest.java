package io.craton.hsm.core.limit;

import io.craton.hsm.core.id.ObjectHandle;

/**
 * A node gives up its block of uses, and may ask for the next one. For each key and operation, a node repeats one
 * request until it is answered, and uses nothing in the meantime.
 *
 * @param holder see {@link UseBlock#holder}
 * @param sequence increases with each request of the holder
 * @param used how many uses the node took from the block that it gives up
 * @param wanted 0 to ask for nothing
 */
public record BlockRequest(
        ObjectHandle key, LimitedOperation operation, String holder, long sequence, long used, long wanted) {
    public BlockRequest {
        if (UseBlock.nodeOf(holder).isEmpty() || sequence <= 0 || used < 0 || wanted < 0) {
            throw new IllegalArgumentException("not a request for a block of uses");
        }
    }
}

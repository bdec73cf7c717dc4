package io.craton.hsm.core.limit;

import io.craton.hsm.core.id.ObjectHandle;
import org.jspecify.annotations.Nullable;

/**
 * The block of permitted uses that a node holds for one key and operation, without clocks and I/O. It holds at most one
 * block, and none while a request is unanswered. Not thread-safe.
 */
public final class HeldUses {
    /** What a node asks for if it knows nothing about the demand. */
    static final long FIRST_BLOCK = 16;

    private final ObjectHandle key;
    private final LimitedOperation operation;
    private final String holder;

    private @Nullable BlockRequest unanswered;
    private long askedNanos;
    private long size;
    private long used;
    private long endNanos;
    private long demand = FIRST_BLOCK;

    /** @param holder see {@link UseBlock#holder} */
    public HeldUses(ObjectHandle key, LimitedOperation operation, String holder) {
        this.key = key;
        this.operation = operation;
        this.holder = holder;
    }

    /** Takes all of these uses, or none. */
    public boolean take(long units, long nowNanos) {
        boolean has = has(units, nowNanos);
        used += has ? units : 0;
        return has;
    }

    public boolean has(long units, long nowNanos) {
        return hasUses(nowNanos) && units <= size - used;
    }

    public boolean hasUses(long nowNanos) {
        return used < size && nowNanos - endNanos < 0;
    }

    /** Whether the token knows about every use, and reserves nothing for this node. */
    public boolean isSettled() {
        return unanswered == null && size == 0;
    }

    /**
     * Gives up the block and returns the request to send. If an earlier request is unanswered, returns that one.
     *
     * @param sequence higher than in all earlier requests of the holder
     * @param waiting the number of calls that need a use; 0 to ask for nothing
     * @param units how many uses the call that asks needs at once
     */
    public BlockRequest request(long sequence, int waiting, long units, long nowNanos) {
        if (unanswered == null) {
            demand = size == 0 ? demand : Math.max(FIRST_BLOCK, 2 * used);
            unanswered = new BlockRequest(
                    key,
                    operation,
                    holder,
                    sequence,
                    used,
                    units,
                    waiting == 0 ? 0 : Math.max(waiting * units, demand));
            askedNanos = nowNanos;
            size = 0;
            used = 0;
        }
        return unanswered;
    }

    /**
     * Accepts the first answer to the latest request, and ignores all others.
     *
     * @param validNanos the time until the block's day ends; counted from the request, which is never too late
     */
    public void answered(long sequence, long granted, long validNanos) {
        if (unanswered != null && unanswered.sequence() == sequence) {
            unanswered = null;
            size = granted;
            endNanos = askedNanos + validNanos;
        }
    }
}

package io.craton.hsm.core.limit;

import io.craton.hsm.core.id.ObjectHandle;

/** The usage limits and counters of the keys of a token. Immutable. */
public record LimitLedger() {
    public static final LimitLedger EMPTY = new LimitLedger();

    /** What remains after the object was destroyed. */
    public LimitLedger without(ObjectHandle object) {
        return this;
    }

    /** What remains after the token was initialised again or blanked. */
    public LimitLedger afterInitialization() {
        return EMPTY;
    }
}

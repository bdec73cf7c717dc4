package io.craton.hsm.core.rotation;

import io.craton.hsm.core.id.ObjectHandle;

/** The versions and rotation schedules of the keys of a token. Immutable. */
public record RotationLedger() {
    public static final RotationLedger EMPTY = new RotationLedger();

    /** What remains after the object was destroyed. */
    public RotationLedger without(ObjectHandle object) {
        return this;
    }

    /** What remains after the token was initialised again or blanked. */
    public RotationLedger afterInitialization() {
        return EMPTY;
    }
}

package io.craton.hsm.core.lifecycle;

import io.craton.hsm.core.id.ObjectHandle;

/** The states that operators gave to the keys of a token. Immutable. */
public record KeyStates() {
    public static final KeyStates EMPTY = new KeyStates();

    /** What remains after the object was destroyed. */
    public KeyStates without(ObjectHandle object) {
        return this;
    }

    /** What remains after the token was initialised again or blanked. */
    public KeyStates afterInitialization() {
        return EMPTY;
    }
}

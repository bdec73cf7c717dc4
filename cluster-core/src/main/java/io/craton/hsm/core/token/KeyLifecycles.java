package io.craton.hsm.core.token;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.lifecycle.Duplicates;
import io.craton.hsm.core.lifecycle.KeyStates;
import io.craton.hsm.core.limit.LimitLedger;
import io.craton.hsm.core.rotation.RotationLedger;

/**
 * What a token knows about its keys besides their attributes. It is not sealed under the data key, so the leader can
 * read and change it without a PIN. Immutable.
 */
public record KeyLifecycles(KeyStates states, LimitLedger limits, RotationLedger rotations, Duplicates duplicates) {
    public static final KeyLifecycles EMPTY =
            new KeyLifecycles(KeyStates.EMPTY, LimitLedger.EMPTY, RotationLedger.EMPTY, Duplicates.NONE);

    public KeyLifecycles with(KeyStates changed) {
        return new KeyLifecycles(changed, limits, rotations, duplicates);
    }

    public KeyLifecycles with(LimitLedger changed) {
        return new KeyLifecycles(states, changed, rotations, duplicates);
    }

    public KeyLifecycles with(RotationLedger changed) {
        return new KeyLifecycles(states, limits, changed, duplicates);
    }

    public KeyLifecycles with(Duplicates changed) {
        return new KeyLifecycles(states, limits, rotations, changed);
    }

    /** What remains after the object was destroyed. */
    KeyLifecycles without(ObjectHandle object) {
        return new KeyLifecycles(
                states.without(object), limits.without(object), rotations.without(object), duplicates.without(object));
    }

    /** What remains after the token was initialised again or blanked. */
    KeyLifecycles afterInitialization() {
        return new KeyLifecycles(
                states.afterInitialization(),
                limits.afterInitialization(),
                rotations.afterInitialization(),
                Duplicates.NONE);
    }
}

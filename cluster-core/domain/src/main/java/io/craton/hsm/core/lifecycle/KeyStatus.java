package io.craton.hsm.core.lifecycle;

/**
 * The state of a key as its token knows it. It contains nothing that the PIN protects.
 *
 * @param record kept for a destroyed key too
 * @param validity without regard to holds
 */
public record KeyStatus(boolean exists, StateRecord record, KeyValidity validity) {
    public KeyState stateAt(long millis) {
        if (!exists) {
            return KeyState.DESTROYED;
        }
        return record.holds().isEmpty() ? validity.stateAt(millis) : KeyState.DISABLED;
    }
}

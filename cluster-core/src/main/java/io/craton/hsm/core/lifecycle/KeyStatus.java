package io.craton.hsm.core.lifecycle;

/**
 * The state of a key as its token knows it. It contains nothing that the PIN protects.
 *
 * @param record kept for a destroyed key too
 */
public record KeyStatus(boolean exists, StateRecord record, KeyValidity validity) {
    public KeyState stateAt(long millis) {
        return exists ? validity.stateAt(millis) : KeyState.DESTROYED;
    }
}

package io.craton.hsm.core.key;

import io.craton.hsm.core.fault.Outcome;

/**
 * Chooses a change by the state of the key. The token's leader asks it in the decision that makes the change. An
 * implementation is pure, and is in the registry of messages between nodes, as are its reasons.
 */
public interface ChangeRule {
    /** Has every step that the rule may choose. The calling node checks and records this, because it lacks the key. */
    KeyChange atMost();

    /** Gets the key as the requester sees it after the earlier steps. */
    Outcome<KeyChange> choose(Key key, long nowMillis);
}

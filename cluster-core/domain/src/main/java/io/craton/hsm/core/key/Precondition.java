package io.craton.hsm.core.key;

import io.craton.hsm.core.fault.Reason;
import java.util.Optional;

/**
 * Something that must be true of a key for a change. The token's leader checks it in the decision that makes the change,
 * so nothing can come in between. An implementation is pure, and is in the registry of messages between nodes, as are its
 * reasons.
 */
public interface Precondition {
    /**
     * Why the change is refused, if it is.
     *
     * @param key as the requester sees it before the change
     */
    Optional<Reason.WithFault> refusal(Key key);

    /** False if the oldest, the selected, the current and the newest version are enough for {@link #refusal}. */
    default boolean needsAllVersions() {
        return true;
    }
}

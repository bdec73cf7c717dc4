package io.craton.hsm.core.hsm;

import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import java.util.Optional;

/**
 * Where a {@link KeyRequest} applies.
 *
 * @param session empty for an operator or a node that acts without a PIN. Private objects then show their attributes
 *     only while the token has its data key.
 */
public record KeyScope(SlotId slot, Optional<SessionHandle> session) {
    public KeyScope {
        if (session.filter(it -> !it.slot().equals(slot)).isPresent()) {
            throw new IllegalArgumentException("the session is in another slot");
        }
    }

    public static KeyScope of(SessionHandle session) {
        return new KeyScope(session.slot(), Optional.of(session));
    }

    public static KeyScope of(SlotId slot) {
        return new KeyScope(slot, Optional.empty());
    }
}

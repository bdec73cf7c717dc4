package io.craton.hsm.core.hsm;

import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import java.util.Optional;

/**
 * Where a {@link KeyRequest} applies.
 *
 * @param session empty for an operator or a node that has none. Private objects then show their attributes only while
 *     the token has its data key.
 * @param unattended the serial number of the unattended software token in which an operator acts as the user without a
 *     session. Opening, logging in and leaving would each be a commit.
 */
public record KeyScope(SlotId slot, Optional<SessionHandle> session, Optional<String> unattended) {
    public KeyScope {
        if (session.filter(it -> !it.slot().equals(slot) || unattended.isPresent())
                .isPresent()) {
            throw new IllegalArgumentException("the session is in another slot, or not needed");
        }
    }

    public static KeyScope of(SessionHandle session) {
        return new KeyScope(session.slot(), Optional.of(session), Optional.empty());
    }

    /** For a caller that has not logged in. */
    public static KeyScope of(SlotId slot) {
        return new KeyScope(slot, Optional.empty(), Optional.empty());
    }

    public static KeyScope ofUnattended(SlotId slot, String serial) {
        return new KeyScope(slot, Optional.empty(), Optional.of(serial));
    }

    /** Whether the caller can be the token's user. The leader checks that it is. */
    public boolean canBeUser() {
        return session.isPresent() || unattended.isPresent();
    }
}

package io.craton.hsm.core.token;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import java.util.Optional;

/**
 * A login with the user PIN for one use of a private key that requires the PIN each time (CKU_CONTEXT_SPECIFIC; PKCS#11
 * 3.2, section 4.10).
 *
 * @param atMillis the time of the login, by the clock of the node that checked the PIN; {@link
 *     TokenLimits#CONTEXT_LOGIN_MILLIS} allows for skew
 * @param spentOn the digest of the one input that the key was used on, which may be repeated; empty until then
 */
public record ContextLogin(SessionHandle session, ObjectHandle key, long atMillis, Optional<Octets> spentOn) {
    public boolean isFor(SessionHandle otherSession, ObjectHandle otherKey) {
        return session.equals(otherSession) && key.equals(otherKey);
    }

    boolean isAlive(long nowMillis) {
        return Math.abs(nowMillis - atMillis) <= TokenLimits.CONTEXT_LOGIN_MILLIS;
    }

    ContextLogin spentOn(Octets input) {
        return new ContextLogin(session, key, atMillis, Optional.of(input));
    }
}

package io.craton.hsm.auth.state;

import io.craton.hsm.auth.Identity.ProviderSession;
import io.craton.hsm.auth.Membership;
import io.craton.hsm.auth.Operator;
import java.util.Optional;

/**
 * The session of a signed-in operator.
 *
 * @param seenMillis time of the last use, with a granularity of {@link SignInLimits#SEEN_GRAIN_MILLIS}
 * @param confirmedMillis when the provider last reported the operator's groups
 * @param source the address from which the operator signed in
 */
public record SignInSession(
        Operator operator,
        String source,
        Optional<ProviderSession> provider,
        SessionTimeouts timeouts,
        long openedMillis,
        long seenMillis,
        long confirmedMillis) {

    /** A session whose provider was asked when it was opened. */
    public SignInSession(
            Operator operator,
            String source,
            Optional<ProviderSession> provider,
            SessionTimeouts timeouts,
            long openedMillis,
            long seenMillis) {
        this(operator, source, provider, timeouts, openedMillis, seenMillis, openedMillis);
    }

    public boolean isOver(long atMillis) {
        return atMillis - seenMillis >= timeouts.idleMillis() || atMillis - openedMillis >= timeouts.absoluteMillis();
    }

    SignInSession seenAt(long atMillis) {
        return new SignInSession(
                operator, source, provider, timeouts, openedMillis, Math.max(seenMillis, atMillis), confirmedMillis);
    }

    SignInSession confirmedAt(long atMillis, Membership groups) {
        Operator confirmed = new Operator(operator.id(), operator.roles(), operator.secondFactor(), groups);
        return new SignInSession(confirmed, source, provider, timeouts, openedMillis, seenMillis, atMillis);
    }
}

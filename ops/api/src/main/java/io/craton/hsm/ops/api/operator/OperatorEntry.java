package io.craton.hsm.ops.api.operator;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The sign-in state of an operator.
 *
 * @param roles without those from the groups of a provider, unless the operator is signed in
 * @param failures failed attempts since the last success, within the last hour
 * @param lockedUntil absent if the operator is not locked
 * @param secondFactor whether a second factor is enrolled
 */
public record OperatorEntry(
        String provider,
        String name,
        List<String> roles,
        List<Session> sessions,
        int failures,
        @Nullable Instant lockedUntil,
        boolean secondFactor) {

    /**
     * @param id identifies the session; not a secret
     * @param lastUsed accurate to one minute
     * @param endsAt when the session expires even if it is in use
     */
    public record Session(
            String id,
            List<String> roles,
            SecondFactor secondFactor,
            String source,
            Instant openedAt,
            Instant lastUsed,
            Instant endsAt) {}
}

package io.craton.hsm.auth.state;

import io.craton.hsm.auth.Identity.ProviderSession;
import io.craton.hsm.auth.Membership;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.core.Octets;
import java.util.Optional;
import java.util.Set;

/**
 * A sign-in that has passed the first factor and is waiting for the code.
 *
 * @param enrolment the encrypted secret that is being enrolled, if any
 */
public record PendingSignIn(
        OperatorId operator,
        Set<Role> roles,
        String source,
        Optional<ProviderSession> provider,
        long startedMillis,
        Optional<Octets> enrolment,
        Membership groups) {
    public PendingSignIn {
        roles = Set.copyOf(roles);
    }

    /** A sign-in whose groups are not known. */
    public PendingSignIn(
            OperatorId operator,
            Set<Role> roles,
            String source,
            Optional<ProviderSession> provider,
            long startedMillis,
            Optional<Octets> enrolment) {
        this(operator, roles, source, provider, startedMillis, enrolment, Membership.UNKNOWN);
    }

    /** The operator, once a code has been accepted. */
    public Operator completed() {
        return new Operator(operator, roles, Operator.SecondFactorUse.SHOWN, groups);
    }

    public boolean isOver(long atMillis) {
        return atMillis - startedMillis >= SignInLimits.PENDING_MILLIS;
    }

    PendingSignIn enrolling(Octets sealedSecret) {
        return new PendingSignIn(operator, roles, source, provider, startedMillis, Optional.of(sealedSecret), groups);
    }
}

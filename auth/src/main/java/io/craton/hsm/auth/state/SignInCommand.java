package io.craton.hsm.auth.state;

import io.craton.hsm.auth.Identity.ProviderSession;
import io.craton.hsm.auth.Membership;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.secret.PasswordVerifier;
import java.util.Optional;
import java.util.Set;

/**
 * A command for the replicated sign-in state. The caller supplies the time ({@code atMillis}, since the epoch) and the
 * hashes of random tokens.
 */
public sealed interface SignInCommand {
    /** Sent before any credentials are checked. */
    record CountAttempt(long atMillis, Optional<OperatorId> name, String source) implements SignInCommand {}

    /**
     * Sent before a code is checked. It counts like any attempt. A lockout applies but the back-off does not, because
     * the first factor was just accepted.
     */
    record CountCode(long atMillis, OperatorId name, String source) implements SignInCommand {}

    /** Takes back an attempt that has no result yet, such as an unconfirmed device flow. */
    record ReturnAttempt(String source) implements SignInCommand {}

    /** The first factor is correct, and a code is required. */
    record StartSignIn(
            long atMillis,
            Octets pending,
            OperatorId operator,
            Set<Role> roles,
            String source,
            Optional<ProviderSession> provider,
            Membership groups)
            implements SignInCommand {
        public StartSignIn(
                long atMillis,
                Octets pending,
                OperatorId operator,
                Set<Role> roles,
                String source,
                Optional<ProviderSession> provider) {
            this(atMillis, pending, operator, roles, source, provider, Membership.UNKNOWN);
        }
    }

    /** A secret was generated for an operator who has no second factor. */
    record PrepareEnrolment(long atMillis, Octets pending, Octets sealedSecret) implements SignInCommand {}

    /** The code for {@code step} is correct. */
    record FinishSignIn(long atMillis, Octets pending, long step, Octets session, SessionTimeouts timeouts)
            implements SignInCommand {}

    /** Signed in without a second factor. */
    record OpenSession(
            long atMillis,
            Octets session,
            Operator operator,
            String source,
            Optional<ProviderSession> provider,
            SessionTimeouts timeouts)
            implements SignInCommand {}

    record UseSession(long atMillis, Octets session) implements SignInCommand {}

    record EndSession(Octets session) implements SignInCommand {}

    record EndSessionsOf(OperatorId operator) implements SignInCommand {}

    /** The provider has ended one sign-in, or all sign-ins of a subject (OpenID Connect Back-Channel Logout 1.0). */
    record EndProviderSessions(String issuer, Optional<String> subject, Optional<String> sessionId)
            implements SignInCommand {}

    /** The directory was asked at {@code atMillis}, and the operator of these sessions is in {@code groups}. */
    record ConfirmGroups(long atMillis, Set<Octets> sessions, Membership groups) implements SignInCommand {}

    /** The operator of these sessions could no longer sign in with their directory. */
    record EndDirectorySessions(Set<Octets> sessions) implements SignInCommand {}

    /** Sent periodically. Deletes expired entries. */
    record Sweep(long atMillis) implements SignInCommand {}

    record UnlockName(OperatorId name) implements SignInCommand {}

    /** Ends the operator's sessions too. */
    record ResetSecondFactor(OperatorId operator) implements SignInCommand {}

    /** Refused if the account exists, even if it is disabled. */
    record CreateBreakGlass(long atMillis, PasswordVerifier verifier) implements SignInCommand {}

    /** Creates or enables the account with a new password, and ends its sessions. */
    record RotateBreakGlass(long atMillis, PasswordVerifier verifier) implements SignInCommand {}

    /** Ends the account's sessions too. */
    record DisableBreakGlass(long atMillis) implements SignInCommand {}

    /** Why a command is refused. */
    enum Fault {
        /** The name or the source has to wait. */
        LOCKED_OUT,
        /** The session or pending sign-in does not exist or has expired. */
        UNKNOWN,
        /** The token was used before. */
        DUPLICATE,
        /** A limit in {@link SignInLimits} is reached. */
        FULL,
        /** A code of this step or a later one was accepted before. */
        REPLAYED,
        /** This operator must enter a code. */
        SECOND_FACTOR_NEEDED,
        /** A second factor is already enrolled and must be reset first. */
        ENROLLED,
        /** This operator has no second factor, and no secret was generated for this sign-in. */
        NOT_ENROLLED,
        /** The break-glass account already exists, or is not enabled. */
        BREAK_GLASS
    }
}

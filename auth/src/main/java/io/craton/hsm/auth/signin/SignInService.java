package io.craton.hsm.auth.signin;

import io.craton.hsm.auth.Authenticator;
import io.craton.hsm.auth.Authenticator.Identification;
import io.craton.hsm.auth.CommandResult;
import io.craton.hsm.auth.Credentials;
import io.craton.hsm.auth.Credentials.NameAndPassword;
import io.craton.hsm.auth.Identity;
import io.craton.hsm.auth.Membership;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.RoleMapping;
import io.craton.hsm.auth.SecondFactorPolicy;
import io.craton.hsm.auth.SessionToken;
import io.craton.hsm.auth.SignIn;
import io.craton.hsm.auth.SignInRefusal;
import io.craton.hsm.auth.SignInRefusal.Reason;
import io.craton.hsm.auth.settings.AccessRules;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.auth.state.BreakGlass;
import io.craton.hsm.auth.state.OperatorState;
import io.craton.hsm.auth.state.PendingSignIn;
import io.craton.hsm.auth.state.SecondFactor;
import io.craton.hsm.auth.state.SessionTimeouts;
import io.craton.hsm.auth.state.SignInCommand;
import io.craton.hsm.auth.state.SignInCommand.Fault;
import io.craton.hsm.auth.state.SignInEvent;
import io.craton.hsm.auth.state.SignInSession;
import io.craton.hsm.auth.state.SignInState;
import io.craton.hsm.auth.totp.Totp;
import io.craton.hsm.auth.totp.TotpEnrolment;
import io.craton.hsm.auth.totp.TotpSecrets;
import io.craton.hsm.core.Octets;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Signs in operators. Each attempt is counted in the replicated state before the credentials are checked. The provider
 * then authenticates the user, the groups are mapped to roles, and a session is opened or a code is requested. A
 * sign-in that began on one node can continue on any other. Every successful step issues a new token, which prevents
 * session fixation. Thread-safe.
 */
public final class SignInService {
    private final OperatorState state;
    private final Settings settings;
    private final TotpSecrets secrets;
    private final Clock clock;
    private final SecureRandom random;

    /**
     * @param cluster the name that authenticator apps show
     * @param rules applied to sessions each time they are used
     */
    public record Settings(String cluster, SecondFactorPolicy policy, SessionTimeouts sessions, AccessRules rules) {
        /** Without access rules: a session keeps the roles with which it was opened. */
        public Settings(String cluster, SecondFactorPolicy policy, SessionTimeouts sessions) {
            this(cluster, policy, sessions, new AccessRules(OperatorSettings.BLANK));
        }

        public Settings(String cluster, AccessRules rules) {
            this(
                    cluster,
                    rules.settings().policy().secondFactor(),
                    rules.settings().policy().sessions(),
                    rules);
        }
    }

    public SignInService(
            OperatorState state, Settings settings, TotpSecrets secrets, Clock clock, SecureRandom random) {
        this.state = state;
        this.settings = settings;
        this.secrets = secrets;
        this.clock = clock;
        this.random = random;
    }

    /** Checks the first factor. The caller closes {@code credentials}. */
    public <C extends Credentials> SignIn signIn(
            Authenticator<C> provider, RoleMapping mapping, C credentials, SourceAddress source) {
        return signIn(provider, mapping, settings.policy(), credentials, source);
    }

    /** Checks the first factor, with a specific policy for the second factor. */
    public <C extends Credentials> SignIn signIn(
            Authenticator<C> provider,
            RoleMapping mapping,
            SecondFactorPolicy policy,
            C credentials,
            SourceAddress source) {
        Optional<OperatorId> name = claimedName(provider.provider(), credentials);
        if (isLockedOut(name, source)) {
            return lockedOut(name, source);
        }
        return switch (provider.identify(credentials)) {
            case Identification.Refused(var refusal) -> {
                if (refusal.reason() == Reason.PENDING || refusal.reason() == Reason.ASKED_TOO_OFTEN) {
                    returnAttempt(source);
                }
                yield new SignIn.Refused(refusal);
            }
            case Identification.Identified(Identity identity) -> {
                SignIn admitted = admit(identity, mapping, policy, source);
                yield identity.id().equals(BreakGlass.ID) ? unlessRotated(admitted, provider, credentials) : admitted;
            }
        };
    }

    /** A rotation ends only the sessions that exist. One that was opened just after it must not keep the old password's access. */
    private <C extends Credentials> SignIn unlessRotated(SignIn admitted, Authenticator<C> provider, C credentials) {
        if (admitted instanceof SignIn.Accepted(Operator _, SessionToken token)
                && provider.identify(credentials) instanceof Identification.Refused(var refusal)) {
            try (token) {
                signOut(token);
            }
            return new SignIn.Refused(refusal);
        }
        return admitted;
    }

    /** Failures with an invalid name count only against the source. */
    private static Optional<OperatorId> claimedName(String provider, Credentials credentials) {
        return credentials instanceof NameAndPassword it && OperatorId.isName(it.name())
                ? Optional.of(new OperatorId(provider, it.name()))
                : Optional.empty();
    }

    private SignIn admit(Identity identity, RoleMapping mapping, SecondFactorPolicy policy, SourceAddress source) {
        Set<Role> roles = mapping.rolesOf(identity).names();
        if (roles.isEmpty()) {
            return new SignIn.Refused(SignInRefusal.noRole(identity));
        }
        boolean exempt = identity.id().equals(BreakGlass.ID);
        SignInState now = state.current();
        boolean enrolled = now.secondFactor(identity.id()).isPresent();
        Membership groups = Membership.of(settings.rules().revision(), identity.groups(), mapping, now.roomForGroups());
        if (!exempt && (enrolled || policy.requires(roles))) {
            return askForCode(identity, roles, groups, enrolled, source);
        }
        Operator operator = new Operator(
                identity.id(), roles, exempt ? SecondFactorUse.EXEMPT : SecondFactorUse.NOT_REQUIRED, groups);
        SessionToken token = SessionToken.random(random);
        CommandResult<SignInEvent, Fault> decision = state.submit(new SignInCommand.OpenSession(
                clock.millis(), token.hash(), operator, source.text(), identity.session(), settings.sessions()));
        return decision instanceof CommandResult.Refused(Fault fault)
                ? SignIn.refused(reasonOf(fault), operator.id() + ": " + fault)
                : new SignIn.Accepted(operator, token);
    }

    private SignIn askForCode(
            Identity identity, Set<Role> roles, Membership groups, boolean enrolled, SourceAddress source) {
        SessionToken pending = SessionToken.random(random);
        CommandResult<SignInEvent, Fault> decision = state.submit(new SignInCommand.StartSignIn(
                clock.millis(), pending.hash(), identity.id(), roles, source.text(), identity.session(), groups));
        if (decision instanceof CommandResult.Refused(Fault fault)) {
            return SignIn.refused(reasonOf(fault), identity.id() + ": " + fault);
        }
        return enrolled ? new SignIn.SecondFactorNeeded(pending) : new SignIn.EnrolmentNeeded(pending);
    }

    /**
     * Generates a secret for an operator who has none; the first valid code confirms it. Another call replaces the
     * secret. Returns empty if the pending sign-in has expired or the operator has a second factor.
     */
    public Optional<TotpEnrolment> enrol(SessionToken pending) {
        Octets hash = pending.hash();
        Optional<PendingSignIn> signIn = state.current().pending(hash, clock.millis());
        if (signIn.isEmpty()) {
            return Optional.empty();
        }
        OperatorId operator = signIn.get().operator();
        byte[] secret = Totp.newSecret(random);
        try {
            CommandResult<SignInEvent, Fault> decision = state.submit(
                    new SignInCommand.PrepareEnrolment(clock.millis(), hash, secrets.seal(operator, secret)));
            return decision instanceof CommandResult.Accepted<?, ?>
                    ? Optional.of(TotpEnrolment.of(settings.cluster(), operator, secret))
                    : Optional.empty();
        } finally {
            Arrays.fill(secret, (byte) 0);
        }
    }

    /** Whether the code that completes a sign-in would enrol a second factor. */
    public boolean isEnrolling(SessionToken pending) {
        return state.current()
                .pending(pending.hash(), clock.millis())
                .flatMap(PendingSignIn::enrolment)
                .isPresent();
    }

    /** Checks the code that completes a sign-in or confirms an enrolment. The caller wipes {@code code}. */
    public SignIn finish(SessionToken pending, char[] code, SourceAddress source) {
        Octets hash = pending.hash();
        Optional<PendingSignIn> signIn = state.current().pending(hash, clock.millis());
        if (signIn.isEmpty()) {
            return isLockedOut(Optional.empty(), source)
                    ? lockedOut(Optional.empty(), source)
                    : SignIn.refused(Reason.NOT_PENDING, "no pending sign-in for this code");
        }
        Optional<OperatorId> name = signIn.map(PendingSignIn::operator);
        if (state.submit(
                        new SignInCommand.CountCode(clock.millis(), signIn.get().operator(), source.text()))
                instanceof CommandResult.Refused<?, ?>) {
            return lockedOut(name, source);
        }
        OptionalLong step = stepOf(signIn.get(), code);
        if (step.isEmpty()) {
            return SignIn.refused(Reason.WRONG_CODE, signIn.get().operator() + ": wrong or used code");
        }
        SessionToken session = SessionToken.random(random);
        CommandResult<SignInEvent, Fault> decision = state.submit(new SignInCommand.FinishSignIn(
                clock.millis(), hash, step.getAsLong(), session.hash(), settings.sessions()));
        if (decision instanceof CommandResult.Refused(Fault fault)) {
            return SignIn.refused(reasonOf(fault), signIn.get().operator() + ": " + fault);
        }
        return new SignIn.Accepted(signIn.get().completed(), session);
    }

    private OptionalLong stepOf(PendingSignIn signIn, char[] code) {
        SignInState now = state.current();
        Optional<SecondFactor> enrolled = now.secondFactor(signIn.operator());
        Optional<Octets> sealed = enrolled.map(SecondFactor::sealedSecret).or(signIn::enrolment);
        if (sealed.isEmpty()) {
            return OptionalLong.empty();
        }
        byte[] secret = secrets.open(signIn.operator(), sealed.get());
        try {
            return Totp.accept(
                    secret,
                    code,
                    clock.instant(),
                    enrolled.map(SecondFactor::lastStep).orElse(0L));
        } finally {
            Arrays.fill(secret, (byte) 0);
        }
    }

    /** The operator of an active session. Resets the session's idle timer. */
    public Optional<Operator> operator(SessionToken token) {
        // The session is checked first, because using it would hide that it has exceeded a shortened idle limit.
        return peek(token)
                .filter(_ -> state.submit(new SignInCommand.UseSession(clock.millis(), token.hash()))
                        instanceof CommandResult.Accepted<?, ?>);
    }

    /** Like {@link #operator}, but does not reset the idle timer. */
    public Optional<Operator> peek(SessionToken token) {
        return session(state.current(), token.hash()).map(SignInSession::operator);
    }

    private Optional<SignInSession> session(SignInState now, Octets token) {
        long atMillis = clock.millis();
        return now.session(token, atMillis).flatMap(session -> settings.rules().apply(session, atMillis));
    }

    /** Returns the token hashes whose sessions have ended. */
    public Set<Octets> ended(Set<Octets> tokens) {
        SignInState now = state.current();
        return tokens.stream().filter(token -> session(now, token).isEmpty()).collect(Collectors.toUnmodifiableSet());
    }

    /** Whether {@code operator} has enrolled a second factor. */
    public boolean hasSecondFactor(OperatorId operator) {
        return state.current().secondFactor(operator).isPresent();
    }

    /** Ends the sessions that a provider has logged out, on all nodes. */
    public void end(SignInCommand.EndProviderSessions ended) {
        if (state.submit(ended) instanceof CommandResult.Refused(Fault fault)) {
            throw new IllegalStateException("ending sessions is never refused: " + fault);
        }
    }

    /** Deletes expired sessions and pending sign-ins. */
    public void sweep() {
        if (state.submit(new SignInCommand.Sweep(clock.millis())) instanceof CommandResult.Refused(Fault fault)) {
            throw new IllegalStateException("a sweep is never refused: " + fault);
        }
    }

    public void signOut(SessionToken token) {
        CommandResult<SignInEvent, Fault> decision = state.submit(new SignInCommand.EndSession(token.hash()));
        if (decision instanceof CommandResult.Refused(Fault fault)) {
            throw new IllegalStateException("ending a session is never refused: " + fault);
        }
    }

    private boolean isLockedOut(Optional<OperatorId> name, SourceAddress source) {
        return state.submit(new SignInCommand.CountAttempt(clock.millis(), name, source.text()))
                instanceof CommandResult.Refused<?, ?>;
    }

    /** Polling is normal in the device flow and must not count as a failure. */
    private void returnAttempt(SourceAddress source) {
        if (state.submit(new SignInCommand.ReturnAttempt(source.text()))
                instanceof CommandResult.Refused(Fault fault)) {
            throw new IllegalStateException("returning an attempt is never refused: " + fault);
        }
    }

    private static SignIn lockedOut(Optional<OperatorId> name, SourceAddress source) {
        return SignIn.refused(
                Reason.LOCKED_OUT, name.map(OperatorId::toString).orElse("(no name)") + " from " + source.text());
    }

    private static Reason reasonOf(Fault fault) {
        return switch (fault) {
            case LOCKED_OUT -> Reason.LOCKED_OUT;
            case SECOND_FACTOR_NEEDED, NOT_ENROLLED, ENROLLED -> Reason.NO_SECOND_FACTOR;
            case REPLAYED -> Reason.WRONG_CODE;
            case UNKNOWN, DUPLICATE -> Reason.NOT_PENDING;
            case FULL -> Reason.NOT_RECORDED;
            case BREAK_GLASS -> Reason.UNKNOWN_NAME;
        };
    }
}

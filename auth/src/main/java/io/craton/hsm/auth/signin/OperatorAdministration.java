package io.craton.hsm.auth.signin;

import io.craton.hsm.auth.CommandResult;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.settings.AccessRules;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.auth.state.OperatorState;
import io.craton.hsm.auth.state.SignInCommand;
import io.craton.hsm.auth.state.SignInCommand.Fault;
import io.craton.hsm.auth.state.SignInEvent;
import io.craton.hsm.auth.state.SignInSession;
import io.craton.hsm.auth.state.SignInState;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.secret.PasswordVerifier;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Lets security officers list operators and manage their sign-ins. Each change is committed before the call returns,
 * and its result says whether there was anything to change. The caller must check the officer's permission.
 * Calls block, and throw {@link OperatorState.OperatorStateUnavailableException} if no majority answers.
 * Thread-safe.
 */
public final class OperatorAdministration {
    /** Enough to tell the sessions of one operator apart. */
    private static final int ID_HEX_DIGITS = 12;

    private final OperatorState state;
    private final Clock clock;

    private final AccessRules rules;

    /** A register that shows sessions with the roles with which they were opened. */
    public OperatorAdministration(OperatorState state, Clock clock) {
        this(state, clock, new AccessRules(OperatorSettings.BLANK));
    }

    public OperatorAdministration(OperatorState state, Clock clock, AccessRules rules) {
        this.rules = rules;
        this.state = state;
        this.clock = clock;
    }

    /**
     * An operator for whom the cluster has any state.
     *
     * @param id the operator; the {@linkplain OperatorId#folded folded} name if only a lockout is known
     * @param failures failed attempts since the last success; 0 after an hour without one
     * @param lockedUntilMillis empty if the name is not locked
     * @param secondFactor whether a second factor is enrolled
     */
    public record Entry(
            OperatorId id,
            List<SignedIn> sessions,
            int failures,
            OptionalLong lockedUntilMillis,
            boolean secondFactor) {
        public Entry {
            sessions = List.copyOf(sessions);
        }
    }

    /** @param id a prefix of the token's hash; it identifies the session without revealing the token */
    public record SignedIn(String id, SignInSession session) {}

    /**
     * At most {@code limit} operators after {@code after}, sorted by provider and name.
     *
     * @param others are listed even if the cluster has no sign-in state for them
     */
    public List<Entry> list(Optional<OperatorId> after, int limit, Set<OperatorId> others) {
        SignInState now = state.current();
        long atMillis = clock.millis();
        Map<OperatorId, List<SignedIn>> sessions = sessions(now, atMillis);
        TreeSet<OperatorId> known = new TreeSet<>(sessions.keySet());
        known.addAll(others);
        known.addAll(now.secondFactors().keySet());
        addLocked(now, atMillis, known);
        return after.map(from -> known.tailSet(from, false)).orElse(known).stream()
                .limit(limit)
                .map(id -> entry(now, atMillis, id, sessions.getOrDefault(id, List.of())))
                .toList();
    }

    /** The current sessions and lock of one operator. */
    public Entry find(OperatorId id) {
        SignInState now = state.current();
        long atMillis = clock.millis();
        return entry(now, atMillis, id, sessions(now, atMillis).getOrDefault(id, List.of()));
    }

    private Map<OperatorId, List<SignedIn>> sessions(SignInState now, long atMillis) {
        Map<OperatorId, List<SignedIn>> sessions = new TreeMap<>();
        now.sessions()
                .forEach((token, stored) -> rules.apply(stored, atMillis)
                        .ifPresent(session -> sessions.computeIfAbsent(
                                        session.operator().id(), _ -> new ArrayList<>())
                                .add(new SignedIn(shortId(token), session))));
        return sessions;
    }

    private static String shortId(Octets token) {
        return token.toHex().substring(0, ID_HEX_DIGITS);
    }

    /**
     * A lockout applies to every spelling of a name. It gets its own entry only if no listed operator has that name.
     */
    private static void addLocked(SignInState now, long atMillis, TreeSet<OperatorId> known) {
        TreeSet<OperatorId> spellings = new TreeSet<>();
        known.forEach(id -> spellings.add(id.folded()));
        now.names().keySet().stream()
                .filter(name -> now.lockedUntil(name, atMillis).isPresent() && !spellings.contains(name))
                .forEach(known::add);
    }

    private static Entry entry(SignInState now, long atMillis, OperatorId id, List<SignedIn> sessions) {
        return new Entry(
                id,
                sessions,
                now.failures(id, atMillis),
                now.lockedUntil(id, atMillis),
                now.secondFactor(id).isPresent());
    }

    /** Resets the failed sign-in counter for all spellings of a name. */
    public boolean unlock(OperatorId name) {
        return done(state.submit(new SignInCommand.UnlockName(name)));
    }

    /** Ends all sessions of the operator, and sign-ins that are waiting for a code. */
    public boolean endSessions(OperatorId operator) {
        return done(state.submit(new SignInCommand.EndSessionsOf(operator)));
    }

    /** Deletes the second factor and ends the operator's sessions. */
    public boolean resetSecondFactor(OperatorId operator) {
        return done(state.submit(new SignInCommand.ResetSecondFactor(operator)));
    }

    /** Creates the break-glass account, unless it has ever existed. Returns whether it did so. */
    public boolean createBreakGlass(PasswordVerifier verifier) {
        return state.submit(new SignInCommand.CreateBreakGlass(clock.millis(), verifier))
                instanceof CommandResult.Accepted<?, ?>;
    }

    /** Replaces the break-glass password, enables the account and ends its sessions. */
    public void rotateBreakGlass(PasswordVerifier verifier) {
        requireAccepted(state.submit(new SignInCommand.RotateBreakGlass(clock.millis(), verifier)));
    }

    /** Deletes the break-glass password, and ends the account's sessions. */
    public boolean disableBreakGlass() {
        return done(state.submit(new SignInCommand.DisableBreakGlass(clock.millis())));
    }

    /** Whether anything has changed. */
    private static boolean done(CommandResult<SignInEvent, Fault> decision) {
        requireAccepted(decision);
        return !decision.events().isEmpty();
    }

    private static void requireAccepted(CommandResult<SignInEvent, Fault> decision) {
        if (decision instanceof CommandResult.Refused(Fault fault)) {
            throw new IllegalStateException("unexpected refusal to revoke access: " + fault);
        }
    }
}

package io.craton.hsm.auth.state;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.core.Octets;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The replicated state of operators. Immutable; only {@link SignInMachine#evolve} creates new states. Sessions and
 * pending sign-ins are keyed by the SHA-256 of their tokens.
 */
public record SignInState(
        PSortedMap<Octets, SignInSession> sessions,
        PSortedMap<Octets, PendingSignIn> pending,
        PSortedMap<OperatorId, Attempts> names,
        PSortedMap<String, Attempts> sources,
        PSortedMap<OperatorId, SecondFactor> secondFactors,
        Optional<BreakGlass> breakGlass) {

    public static final SignInState BLANK = new SignInState(
            TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), Optional.empty());

    /** The session for a token hash, unless it has expired. */
    public Optional<SignInSession> session(Octets token, long atMillis) {
        return Optional.ofNullable(sessions.get(token)).filter(session -> !session.isOver(atMillis));
    }

    /** The pending sign-in for a token hash, unless it has expired. */
    public Optional<PendingSignIn> pending(Octets token, long atMillis) {
        return Optional.ofNullable(pending.get(token)).filter(signIn -> !signIn.isOver(atMillis));
    }

    /** How many more groups can be recorded in sessions and pending sign-ins. */
    public int roomForGroups() {
        return SignInLimits.MAX_RECORDED_GROUPS
                - Stream.concat(
                                sessions.values().stream()
                                        .map(session -> session.operator().groups()),
                                pending.values().stream().map(PendingSignIn::groups))
                        .mapToInt(groups -> groups.digests().size())
                        .sum();
    }

    public Optional<SecondFactor> secondFactor(OperatorId operator) {
        return Optional.ofNullable(secondFactors.get(operator));
    }

    /** The current failure counter for all spellings of a name. */
    public int failures(OperatorId name, long atMillis) {
        Attempts attempts = names.getOrDefault(name.folded(), Attempts.NONE);
        return atMillis - attempts.lastMillis() >= SignInLimits.FORGET_MILLIS ? 0 : attempts.count();
    }

    /** The end of the lockout for all spellings of a name. Empty if it is not locked. */
    public OptionalLong lockedUntil(OperatorId name, long atMillis) {
        Attempts attempts = names.getOrDefault(name.folded(), Attempts.NONE);
        long opensMillis = attempts.openAgainMillis(SignInLimits.MAX_NAME_FAILURES);
        return attempts.count() >= SignInLimits.MAX_NAME_FAILURES
                        && atMillis < opensMillis
                        && !name.equals(BreakGlass.ID)
                ? OptionalLong.of(opensMillis)
                : OptionalLong.empty();
    }

    SignInState withSessions(PSortedMap<Octets, SignInSession> changed) {
        return new SignInState(changed, pending, names, sources, secondFactors, breakGlass);
    }

    SignInState withPending(PSortedMap<Octets, PendingSignIn> changed) {
        return new SignInState(sessions, changed, names, sources, secondFactors, breakGlass);
    }

    SignInState withNames(PSortedMap<OperatorId, Attempts> changed) {
        return new SignInState(sessions, pending, changed, sources, secondFactors, breakGlass);
    }

    SignInState withSources(PSortedMap<String, Attempts> changed) {
        return new SignInState(sessions, pending, names, changed, secondFactors, breakGlass);
    }

    SignInState withSecondFactors(PSortedMap<OperatorId, SecondFactor> changed) {
        return new SignInState(sessions, pending, names, sources, changed, breakGlass);
    }

    SignInState withBreakGlass(BreakGlass changed) {
        return new SignInState(sessions, pending, names, sources, secondFactors, Optional.of(changed));
    }
}

package io.craton.hsm.auth.state;

import io.craton.hsm.auth.CommandResult;
import io.craton.hsm.auth.Identity.ProviderSession;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.state.SignInCommand.Fault;
import io.craton.hsm.auth.state.SignInEvent.End;
import io.craton.hsm.core.Octets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * The state machine for the sign-ins of operators. It is a pure function: the same state and command produce the same
 * events.
 */
public final class SignInMachine {
    private SignInMachine() {}

    /** Decides {@code command}. The state changes only through the returned events. */
    public static CommandResult<SignInEvent, Fault> decide(SignInState state, SignInCommand command) {
        return switch (command) {
            case SignInCommand.CountAttempt it -> countAttempt(state, it);
            case SignInCommand.CountCode it -> countCode(state, it);
            case SignInCommand.ReturnAttempt it -> CommandResult.accepted(new SignInEvent.AttemptReturned(it.source()));
            case SignInCommand.StartSignIn it -> startSignIn(state, it);
            case SignInCommand.PrepareEnrolment it -> prepareEnrolment(state, it);
            case SignInCommand.FinishSignIn it -> finishSignIn(state, it);
            case SignInCommand.OpenSession it -> openSession(state, it);
            case SignInCommand.UseSession it -> useSession(state, it);
            case SignInCommand.EndSession it -> endSessions(state, token -> token.equals(it.session()), End.SIGNED_OUT);
            case SignInCommand.EndSessionsOf it -> endAllOf(state, it.operator());
            case SignInCommand.EndProviderSessions it -> endProviderSessions(state, it);
            case SignInCommand.ConfirmGroups it -> confirmGroups(state, it);
            case SignInCommand.EndDirectorySessions it -> endSessions(state, it.sessions()::contains, End.PROVIDER);
            case SignInCommand.Sweep it -> sweep(state, it.atMillis());
            case SignInCommand.UnlockName it ->
                state.names().containsKey(it.name().folded())
                        ? CommandResult.accepted(
                                new SignInEvent.NameUnlocked(it.name().folded()))
                        : CommandResult.accepted();
            case SignInCommand.ResetSecondFactor it -> resetSecondFactor(state, it.operator());
            case SignInCommand.CreateBreakGlass it ->
                state.breakGlass().isPresent()
                        ? CommandResult.refused(Fault.BREAK_GLASS)
                        : CommandResult.accepted(new SignInEvent.BreakGlassCreated(it.atMillis(), it.verifier()));
            case SignInCommand.RotateBreakGlass it ->
                changeBreakGlass(state, new SignInEvent.BreakGlassCreated(it.atMillis(), it.verifier()));
            case SignInCommand.DisableBreakGlass it ->
                state.breakGlass()
                                .filter(account -> account.verifier().isEmpty())
                                .isPresent()
                        ? CommandResult.accepted()
                        : changeBreakGlass(state, new SignInEvent.BreakGlassDisabled(it.atMillis()));
        };
    }

    private static CommandResult<SignInEvent, Fault> changeBreakGlass(SignInState state, SignInEvent change) {
        List<SignInEvent> events = new ArrayList<>(List.of(change));
        events.addAll(
                endings(state, session -> session.operator().id().equals(BreakGlass.ID), _ -> false, End.OFFICER));
        return new CommandResult.Accepted<>(events);
    }

    /** The state after {@code event}. */
    public static SignInState evolve(SignInState state, SignInEvent event) {
        return SignInEvolution.evolve(state, event);
    }

    /**
     * Attempts are not counted while a name or source is locked, so an attacker cannot extend the lockout. The
     * break-glass account is never locked, even if its source is; otherwise anyone at the same address could keep it
     * locked. Its password is too strong to guess, and cheap to check.
     */
    private static CommandResult<SignInEvent, Fault> countAttempt(SignInState state, SignInCommand.CountAttempt it) {
        if (it.name().filter(BreakGlass.ID::equals).isPresent() && isSourceLocked(state, it.source(), it.atMillis())) {
            return CommandResult.accepted();
        }
        long nameOpens = it.name()
                .filter(name -> !name.equals(BreakGlass.ID))
                .map(name -> state.names().getOrDefault(name.folded(), Attempts.NONE))
                .map(attempts -> attempts.openAgainMillis(SignInLimits.MAX_NAME_FAILURES))
                .orElse(Long.MIN_VALUE);
        return it.atMillis() < nameOpens || isSourceLocked(state, it.source(), it.atMillis())
                ? CommandResult.refused(Fault.LOCKED_OUT)
                : counted(it.atMillis(), it.name(), it.source());
    }

    private static CommandResult<SignInEvent, Fault> countCode(SignInState state, SignInCommand.CountCode it) {
        Attempts ofName = state.names().getOrDefault(it.name().folded(), Attempts.NONE);
        return isLocked(ofName, SignInLimits.MAX_NAME_FAILURES, it.atMillis())
                        || isSourceLocked(state, it.source(), it.atMillis())
                ? CommandResult.refused(Fault.LOCKED_OUT)
                : counted(it.atMillis(), Optional.of(it.name()), it.source());
    }

    private static boolean isSourceLocked(SignInState state, String source, long atMillis) {
        Attempts ofSource = state.sources().getOrDefault(source, Attempts.NONE);
        return isLocked(ofSource, SignInLimits.MAX_SOURCE_FAILURES, atMillis);
    }

    private static boolean isLocked(Attempts attempts, int limit, long atMillis) {
        return attempts.count() >= limit && atMillis < attempts.openAgainMillis(limit);
    }

    private static CommandResult<SignInEvent, Fault> counted(long atMillis, Optional<OperatorId> name, String source) {
        return CommandResult.accepted(new SignInEvent.AttemptCounted(atMillis, name.map(OperatorId::folded), source));
    }

    private static CommandResult<SignInEvent, Fault> startSignIn(SignInState state, SignInCommand.StartSignIn it) {
        if (state.pending().containsKey(it.pending()) || state.sessions().containsKey(it.pending())) {
            return CommandResult.refused(Fault.DUPLICATE);
        }
        List<SignInEvent> events = new ArrayList<>();
        if (state.pending().size() >= SignInLimits.MAX_PENDING) {
            oldest(state.pending(), PendingSignIn::startedMillis)
                    .ifPresent(token -> events.add(new SignInEvent.PendingDropped(List.of(token))));
        }
        events.add(new SignInEvent.SignInStarted(
                it.pending(),
                new PendingSignIn(
                        it.operator(),
                        it.roles(),
                        it.source(),
                        it.provider(),
                        it.atMillis(),
                        Optional.empty(),
                        it.groups())));
        return new CommandResult.Accepted<>(events);
    }

    private static CommandResult<SignInEvent, Fault> prepareEnrolment(
            SignInState state, SignInCommand.PrepareEnrolment it) {
        Optional<PendingSignIn> pending = state.pending(it.pending(), it.atMillis());
        if (pending.isEmpty()) {
            return CommandResult.refused(Fault.UNKNOWN);
        }
        Optional<Fault> fault = enrolmentRefusal(state, pending.get().operator());
        return fault.isPresent()
                ? CommandResult.refused(fault.get())
                : CommandResult.accepted(new SignInEvent.EnrolmentPrepared(it.pending(), it.sealedSecret()));
    }

    private static Optional<Fault> enrolmentRefusal(SignInState state, OperatorId operator) {
        if (state.secondFactor(operator).isPresent()) {
            return Optional.of(Fault.ENROLLED);
        }
        return state.secondFactors().size() >= SignInLimits.MAX_OPERATORS ? Optional.of(Fault.FULL) : Optional.empty();
    }

    private static CommandResult<SignInEvent, Fault> finishSignIn(SignInState state, SignInCommand.FinishSignIn it) {
        Optional<PendingSignIn> found = state.pending(it.pending(), it.atMillis());
        if (found.isEmpty()) {
            return CommandResult.refused(Fault.UNKNOWN);
        }
        PendingSignIn pending = found.get();
        Optional<SecondFactor> enrolled = state.secondFactor(pending.operator());
        SignInEvent factor;
        // A sign-in that is enrolling has shown a code of its own secret, which proves nothing about another one.
        if (enrolled.isPresent() && pending.enrolment().isEmpty()) {
            if (it.step() <= enrolled.get().lastStep()) {
                return CommandResult.refused(Fault.REPLAYED);
            }
            factor = new SignInEvent.SecondFactorShown(pending.operator(), it.step());
        } else {
            Optional<Fault> fault = enrolmentRefusal(state, pending.operator());
            if (fault.isPresent() || pending.enrolment().isEmpty()) {
                return CommandResult.refused(fault.orElse(Fault.NOT_ENROLLED));
            }
            factor = new SignInEvent.SecondFactorEnrolled(
                    pending.operator(), pending.enrolment().get(), it.step());
        }
        SignInSession session = new SignInSession(
                pending.completed(),
                pending.source(),
                pending.provider(),
                it.timeouts(),
                it.atMillis(),
                it.atMillis(),
                pending.startedMillis());
        return open(state, it.session(), session, Optional.of(it.pending()), List.of(factor));
    }

    private static CommandResult<SignInEvent, Fault> openSession(SignInState state, SignInCommand.OpenSession it) {
        boolean breakGlass = it.operator().id().equals(BreakGlass.ID);
        if (breakGlass && state.breakGlass().flatMap(BreakGlass::verifier).isEmpty()) {
            return CommandResult.refused(Fault.BREAK_GLASS);
        }
        if (!breakGlass
                && (it.operator().secondFactor() != SecondFactorUse.NOT_REQUIRED
                        || state.secondFactor(it.operator().id()).isPresent())) {
            return CommandResult.refused(Fault.SECOND_FACTOR_NEEDED);
        }
        SignInSession session = new SignInSession(
                it.operator(), it.source(), it.provider(), it.timeouts(), it.atMillis(), it.atMillis());
        List<SignInEvent> before =
                breakGlass ? List.of(new SignInEvent.BreakGlassUsed(it.atMillis(), it.source())) : List.of();
        return open(state, it.session(), session, Optional.empty(), before);
    }

    private static CommandResult<SignInEvent, Fault> open(
            SignInState state,
            Octets token,
            SignInSession session,
            Optional<Octets> finished,
            List<SignInEvent> before) {
        if (state.sessions().containsKey(token) || state.pending().containsKey(token)) {
            return CommandResult.refused(Fault.DUPLICATE);
        }
        List<SignInEvent> events = new ArrayList<>(before);
        List<Map.Entry<Octets, SignInSession>> own = state.sessions().entrySet().stream()
                .filter(entry -> entry.getValue()
                        .operator()
                        .id()
                        .equals(session.operator().id()))
                .toList();
        if (own.size() >= SignInLimits.MAX_SESSIONS_PER_OPERATOR) {
            own.stream()
                    .min(Comparator.comparingLong(entry -> entry.getValue().openedMillis()))
                    .ifPresent(
                            entry -> events.add(new SignInEvent.SessionsEnded(List.of(entry.getKey()), End.TOO_MANY)));
        } else if (state.sessions().size() >= SignInLimits.MAX_SESSIONS) {
            return CommandResult.refused(Fault.FULL);
        }
        events.add(new SignInEvent.SessionOpened(
                token, session, session.operator().id().folded(), finished));
        return new CommandResult.Accepted<>(events);
    }

    private static CommandResult<SignInEvent, Fault> useSession(SignInState state, SignInCommand.UseSession it) {
        Optional<SignInSession> session = state.session(it.session(), it.atMillis());
        if (session.isEmpty()) {
            return CommandResult.refused(Fault.UNKNOWN);
        }
        return it.atMillis() - session.get().seenMillis() < SignInLimits.SEEN_GRAIN_MILLIS
                ? CommandResult.accepted()
                : CommandResult.accepted(new SignInEvent.SessionSeen(it.session(), it.atMillis()));
    }

    private static CommandResult<SignInEvent, Fault> endSessions(SignInState state, Predicate<Octets> which, End end) {
        List<Octets> ended = state.sessions().keySet().stream().filter(which).toList();
        return ended.isEmpty()
                ? CommandResult.accepted()
                : CommandResult.accepted(new SignInEvent.SessionsEnded(ended, end));
    }

    private static CommandResult<SignInEvent, Fault> endAllOf(SignInState state, OperatorId operator) {
        return new CommandResult.Accepted<>(endings(
                state,
                session -> session.operator().id().equals(operator),
                pending -> pending.operator().equals(operator),
                End.OFFICER));
    }

    /** The subject and the session id must each match if they are given. A command with neither ends nothing. */
    private static CommandResult<SignInEvent, Fault> endProviderSessions(
            SignInState state, SignInCommand.EndProviderSessions it) {
        if (it.subject().isEmpty() && it.sessionId().isEmpty()) {
            return CommandResult.accepted();
        }
        Predicate<Optional<ProviderSession>> named = provider -> provider.filter(session -> session.issuer()
                                .equals(it.issuer())
                        && it.subject().map(session.subject()::equals).orElse(true)
                        && it.sessionId()
                                .map(id ->
                                        session.sessionId().filter(id::equals).isPresent())
                                .orElse(true))
                .isPresent();
        return new CommandResult.Accepted<>(endings(
                state,
                session -> named.test(session.provider()),
                pending -> named.test(pending.provider()),
                End.PROVIDER));
    }

    private static CommandResult<SignInEvent, Fault> sweep(SignInState state, long atMillis) {
        return new CommandResult.Accepted<>(
                endings(state, session -> session.isOver(atMillis), pending -> pending.isOver(atMillis), End.EXPIRED));
    }

    /** Several nodes may ask the directory. An answer never replaces that to a later question. */
    private static CommandResult<SignInEvent, Fault> confirmGroups(SignInState state, SignInCommand.ConfirmGroups it) {
        List<Octets> older = tokens(state.sessions(), session -> session.confirmedMillis() < it.atMillis()).stream()
                .filter(it.sessions()::contains)
                .toList();
        return older.isEmpty()
                ? CommandResult.accepted()
                : CommandResult.accepted(new SignInEvent.GroupsConfirmed(older, it.atMillis(), it.groups()));
    }

    private static List<SignInEvent> endings(
            SignInState state, Predicate<SignInSession> session, Predicate<PendingSignIn> pending, End end) {
        List<Octets> ended = tokens(state.sessions(), session);
        List<Octets> dropped = tokens(state.pending(), pending);
        List<SignInEvent> events = new ArrayList<>();
        if (!ended.isEmpty()) {
            events.add(new SignInEvent.SessionsEnded(ended, end));
        }
        if (!dropped.isEmpty()) {
            events.add(new SignInEvent.PendingDropped(dropped));
        }
        return events;
    }

    private static <V> List<Octets> tokens(Map<Octets, V> map, Predicate<V> which) {
        return map.entrySet().stream()
                .filter(entry -> which.test(entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static <V> Optional<Octets> oldest(Map<Octets, V> map, ToLongFunction<V> age) {
        return map.entrySet().stream()
                .min(Comparator.comparingLong(entry -> age.applyAsLong(entry.getValue())))
                .map(Map.Entry::getKey);
    }

    private static CommandResult<SignInEvent, Fault> resetSecondFactor(SignInState state, OperatorId operator) {
        List<SignInEvent> events = new ArrayList<>();
        if (state.secondFactor(operator).isPresent()) {
            events.add(new SignInEvent.SecondFactorReset(operator));
        }
        events.addAll(endAllOf(state, operator).events());
        return new CommandResult.Accepted<>(events);
    }
}

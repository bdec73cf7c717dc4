package io.craton.hsm.core.token;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.ResidencyName;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.token.TokenCommand.PinUse;
import io.craton.hsm.core.token.TokenEvent.Cause;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The state machine of a token. It is a pure function: the same state and command produce the same events on every
 * node. A retry gets the first result, unless that result only records a counted PIN attempt. A late retry whose result
 * was evicted is refused, and so is a different request with the number of an earlier one.
 */
public final class TokenMachine {
    private TokenMachine() {}

    /** Accepted without events if the request is new, and otherwise its first result or a refusal. */
    public static Decision<TokenEvent> earlier(TokenState state, Cause cause) {
        return decide(state, new TokenCommand.FindResult(cause), _ -> Decision.unchanged());
    }

    /**
     * Decides {@code command}. The state changes only through the returned events.
     *
     * @param objects decides a new request about objects
     */
    public static Decision<TokenEvent> decide(
            TokenState state, TokenCommand command, Function<TokenCommand.OfObjects, Decision<TokenEvent>> objects) {
        if (command instanceof TokenCommand.Requested requested) {
            Optional<RecordedResult> earlier = state.resultOf(requested.cause().request());
            if (earlier.isPresent()) {
                Decision<TokenEvent> again =
                        earlier.get().again(requested.cause().content());
                if (!(again instanceof Decision.Repeated<TokenEvent>(Result.TryCounted(), boolean _))) {
                    return attached(state, requested, again);
                }
            }
            if (earlier.isEmpty() && state.hasForgotten(requested.cause().request())) {
                return Decision.refused(Fault.DEVICE_ERROR);
            }
        }
        return switch (command) {
            case TokenCommand.InitializeToken it ->
                it.blank()
                        ? initialize(state, it)
                        : afterRightPin(state, it.cause(), Role.SECURITY_OFFICER, initialize(state, it));
            case TokenCommand.CountPinTry it -> countTry(state, it);
            case TokenCommand.FailPinTry it -> failTry(state, it);
            case TokenCommand.LogIn it -> afterRightPin(state, it.cause(), it.role(), logIn(state, it));
            case TokenCommand.LogInWithoutPin it -> logInWithoutPin(state, it);
            case TokenCommand.ChangeUnattended it ->
                afterRightPin(state, it.cause(), Role.USER, UnattendedDecisions.change(state, it));
            case TokenCommand.RestrictUnattended it -> UnattendedDecisions.restrict(state, it);
            case TokenCommand.LogInForUse it ->
                afterRightPin(state, it.cause(), Role.USER, ContextLogins.logIn(state, it));
            case TokenCommand.SpendLogin it -> ContextLogins.spend(state, it);
            case TokenCommand.LogOut it -> logOut(state, it);
            case TokenCommand.SetUserPin it -> setUserPin(state, it);
            case TokenCommand.ChangePin it -> afterRightPin(state, it.cause(), it.role(), changePin(state, it));
            case TokenCommand.OpenSession it -> openSession(state, it);
            case TokenCommand.CloseSession it -> closeSession(state, it);
            case TokenCommand.CloseParkedSession(SessionHandle session, RequestId by) ->
                state.hasSession(by.application(), session)
                        ? Decision.accepted(new TokenEvent.SessionClosed(new Cause(by, 0), session), Result.NOTHING)
                        : Decision.unchanged();
            case TokenCommand.CloseAllSessions it ->
                state.application(it.application()).isEmpty()
                        ? Decision.unchanged()
                        : Decision.accepted(new TokenEvent.AllSessionsClosed(it.cause()), Result.NOTHING);
            case TokenCommand.Attach it -> attach(state, it);
            case TokenCommand.Detach it -> detach(state, it);
            case TokenCommand.End it -> end(state, it);
            case TokenCommand.EvictApplication it ->
                state.application(it.application()).isEmpty()
                        ? Decision.unchanged()
                        : Decision.accepted(
                                new TokenEvent.ApplicationEvicted(it.application(), it.by()), Result.NOTHING);
            case TokenCommand.EvictSession it ->
                state.ownerOf(it.session())
                        .map(owner -> Decision.<TokenEvent>accepted(
                                new TokenEvent.SessionEvicted(owner, it.session(), it.by()), Result.NOTHING))
                        .orElseGet(Decision::unchanged);
            case TokenCommand.UnlockPin it -> TokenRecovery.unlockPin(state, it);
            case TokenCommand.BlankToken it -> TokenRecovery.blank(state, it);
            case TokenCommand.OfDeletion it -> TokenDeletions.decide(state, it);
            case TokenCommand.CreateToken it -> TokenManagement.create(state, it);
            case TokenCommand.ConfigureToken it -> TokenManagement.configure(state, it);
            case TokenCommand.ReserveEncryptions it -> EncryptionLedger.reserve(state, it);
            case TokenCommand.FindResult _ -> Decision.unchanged();
            case TokenCommand.OfObjects it -> objects.apply(it);
        };
    }

    /**
     * An application that has moved retries its requests on the new node. If the retry opens a session, the new node
     * uses it without contacting the token again. The token must therefore record this node now, or the end of the
     * previous residency would close the session.
     */
    private static Decision<TokenEvent> attached(
            TokenState state, TokenCommand.Requested command, Decision<TokenEvent> again) {
        return command instanceof TokenCommand.OpenSession it
                        && again instanceof Decision.Repeated<TokenEvent>(Result.Session first, boolean _)
                        && state.hasSession(it.application(), first.handle())
                        && !isAttached(state, it.application(), it.node())
                ? arrived(state, it.application(), it.node(), Optional.empty(), first)
                : again;
    }

    /**
     * Records that the application is on the node, with the given event or a separate one. Also ends its residencies
     * from before a restart of that node, because nothing else would.
     */
    private static Decision<TokenEvent> arrived(
            TokenState state, ApplicationId application, String node, Optional<TokenEvent> by, Result result) {
        List<TokenEvent> events = new ArrayList<>();
        events.add(by.orElseGet(() -> new TokenEvent.ApplicationAttached(application, node)));
        state.application(application).stream()
                .flatMap(app -> app.nodes().stream())
                .filter(earlier -> ResidencyName.endedWithRestart(earlier, node))
                .forEach(earlier -> events.add(new TokenEvent.ApplicationDetached(application, earlier)));
        return new Decision.Accepted<>(List.copyOf(events), result);
    }

    private static boolean isAttached(TokenState state, ApplicationId application, String node) {
        return state.application(application)
                .filter(app -> app.nodes().contains(node))
                .isPresent();
    }

    /** The state after {@code event}. */
    public static TokenState evolve(TokenState state, TokenEvent event) {
        return TokenEvolution.evolve(state, event);
    }

    private static Decision<TokenEvent> initialize(TokenState state, TokenCommand.InitializeToken it) {
        if (state.blockingSessionCount() > 0) {
            return Decision.refused(Fault.SESSION_EXISTS);
        }
        if (state.deletion().isPresent()) {
            return Decision.refused(Fault.ACTION_PROHIBITED);
        }
        if (it.blank() && state.identity().isPresent()) {
            // Another request initialised the token first, and this request's SO PIN was never checked.
            return Decision.refused(Fault.PIN_INCORRECT);
        }
        if (it.label().getBytes(StandardCharsets.UTF_8).length > TokenLimits.MAX_LABEL_BYTES) {
            return Decision.refused(Fault.ARGUMENTS_BAD);
        }
        return TokenManagement.replacing(
                state,
                it.cause().request(),
                List.of(new TokenEvent.TokenInitialized(it.cause(), it.label(), it.serial(), it.soPin())));
    }

    private static Decision<TokenEvent> countTry(TokenState state, TokenCommand.CountPinTry it) {
        if (state.identity().isEmpty()) {
            return Decision.refused(Fault.TOKEN_NOT_INITIALIZED);
        }
        Optional<Fault> fault = mayUsePin(state, it.application(), it.use());
        if (fault.isPresent()) {
            return Decision.refused(fault.get());
        }
        Role role = roleOf(it.use());
        OwnerId owner = it.application().owner();
        Optional<PinRecord> pin = state.pin(role, owner);
        if (pin.isEmpty()) {
            boolean isRevoked = state.applicationPin(owner).isPresent();
            return Decision.refused(isRevoked ? Fault.PIN_LOCKED : Fault.USER_PIN_NOT_INITIALIZED);
        }
        if (isCounted(state, it.cause().request())) {
            return new Decision.Accepted<>(List.of(), new Result.TryCounted());
        }
        if (pin.get().isLockedFor(owner)) {
            return it.use() instanceof PinUse.ForUse
                    ? Decision.accepted(new TokenEvent.LockedOut(it.cause()), new Result.Failed(Fault.PIN_LOCKED))
                    : Decision.refused(Fault.PIN_LOCKED);
        }
        return Decision.accepted(new TokenEvent.PinTryCounted(it.cause(), role, it.limit()), new Result.TryCounted());
    }

    /**
     * Records nothing for an application that ended while its PIN was being checked, because the record would recreate
     * it permanently.
     */
    private static Decision<TokenEvent> failTry(TokenState state, TokenCommand.FailPinTry it) {
        Result failed = new Result.Failed(Fault.PIN_INCORRECT);
        return isCounted(state, it.cause().request())
                ? Decision.accepted(new TokenEvent.PinTryFailed(it.cause()), failed)
                : new Decision.Accepted<>(List.of(), failed);
    }

    /** A retry is not counted again if its first attempt was counted but interrupted. */
    private static boolean isCounted(TokenState state, RequestId request) {
        return state.resultOf(request)
                .map(RecordedResult::result)
                .filter(Result.TryCounted.class::isInstance)
                .isPresent();
    }

    /**
     * Wraps a decision that follows a correct PIN. If the decision is a refusal, for example because the session was
     * closed in the meantime, the attempt must not count against the owner.
     */
    private static Decision<TokenEvent> afterRightPin(
            TokenState state, Cause cause, Role role, Decision<TokenEvent> decision) {
        OwnerId owner = cause.request().application().owner();
        boolean isCounted =
                state.pin(role, owner).filter(pin -> pin.triesOf(owner) > 0).isPresent();
        return isCounted && decision instanceof Decision.Refused<TokenEvent>(Fault fault, var _)
                ? Decision.accepted(new TokenEvent.PinProved(cause, role, fault), new Result.Failed(fault))
                : decision;
    }

    /** The role whose PIN a use is about. */
    private static Role roleOf(PinUse use) {
        return switch (use) {
            case PinUse.ForLogin(SessionHandle _, Role role) -> role;
            case PinUse.ForUse(SessionHandle _) -> Role.USER;
            case PinUse.ForUnattended() -> Role.USER;
            case PinUse.ForChange(SessionHandle _, Role role) -> role;
            case PinUse.ForInitialization() -> Role.SECURITY_OFFICER;
        };
    }

    private static Optional<Fault> mayUsePin(TokenState state, ApplicationId application, PinUse use) {
        return switch (use) {
            case PinUse.ForLogin(SessionHandle session, Role role) -> mayLogIn(state, application, session, role);
            case PinUse.ForUse(SessionHandle session) -> ContextLogins.refusal(state, application, session);
            case PinUse.ForChange(SessionHandle session, Role _) -> needsReadWrite(state, application, session);
            case PinUse.ForInitialization() ->
                state.blockingSessionCount() > 0 ? Optional.of(Fault.SESSION_EXISTS) : Optional.empty();
            case PinUse.ForUnattended() -> Optional.empty();
        };
    }

    private static Optional<Fault> mayLogIn(
            TokenState state, ApplicationId application, SessionHandle session, Role role) {
        if (!state.hasSession(application, session)) {
            return Optional.of(Fault.SESSION_HANDLE_INVALID);
        }
        Optional<Role> present = state.login(application);
        if (present.isPresent()) {
            return Optional.of(
                    present.get() == role ? Fault.USER_ALREADY_LOGGED_IN : Fault.USER_ANOTHER_ALREADY_LOGGED_IN);
        }
        boolean readOnly = state.application(application)
                .filter(ApplicationState::hasReadOnlySession)
                .isPresent();
        return role == Role.SECURITY_OFFICER && readOnly
                ? Optional.of(Fault.SESSION_READ_ONLY_EXISTS)
                : Optional.empty();
    }

    private static Decision<TokenEvent> logIn(TokenState state, TokenCommand.LogIn it) {
        Optional<Fault> fault = mayLogIn(state, it.application(), it.session(), it.role());
        if (fault.isPresent()) {
            return Decision.refused(fault.get());
        }
        return Decision.accepted(new TokenEvent.LoggedIn(it.cause(), it.role(), it.loginKey(), false), Result.NOTHING);
    }

    private static Decision<TokenEvent> logInWithoutPin(TokenState state, TokenCommand.LogInWithoutPin it) {
        Optional<Fault> fault = mayLogIn(state, it.application(), it.session(), Role.USER);
        if (fault.isPresent()) {
            return Decision.refused(fault.get());
        }
        // A revocation ends the application's logins, so it must not come back this way. A locked PIN is no obstacle.
        if (state.applicationPin(it.application().owner())
                .filter(own -> own.pin().isEmpty())
                .isPresent()) {
            return Decision.refused(Fault.PIN_LOCKED);
        }
        return state.unattended().isEmpty() || it.loginKey().isEmpty()
                ? Decision.refused(Fault.USER_NOT_LOGGED_IN)
                : Decision.accepted(
                        new TokenEvent.LoggedIn(it.cause(), Role.USER, it.loginKey(), true), Result.NOTHING);
    }

    private static Decision<TokenEvent> logOut(TokenState state, TokenCommand.LogOut it) {
        if (!state.hasSession(it.application(), it.session())) {
            return Decision.refused(Fault.SESSION_HANDLE_INVALID);
        }
        if (state.login(it.application()).isEmpty()) {
            return Decision.refused(Fault.USER_NOT_LOGGED_IN);
        }
        return Decision.accepted(new TokenEvent.LoggedOut(it.cause()), Result.NOTHING);
    }

    private static Decision<TokenEvent> setUserPin(TokenState state, TokenCommand.SetUserPin it) {
        Optional<Fault> fault = needsReadWrite(state, it.application(), it.session());
        if (fault.isPresent()) {
            return Decision.refused(fault.get());
        }
        if (!state.login(it.application()).equals(Optional.of(Role.SECURITY_OFFICER))) {
            return Decision.refused(Fault.USER_NOT_LOGGED_IN);
        }
        return Decision.accepted(new TokenEvent.PinSet(it.cause(), Role.USER, it.wrapped()), Result.NOTHING);
    }

    private static Decision<TokenEvent> changePin(TokenState state, TokenCommand.ChangePin it) {
        Optional<Fault> fault = needsReadWrite(state, it.application(), it.session());
        if (fault.isPresent()) {
            return Decision.refused(fault.get());
        }
        OwnerId owner = it.application().owner();
        TokenEvent changed = state.applicationPin(owner)
                .filter(_ -> it.role() == Role.USER)
                .<TokenEvent>map(own -> new TokenEvent.UnattendedChanged(
                        it.cause(), new UnattendedChange.PinSet(owner, own.application(), it.wrapped()), true))
                .orElseGet(() -> new TokenEvent.PinSet(it.cause(), it.role(), it.wrapped()));
        return Decision.accepted(changed, Result.NOTHING);
    }

    private static Decision<TokenEvent> openSession(TokenState state, TokenCommand.OpenSession it) {
        if (state.identity().isEmpty()) {
            return Decision.refused(Fault.TOKEN_NOT_INITIALIZED);
        }
        if (!state.hasRoomForSession(it.application())) {
            return Decision.refused(Fault.SESSION_COUNT);
        }
        if (!it.readWrite() && state.login(it.application()).equals(Optional.of(Role.SECURITY_OFFICER))) {
            return Decision.refused(Fault.SESSION_READ_WRITE_SO_EXISTS);
        }
        SessionHandle handle = SessionHandle.of(state.slot(), state.sessionCounter() + 1);
        return arrived(
                state,
                it.application(),
                it.node(),
                Optional.of(new TokenEvent.SessionOpened(it.cause(), handle, it.readWrite(), it.node())),
                new Result.Session(handle));
    }

    private static Decision<TokenEvent> closeSession(TokenState state, TokenCommand.CloseSession it) {
        return state.hasSession(it.application(), it.session())
                ? Decision.accepted(new TokenEvent.SessionClosed(it.cause(), it.session()), Result.NOTHING)
                : Decision.refused(Fault.SESSION_HANDLE_INVALID);
    }

    private static Decision<TokenEvent> attach(TokenState state, TokenCommand.Attach it) {
        if (!state.hasSession(it.application(), it.session())) {
            return Decision.refused(Fault.SESSION_HANDLE_INVALID);
        }
        return isAttached(state, it.application(), it.node())
                ? Decision.unchanged()
                : arrived(state, it.application(), it.node(), Optional.empty(), Result.NOTHING);
    }

    /** Also removes an application without any node, which has only attempted a PIN. */
    private static Decision<TokenEvent> detach(TokenState state, TokenCommand.Detach it) {
        boolean known = state.application(it.application())
                .filter(app -> app.nodes().isEmpty() || app.nodes().contains(it.node()))
                .isPresent();
        return known
                ? Decision.accepted(new TokenEvent.ApplicationDetached(it.application(), it.node()), Result.NOTHING)
                : Decision.unchanged();
    }

    private static Decision<TokenEvent> end(TokenState state, TokenCommand.End it) {
        Optional<ApplicationState> known = state.application(it.application());
        if (known.isEmpty()) {
            return Decision.unchanged();
        }
        Collection<String> nodes =
                known.get().nodes().isEmpty() ? List.of(it.node()) : known.get().nodes();
        List<TokenEvent> events = nodes.stream()
                .<TokenEvent>map(node -> new TokenEvent.ApplicationDetached(it.application(), node))
                .toList();
        return new Decision.Accepted<>(events, Result.NOTHING);
    }

    /** Who may write token objects: a read-write session, and for private objects a logged-in user (PKCS#11 3.2, section 5.6). */
    public static Optional<Fault> mayWrite(
            TokenState state, ApplicationId application, SessionHandle session, boolean isPrivate) {
        Optional<Fault> fault = needsReadWrite(state, application, session);
        if (fault.isPresent()) {
            return fault;
        }
        return isPrivate && !state.login(application).equals(Optional.of(Role.USER))
                ? Optional.of(Fault.USER_NOT_LOGGED_IN)
                : Optional.empty();
    }

    private static Optional<Fault> needsReadWrite(TokenState state, ApplicationId application, SessionHandle session) {
        if (!state.hasSession(application, session)) {
            return Optional.of(Fault.SESSION_HANDLE_INVALID);
        }
        return state.isReadWrite(application, session) ? Optional.empty() : Optional.of(Fault.SESSION_READ_ONLY);
    }
}

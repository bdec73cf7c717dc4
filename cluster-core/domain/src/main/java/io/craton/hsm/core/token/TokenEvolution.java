package io.craton.hsm.core.token;

import io.craton.hsm.core.device.DeviceEntry;
import io.craton.hsm.core.device.DeviceLedger;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.token.TokenEvent.Cause;
import io.craton.hsm.core.token.TokenState.Identity;
import io.craton.hsm.core.token.TokenState.Initialization;
import io.craton.hsm.core.usage.UsageLedger;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.pcollections.TreePMap;

/** Applies events to the state of a token. Never fails, because a persisted event must always apply. */
final class TokenEvolution {
    private TokenEvolution() {}

    static TokenState evolve(TokenState state, TokenEvent event) {
        return switch (event) {
            case TokenEvent.TokenInitialized it -> initialized(state, it);
            case TokenEvent.PinTryCounted it ->
                remember(
                        state.withPin(
                                it.role(),
                                app(it.cause()).owner(),
                                pin -> pin.withLimit(it.limit())
                                        .counted(app(it.cause()).owner())),
                        it.cause(),
                        new Result.TryCounted());
            case TokenEvent.PinTryFailed it -> remember(state, it.cause(), new Result.Failed(Fault.PIN_INCORRECT));
            case TokenEvent.PinProved it -> pinProved(state, it);
            case TokenEvent.LoggedIn it -> loggedIn(state, it);
            case TokenEvent.LoggedInForUse it -> loggedInForUse(state, it);
            case TokenEvent.LoginSpent it ->
                update(state, it.application(), app -> app.withLoginSpent(it.use(), it.input()));
            case TokenEvent.LockedOut it -> loggedOut(state, it.cause(), new Result.Failed(Fault.PIN_LOCKED));
            case TokenEvent.LoggedOut it -> loggedOut(state, it.cause(), Result.NOTHING);
            case TokenEvent.PinSet it -> pinSet(state, it);
            case TokenEvent.PinUnlocked it -> TokenRecovery.unlocked(state, it.role());
            case TokenEvent.UnattendedChanged it -> unattendedChanged(state, it);
            case TokenEvent.TokenBlanked _ -> TokenRecovery.blanked(state);
            case TokenEvent.TokenDeleted it -> TokenDeletions.marked(state, Optional.of(it.deletion()));
            case TokenEvent.TokenUndeleted _ -> TokenDeletions.marked(state, Optional.empty());
            case TokenEvent.TokenConfigured it -> configured(state, it);
            case TokenEvent.SessionOpened it -> sessionOpened(state, it);
            case TokenEvent.SessionsRenumbered it -> state.withSessionCounter(it.counter());
            case TokenEvent.SessionClosed it -> sessionClosed(state, it);
            case TokenEvent.AllSessionsClosed it ->
                remember(update(state, app(it.cause()), ApplicationState::withoutSessions), it.cause(), Result.NOTHING)
                        .restamped();
            case TokenEvent.ApplicationAttached it -> update(state, it.application(), app -> app.attachedTo(it.node()));
            case TokenEvent.ApplicationDetached it -> detached(state, it);
            case TokenEvent.ApplicationEvicted it ->
                state.withApplications(state.applications().minus(it.application()))
                        .restamped();
            case TokenEvent.SessionEvicted it ->
                update(state, it.application(), app -> app.withoutSession(it.session()))
                        .restamped();
            case TokenEvent.EncryptionsReserved it ->
                state.withEncryptions(
                        state.encryptions().with(it.key(), it.first() + it.count(), TokenLimits.MAX_COUNTED_KEYS));
            case TokenEvent.KeyEvent it -> KeyEvolution.changed(state, it);
            case TokenEvent.ObjectsCreated it -> objectsCreated(state, it);
            case TokenEvent.ObjectChanged it ->
                remember(state.withObjects(List.of(it.object())), it.cause(), Result.NOTHING)
                        .restamped();
            case TokenEvent.ObjectDestroyed it ->
                remember(without(state, List.of(it.object())), it.cause(), Result.NOTHING)
                        .restamped();
            case TokenEvent.Restoring it -> TokenRestore.evolve(state, it);
            case TokenEvent.UsesReported it ->
                state.withUsage(state.usage().with(it.report(), state.objects()::containsKey));
            case TokenEvent.Resealed it -> resealed(state, it);
        };
    }

    private static TokenState initialized(TokenState state, TokenEvent.TokenInitialized it) {
        // The minimum PIN length and the policy stay, because only operators may change them.
        Identity identity = new Identity(
                it.label(),
                it.serial(),
                PinRecord.fresh(it.soPin()),
                Optional.empty(),
                state.minPinBytes(),
                state.policy());
        return TokenState.withoutObjects(
                state.slot(),
                Optional.of(identity),
                TreePMap.empty(),
                Optional.empty(),
                state.stamp() + 1,
                state.sessionCounter(),
                state.objectCounter(),
                Optional.of(new Initialization(it.cause().request(), it.cause().content())),
                state.encryptions(),
                UsageLedger.EMPTY,
                state.lifecycles().afterInitialization());
    }

    /** Nodes serve a token by its label and policy until the stamp changes. */
    private static TokenState configured(TokenState state, TokenEvent.TokenConfigured it) {
        return state.identity()
                .map(identity -> {
                    TokenState next = state.with(identity.with(it.label(), it.minPinBytes(), it.policy()));
                    return identity.label().equals(it.label())
                                    && identity.policy().equals(it.policy())
                            ? next
                            : next.restamped();
                })
                .orElse(state);
    }

    /** No result is recorded for an application that ended while its PIN was being checked. */
    private static TokenState pinProved(TokenState state, TokenEvent.PinProved it) {
        TokenState cleared = cleared(state, it.role(), it.cause());
        return state.application(app(it.cause())).isPresent()
                ? remember(cleared, it.cause(), new Result.Failed(it.refusal()))
                : cleared;
    }

    private static TokenState cleared(TokenState state, Role role, Cause cause) {
        return state.withPin(
                role, app(cause).owner(), pin -> pin.cleared(app(cause).owner()));
    }

    private static TokenState unattendedChanged(TokenState state, TokenEvent.UnattendedChanged it) {
        TokenState proved =
                it.isAfterPin() ? remember(cleared(state, Role.USER, it.cause()), it.cause(), Result.NOTHING) : state;
        return UnattendedDecisions.evolve(proved, it.change());
    }

    private static TokenState loggedIn(TokenState state, TokenEvent.LoggedIn it) {
        TokenState cleared = it.isWithoutPin() ? state : cleared(state, it.role(), it.cause());
        TokenState loggedIn =
                update(cleared, app(it.cause()), app -> app.withLogin(Optional.of(it.role()), it.isWithoutPin()));
        return remember(loggedIn.withLoginKey(Optional.of(it.loginKey())), it.cause(), Result.NOTHING)
                .restamped();
    }

    private static TokenState loggedInForUse(TokenState state, TokenEvent.LoggedInForUse it) {
        ContextLogin login = new ContextLogin(it.session(), it.key(), it.atMillis(), Optional.empty());
        TokenState cleared = cleared(state, Role.USER, it.cause());
        return remember(
                update(cleared, app(it.cause()), app -> app.withContextLogin(it.use(), login)),
                it.cause(),
                Result.NOTHING);
    }

    private static TokenState loggedOut(TokenState state, Cause cause, Result result) {
        return remember(update(state, app(cause), app -> app.withLogin(Optional.empty(), false)), cause, result)
                .restamped();
    }

    private static TokenState pinSet(TokenState state, TokenEvent.PinSet it) {
        TokenState next = state.identity()
                .map(identity -> state.with(identity.withPin(it.role(), PinRecord.fresh(it.wrapped()))))
                .orElse(state);
        return remember(next, it.cause(), Result.NOTHING);
    }

    private static TokenState sessionOpened(TokenState state, TokenEvent.SessionOpened it) {
        TokenState next = update(
                state.withSessionCounter(
                        Math.max(state.sessionCounter(), it.session().counter())),
                app(it.cause()),
                app -> app.attachedTo(it.node()).withSession(it.session(), it.readWrite()));
        return remember(next, it.cause(), new Result.Session(it.session()));
    }

    /** Closing the last session logs the application out, which revokes the login from lease holders. */
    private static TokenState sessionClosed(TokenState state, TokenEvent.SessionClosed it) {
        boolean wasLoggedIn = state.login(app(it.cause())).isPresent();
        TokenState next = remember(
                update(state, app(it.cause()), app -> app.withoutSession(it.session())), it.cause(), Result.NOTHING);
        return wasLoggedIn && next.login(app(it.cause())).isEmpty() ? next.restamped() : next;
    }

    private static TokenState detached(TokenState state, TokenEvent.ApplicationDetached it) {
        Optional<ApplicationState> left = state.application(it.application()).map(app -> app.detachedFrom(it.node()));
        if (left.isEmpty()) {
            return state;
        }
        return left.get().nodes().isEmpty()
                ? state.withApplications(state.applications().minus(it.application()))
                        .restamped()
                : state.with(it.application(), left.get());
    }

    private static TokenState objectsCreated(TokenState state, TokenEvent.ObjectsCreated it) {
        List<ObjectHandle> handles =
                it.objects().stream().map(StoredObject::handle).toList();
        TokenState attributed = state.withUsage(state.usage().withCreated(handles, it.by()));
        TokenState after = stored(attributed, it.objects());
        return it.cause()
                .map(cause -> remember(after, cause, new Result.Objects(handles)))
                .orElse(after);
    }

    static TokenState without(TokenState state, List<ObjectHandle> destroyed) {
        TokenState rest = state;
        for (ObjectHandle object : destroyed) {
            DeviceLedger devices = rest.lifecycles().devices();
            devices = rest.outline(object)
                    .flatMap(StoredObject::deviceEntry)
                    .map(devices::withoutReference)
                    .orElse(devices);
            rest = rest.withoutObject(object)
                    .withLifecycles(rest.lifecycles().without(object).with(devices));
        }
        return rest;
    }

    static TokenState stored(TokenState state, List<StoredObject> written) {
        long counter = state.objectCounter();
        DeviceLedger devices = state.lifecycles().devices();
        for (StoredObject object : written) {
            Optional<DeviceEntry> before = devices.device()
                    .flatMap(_ -> state.outline(object.handle()))
                    .flatMap(StoredObject::deviceEntry);
            if (!before.equals(object.deviceEntry())) {
                devices = before.map(devices::withoutReference).orElse(devices);
                devices = object.deviceEntry().map(devices::withReference).orElse(devices);
            }
            counter = Math.max(counter, object.handle().value() >>> 1);
        }
        boolean areNew = written.stream().allMatch(it -> it.handle().value() >>> 1 > state.objectCounter());
        return (areNew ? state.withNewObjects(written) : state.withObjects(written))
                .withObjectCounter(counter)
                .withLifecycles(state.lifecycles().with(devices));
    }

    private static TokenState resealed(TokenState state, TokenEvent.Resealed it) {
        List<StoredObject> objects = it.objects().stream()
                .flatMap(object ->
                        state.stored().find(object.handle()).map(known -> object.withTerms(known.terms())).stream())
                .toList();
        return state.withObjects(objects)
                .withLoginKey(state.loginKey().map(it.loginKey()::orElse))
                .withUnattended(state.occupant()
                        .flatMap(Identity::unattended)
                        .map(kept -> it.unattendedKey().map(kept::withDataKey).orElse(kept)));
    }

    private static TokenState update(TokenState state, ApplicationId id, UnaryOperator<ApplicationState> change) {
        return state.with(id, change.apply(state.application(id).orElse(ApplicationState.NEW)));
    }

    static TokenState remember(TokenState state, Cause cause, Result result) {
        RecordedResult recorded = new RecordedResult(result, cause.content());
        return update(
                state,
                app(cause),
                app -> app.withResult(cause.request().sequence(), cause.oldestUnanswered(), recorded));
    }

    private static ApplicationId app(Cause cause) {
        return cause.request().application();
    }
}

package io.craton.hsm.core.simulation;

import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.key.KeyLifecycles;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenEvent.Cause;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/** A token's state, with the history that the checks need. Immutable. */
record TokenHistory(TokenState state, PMap<Object, Long> epochs) {
    static TokenHistory of(TokenState state) {
        return new TokenHistory(state, HashTreePMap.empty());
    }

    long epoch(Object of) {
        return epochs.getOrDefault(of, 0L);
    }

    TokenHistory after(TokenEvent event) {
        return after(event, TokenMachine.evolve(state, event));
    }

    /** @param next the state after the event */
    TokenHistory after(TokenEvent event, TokenState next) {
        PMap<Object, Long> raised = epochs;
        for (Object taken : taken(event, next)) {
            raised = raised.plus(taken, epoch(taken) + 1);
        }
        return new TokenHistory(next, raised);
    }

    /** The keys that the event changed or destroyed, and the applications whose login it ended. */
    Set<Object> taken(TokenEvent event, TokenState next) {
        Set<Object> taken = new HashSet<>();
        keyOf(event).ifPresent(taken::add);
        if (event instanceof TokenEvent.KeyEvent) {
            // Compares the states, so that the checks do not depend on what the event claims to revoke.
            state.objects().keySet().stream()
                    .filter(key -> !leased(state, key).equals(leased(next, key)))
                    .forEach(taken::add);
        }
        for (ApplicationId application : state.applications().keySet()) {
            if (state.login(application).isPresent() && next.login(application).isEmpty()) {
                taken.add(application);
            }
        }
        return taken;
    }

    /** What a lease holder relies on. */
    private static List<Object> leased(TokenState token, ObjectHandle key) {
        KeyLifecycles keys = token.lifecycles();
        return List.of(
                token.object(key), keys.states().of(key), keys.limitsOf(key).limits(), keys.limitHolderOf(key));
    }

    private static Optional<ObjectHandle> keyOf(TokenEvent event) {
        return switch (event) {
            case TokenEvent.ObjectChanged it -> Optional.of(it.object().handle());
            case TokenEvent.ObjectDestroyed it -> Optional.of(it.object());
            case TokenEvent _ -> Optional.empty();
        };
    }

    static Optional<RequestId> requestOf(TokenEvent event) {
        return causeOf(event).map(Cause::request);
    }

    private static Optional<Cause> causeOf(TokenEvent event) {
        return switch (event) {
            case TokenEvent.TokenInitialized it -> Optional.of(it.cause());
            case TokenEvent.PinTryCounted it -> Optional.of(it.cause());
            case TokenEvent.PinTryFailed it -> Optional.of(it.cause());
            case TokenEvent.PinProved it -> Optional.of(it.cause());
            case TokenEvent.LoggedIn it -> Optional.of(it.cause());
            case TokenEvent.LoggedInForUse it -> Optional.of(it.cause());
            case TokenEvent.LockedOut it -> Optional.of(it.cause());
            case TokenEvent.LoggedOut it -> Optional.of(it.cause());
            case TokenEvent.PinSet it -> Optional.of(it.cause());
            case TokenEvent.SessionOpened it -> Optional.of(it.cause());
            case TokenEvent.SessionClosed it -> Optional.of(it.cause());
            case TokenEvent.AllSessionsClosed it -> Optional.of(it.cause());
            case TokenEvent.ApplicationAttached _,
                    TokenEvent.ApplicationDetached _,
                    TokenEvent.ApplicationEvicted _,
                    TokenEvent.SessionEvicted _,
                    TokenEvent.LoginSpent _,
                    TokenEvent.EncryptionsReserved _,
                    TokenEvent.KeyStatesChanged _,
                    TokenEvent.HoldChanged _,
                    TokenEvent.ConstraintsChanged _,
                    TokenEvent.AttributesChanged _,
                    TokenEvent.Restoring _,
                    TokenEvent.LimitsChanged _,
                    TokenEvent.Duplicated _,
                    TokenEvent.DeviceLedgerChanged _,
                    TokenEvent.UsesReported _,
                    TokenEvent.SessionsRenumbered _,
                    TokenEvent.PinUnlocked _,
                    TokenEvent.UnattendedChanged _,
                    TokenEvent.KeyRotated _,
                    TokenEvent.PartsRecorded _,
                    TokenEvent.ObjectFetched _,
                    TokenEvent.KeysOutdated _,
                    TokenEvent.ObjectsDeleted _,
                    TokenEvent.ObjectsUndeleted _,
                    TokenEvent.DeletionsErased _,
                    TokenEvent.SettingsChanged _,
                    TokenEvent.CopyLinked _,
                    TokenEvent.OriginalReplaced _,
                    TokenEvent.AuthorsRecorded _,
                    TokenEvent.Converted _,
                    TokenEvent.RequestRemembered _,
                    TokenEvent.PartsDestroyed _,
                    TokenEvent.DeletionScheduled _,
                    TokenEvent.TokenConfigured _,
                    TokenEvent.TokenBlanked _,
                    TokenEvent.TokenDeleted _,
                    TokenEvent.TokenUndeleted _,
                    TokenEvent.Resealed _ -> Optional.empty();
            case TokenEvent.ObjectsCreated it -> it.cause();
            case TokenEvent.ObjectChanged it -> Optional.of(it.cause());
            case TokenEvent.KeyRequestDone it -> Optional.of(it.cause());
            case TokenEvent.ObjectDestroyed it -> Optional.of(it.cause());
        };
    }
}

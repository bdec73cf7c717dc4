package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.DeviceDecisions;
import io.craton.hsm.core.token.NewObject;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Adds the rules about keys and objects to the {@link TokenMachine}. Pure. */
public final class KeyMachine {
    private KeyMachine() {}

    /** Decides any command of a token. */
    public static Decision<TokenEvent> decide(TokenState state, TokenCommand command, ObjectReader reader) {
        return TokenMachine.decide(state, command, it -> decideObjects(state, it, reader));
    }

    private static Decision<TokenEvent> decideObjects(
            TokenState state, TokenCommand.OfObjects command, ObjectReader reader) {
        return switch (command) {
            case TokenCommand.CreateObjects it ->
                DeviceDecisions.admitted(state, it.objects(), createObjects(new TokenKeys(state, reader), it));
            case TokenCommand.ChangeKey it -> decideKey(state, it, reader).decision();
            case TokenCommand.Duplicate it -> KeyStateDecisions.duplicate(state, it.object(), it.isBackup());
            case TokenCommand.ReportUses it ->
                state.identity().isEmpty() || state.usage().has(it.report())
                        ? Decision.unchanged()
                        : Decision.<TokenEvent>accepted(new TokenEvent.UsesReported(it.report()), Result.NOTHING)
                                .followedBy(new OverlapDecisions(new TokenKeys(state, reader)).postponing(it.report()));
            case TokenCommand.ChangeObject it -> changeObject(new TokenKeys(state, reader), it);
            case TokenCommand.DestroyObject it -> destroyObject(new TokenKeys(state, reader), it);
        };
    }

    /** As {@link #decide(TokenState, TokenCommand, ObjectReader)}, with what the answer to the command needs. */
    public static KeyDecision decideKey(TokenState state, TokenCommand.ChangeKey command, ObjectReader reader) {
        return KeyTransaction.decide(new TokenKeys(state, reader), command);
    }

    private static Decision<TokenEvent> createObjects(TokenKeys keys, TokenCommand.CreateObjects it) {
        boolean anyPrivate = it.objects().stream().anyMatch(NewObject::isPrivate);
        PartDecisions.Creator creator = new PartDecisions.Creator(it.by(), it.grants(), Optional.of(it.cause()));
        return TokenMachine.mayWrite(keys.state(), it.application(), it.session(), anyPrivate)
                .map(Decision::<TokenEvent>refused)
                .orElseGet(() -> PartDecisions.create(keys, creator, it.objects(), Optional.empty()));
    }

    private static Decision<TokenEvent> changeObject(TokenKeys keys, TokenCommand.ChangeObject it) {
        TokenState state = keys.state();
        if (!state.hasSession(it.application(), it.session())) {
            return Decision.refused(Fault.SESSION_HANDLE_INVALID);
        }
        Optional<StoredObject> current =
                visible(state, it.application(), it.object().handle());
        if (current.isEmpty()) {
            return Decision.refused(Fault.OBJECT_HANDLE_INVALID);
        }
        Optional<KeyRefusal> stop =
                state.lifecycles().stopByOperator(it.object().handle());
        if (stop.isPresent()) {
            return Decision.refused(stop.get());
        }
        boolean isPrivate = current.get().isPrivate() || it.object().isPrivate();
        Optional<Fault> fault = TokenMachine.mayWrite(state, it.application(), it.session(), isPrivate);
        return fault.isPresent()
                ? Decision.refused(fault.get())
                : new NameDecisions(keys)
                        .changeRefusal(it.object())
                        .map(Decision::<TokenEvent>refused)
                        .orElseGet(() -> Decision.accepted(
                                new TokenEvent.ObjectChanged(it.cause(), it.object()), Result.NOTHING));
    }

    private static Decision<TokenEvent> destroyObject(TokenKeys keys, TokenCommand.DestroyObject it) {
        TokenState state = keys.state();
        if (!state.hasSession(it.application(), it.session())) {
            return Decision.refused(Fault.SESSION_HANDLE_INVALID);
        }
        Optional<StoredObject> current = visible(state, it.application(), it.object());
        if (current.isEmpty()) {
            return Decision.refused(Fault.OBJECT_HANDLE_INVALID);
        }
        Optional<KeyRefusal> protection =
                state.lifecycles().protection(it.object(), it.by().user().isOperator());
        if (protection.isPresent()) {
            return Decision.refused(protection.get());
        }
        Optional<Fault> fault = TokenMachine.mayWrite(
                state, it.application(), it.session(), current.get().isPrivate());
        return fault.isPresent()
                ? Decision.refused(fault.get())
                : keys.lossOfObject(it.object())
                        .map(Decision::<TokenEvent>refused)
                        .orElseGet(() -> destroyed(keys, it));
    }

    /** The last event only keeps the result for a retry. */
    private static Decision<TokenEvent> destroyed(TokenKeys keys, TokenCommand.DestroyObject it) {
        Decision<TokenEvent> deletion = new DeletionDecisions(keys)
                .deleteObject(it.object(), it.by())
                .followedBy(Stream.of(new TokenEvent.ObjectDestroyed(it.cause(), it.object())));
        return deletion instanceof Decision.Accepted<TokenEvent>(List<TokenEvent> events, Result _)
                ? new Decision.Accepted<>(events, Result.NOTHING)
                : deletion;
    }

    /** A private object does not exist for an application whose user is not logged in (PKCS#11 3.2, section 5.6). */
    private static Optional<StoredObject> visible(TokenState state, ApplicationId application, ObjectHandle handle) {
        return state.object(handle)
                .filter(object ->
                        !object.isPrivate() || state.login(application).equals(Optional.of(Role.USER)));
    }
}

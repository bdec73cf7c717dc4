package io.craton.hsm.core.token;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.secret.WrappedSecret;
import io.craton.hsm.core.token.TokenEvent.Cause;
import io.craton.hsm.core.token.UnattendedState.ApplicationPin;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.pcollections.TreePMap;

/** Decides and applies the changes of a token's {@link UnattendedState} state. */
final class UnattendedDecisions {
    private UnattendedDecisions() {}

    /** An operator's change, after the user PIN was verified. */
    static Decision<TokenEvent> change(TokenState state, TokenCommand.ChangeUnattended it) {
        return state.identity()
                        .filter(identity -> identity.serial().equals(it.serial()))
                        .isPresent()
                ? decide(state, new TokenEvent.UnattendedChanged(it.cause(), it.change(), true))
                : Decision.refused(Fault.ACTION_PROHIBITED);
    }

    static Decision<TokenEvent> restrict(TokenState state, TokenCommand.RestrictUnattended it) {
        return refusal(state, it.change()).isEmpty()
                        && after(state, it.change()).equals(state.unattended())
                ? Decision.unchanged()
                : decide(state, new TokenEvent.UnattendedChanged(new Cause(it.by(), 0), it.change(), false));
    }

    /** The evictions are in the same write, so no login outlasts what it depended on. */
    private static Decision<TokenEvent> decide(TokenState state, TokenEvent.UnattendedChanged event) {
        Optional<Fault> fault = refusal(state, event.change());
        if (fault.isPresent()) {
            return Decision.refused(fault.get());
        }
        List<TokenEvent> events = new ArrayList<>();
        state.applications().forEach((id, process) -> {
            if (process.login().isPresent() && endsLogin(state, event.change(), id, process)) {
                events.add(new TokenEvent.ApplicationEvicted(id, event.cause().request()));
            }
        });
        events.add(event);
        return new Decision.Accepted<>(List.copyOf(events), Result.NOTHING);
    }

    private static Optional<Fault> refusal(TokenState state, UnattendedChange change) {
        return switch (change) {
            case UnattendedChange.PinSet it -> refusal(state, it.owner(), it.application());
            case UnattendedChange.PinRevoked it -> refusal(state, it.owner(), it.application());
            case UnattendedChange.Enabled _, UnattendedChange.Disabled _, UnattendedChange.PinRemoved _ ->
                Optional.empty();
        };
    }

    private static Optional<Fault> refusal(TokenState state, OwnerId owner, String application) {
        if (application.isEmpty()
                || application.getBytes(StandardCharsets.UTF_8).length > TokenLimits.MAX_APPLICATION_NAME_BYTES) {
            return Optional.of(Fault.ARGUMENTS_BAD);
        }
        if (state.unattended().isEmpty()) {
            return Optional.of(Fault.ACTION_PROHIBITED);
        }
        boolean isFull = state.unattended().get().pins().size() >= TokenLimits.MAX_APPLICATION_PINS;
        return isFull && state.applicationPin(owner).isEmpty() ? Optional.of(Fault.DEVICE_MEMORY) : Optional.empty();
    }

    private static boolean endsLogin(
            TokenState state, UnattendedChange change, ApplicationId id, ApplicationState process) {
        return switch (change) {
            case UnattendedChange.Disabled _ ->
                process.isWithoutPin() || state.applicationPin(id.owner()).isPresent();
            case UnattendedChange.PinRevoked it -> id.owner().equals(it.owner());
            case UnattendedChange.PinRemoved it -> id.owner().equals(it.owner());
            case UnattendedChange.Enabled _, UnattendedChange.PinSet _ -> false;
        };
    }

    static TokenState evolve(TokenState state, UnattendedChange change) {
        return state.withUnattended(after(state, change));
    }

    private static Optional<UnattendedState> after(TokenState state, UnattendedChange change) {
        Optional<UnattendedState> before = state.unattended();
        return switch (change) {
            case UnattendedChange.Enabled(Octets dataKey) ->
                Optional.of(new UnattendedState(
                        dataKey, before.map(UnattendedState::pins).orElse(TreePMap.empty())));
            case UnattendedChange.Disabled() -> Optional.empty();
            case UnattendedChange.PinSet(OwnerId owner, String application, WrappedSecret wrapped) ->
                before.map(it -> it.withoutName(application)
                        .with(owner, new ApplicationPin(application, Optional.of(PinRecord.fresh(wrapped)))));
            case UnattendedChange.PinRevoked(OwnerId owner, String application) ->
                before.map(it ->
                        it.withoutName(application).with(owner, new ApplicationPin(application, Optional.empty())));
            case UnattendedChange.PinRemoved(OwnerId owner) -> before.map(it -> it.without(owner));
        };
    }
}

package io.craton.hsm.core.token;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.key.KeyLifecycles;
import io.craton.hsm.core.usage.UsageLedger;
import java.util.List;
import java.util.Optional;
import org.pcollections.TreePMap;

/** The decisions and state changes with which operators recover a token whose PINs are locked or lost. */
final class TokenRecovery {
    private TokenRecovery() {}

    static Decision<TokenEvent> unlockPin(TokenState state, TokenCommand.UnlockPin it) {
        if (state.identity().isEmpty()) {
            return Decision.refused(Fault.TOKEN_NOT_INITIALIZED);
        }
        Optional<PinRecord> pin = state.identity().get().pin(it.role());
        if (pin.isEmpty()) {
            return Decision.refused(Fault.USER_PIN_NOT_INITIALIZED);
        }
        return unlocked(state, it.role()).identity().equals(state.identity())
                ? Decision.unchanged()
                : Decision.accepted(new TokenEvent.PinUnlocked(it.role(), it.by()), Result.NOTHING);
    }

    static TokenState unlocked(TokenState state, Role role) {
        TokenState next = state.withPin(role, PinRecord::unlocked);
        return role == Role.USER ? next.withUnattended(next.unattended().map(UnattendedState::unlocked)) : next;
    }

    static Decision<TokenEvent> blank(TokenState state, TokenCommand.BlankToken it) {
        if (state.identity().isEmpty()) {
            return Decision.unchanged();
        }
        if (!state.identity().get().serial().equals(it.serial())) {
            return Decision.refused(Fault.ARGUMENTS_BAD);
        }
        return state.blockingSessionCount() > 0
                ? Decision.refused(Fault.SESSION_EXISTS)
                : TokenManagement.replacing(state, it.by(), List.of(new TokenEvent.TokenBlanked(it.by())));
    }

    /**
     * Keeps the counters, so that no handle is reused, and the encryption counts, because keys may be imported again.
     */
    static TokenState blanked(TokenState state) {
        KeyLifecycles left = state.lifecycles().afterInitialization();
        return TokenState.withoutObjects(
                state.slot(),
                Optional.empty(),
                TreePMap.empty(),
                Optional.empty(),
                state.stamp() + 1,
                state.sessionCounter(),
                state.objectCounter(),
                Optional.empty(),
                state.encryptions(),
                UsageLedger.EMPTY,
                left.with(left.devices().with(Optional.empty(), List.of(), List.of())));
    }
}

package io.craton.hsm.core.token;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.token.TokenState.Identity;
import java.util.List;
import java.util.Optional;
import org.pcollections.TreePMap;

/** Decides the deletion of a token, its return and its erasure. Until then, no other token can take its slot. Pure. */
public final class TokenDeletions {

    private TokenDeletions() {}

    /** Refused with ARGUMENTS_BAD if the slot has another token, and with ACTION_PROHIBITED if it has just changed. */
    static Decision<TokenEvent> decide(TokenState state, TokenCommand.OfDeletion command) {
        Identity token = state.occupant().orElse(null);
        if (token == null) {
            return command instanceof TokenCommand.UndeleteToken
                    ? Decision.refused(Fault.ACTION_PROHIBITED)
                    : Decision.unchanged();
        }
        if (!token.serial().equals(command.serial())) {
            return Decision.refused(Fault.ARGUMENTS_BAD);
        }
        boolean isDeleted = token.deletion().isPresent();
        return switch (command) {
            case TokenCommand.DeleteToken it -> isDeleted ? Decision.unchanged() : delete(state, it.deletion());
            case TokenCommand.UndeleteToken it -> isDeleted ? undelete(token, it) : Decision.unchanged();
            case TokenCommand.PurgeToken it -> isDeleted ? erase(it.by()) : Decision.refused(Fault.ACTION_PROHIBITED);
        };
    }

    private static Decision<TokenEvent> delete(TokenState state, TokenDeletion deletion) {
        if (state.blockingSessionCount() > 0) {
            return Decision.refused(Fault.SESSION_EXISTS);
        }
        TokenEvent event = state.stored().isEmpty()
                ? new TokenEvent.TokenBlanked(deletion.request())
                : new TokenEvent.TokenDeleted(deletion);
        return TokenManagement.replacing(state, deletion.request(), List.of(event));
    }

    private static Decision<TokenEvent> undelete(Identity token, TokenCommand.UndeleteToken it) {
        if (!TokenManagement.isValid(it.label(), 0)) {
            return Decision.refused(Fault.ARGUMENTS_BAD);
        }
        return new Decision.Accepted<>(
                List.of(
                        new TokenEvent.TokenUndeleted(it.by()),
                        new TokenEvent.TokenConfigured(it.label(), token.minPinBytes(), token.policy(), it.by())),
                Result.NOTHING);
    }

    private static Decision<TokenEvent> erase(RequestId by) {
        return Decision.accepted(new TokenEvent.TokenBlanked(by), Result.NOTHING);
    }

    /** Erases a deleted token whose time is up. */
    public static Decision<TokenEvent> eraseDue(TokenState state, KeyClock clock) {
        return state.deletion()
                .filter(it -> clock.hasReached(it.eraseMillis()))
                .map(it -> erase(it.request()))
                .orElseGet(Decision::unchanged);
    }

    static TokenState marked(TokenState state, Optional<TokenDeletion> deletion) {
        return state.occupant()
                .map(it -> state.with(it.with(it.unattended(), deletion))
                        .withApplications(TreePMap.empty())
                        .restamped())
                .orElse(state);
    }
}

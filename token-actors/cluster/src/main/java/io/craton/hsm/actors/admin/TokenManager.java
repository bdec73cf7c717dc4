package io.craton.hsm.actors.admin;

import io.craton.hsm.actors.view.TokenDetails;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.UnattendedChange;

/**
 * The part of {@link AdminService} that creates, inspects and configures tokens. Its methods block in the same way. Thread-safe.
 */
public interface TokenManager {

    Outcome<TokenDetails> inspect(SlotId slot, long deadlineNanos);

    /**
     * Creates the token in one change. The caller closes {@code token}.
     *
     * @return also PIN_LEN_RANGE, SESSION_EXISTS, and ACTION_PROHIBITED if the slot holds another token than expected
     */
    Outcome<Outcome.Unit> create(SlotId slot, NewToken token, RequestId by, long deadlineNanos);

    /** @return also TOKEN_NOT_INITIALIZED, and ACTION_PROHIBITED if the token has another serial number */
    Outcome<Outcome.Unit> configure(SlotId slot, TokenCommand.ConfigureToken settings, long deadlineNanos);

    /** @return also SESSION_EXISTS, ARGUMENTS_BAD for another serial number, and ACTION_PROHIBITED if the slot has just changed */
    Outcome<Outcome.Unit> changeDeletion(SlotId slot, TokenCommand.OfDeletion command, long deadlineNanos);

    /**
     * Makes the token unattended, or attended again. The caller closes the PIN, and afterwards evicts the application of
     * the request, for which the token keeps the result.
     *
     * @return also PIN_INCORRECT, PIN_LOCKED, USER_PIN_NOT_INITIALIZED, and ACTION_PROHIBITED if the token has another
     *     serial number
     */
    Outcome<Outcome.Unit> setUnattended(SlotId slot, UserPinProof proof, boolean isUnattended, long deadlineNanos);

    /**
     * Sets or replaces the PIN of an application, as {@link #setUnattended} makes its change.
     *
     * @return also PIN_LEN_RANGE, PIN_INVALID, ACTION_PROHIBITED if the token is attended, and DEVICE_MEMORY if it has
     *     no room
     */
    Outcome<Outcome.Unit> setApplicationPin(
            SlotId slot, UserPinProof proof, OwnerId owner, String application, Secret pin, long deadlineNanos);

    /**
     * Returns when the logins that the change ends have ended on all nodes. Idempotent.
     *
     * @return for a revocation also ACTION_PROHIBITED if the token is attended, and DEVICE_MEMORY if it has no room
     */
    Outcome<Outcome.Unit> restrict(SlotId slot, UnattendedChange.Restriction change, RequestId by, long deadlineNanos);

    /** An operator's request with the user PIN of the token that has this serial number. */
    record UserPinProof(RequestId by, String serial, Secret userPin) {}
}

package io.craton.hsm.actors.admin;

import io.craton.hsm.actors.view.TokenDetails;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.token.TokenCommand;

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
}

package io.craton.hsm.core.leader;

import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenEvent;

/**
 * The token's decision about a change.
 *
 * @param revoked whether it revoked access, so that its reply must wait for the lease holders
 */
public record ChangeOutcome(Decision<TokenEvent> decision, boolean revoked) {
    /**
     * A change that is already made may be a retry, and what its first attempt revoked may still be under a lease.
     *
     * @param mayRevoke whether this kind of change can revoke access
     */
    public boolean mustSettle(boolean mayRevoke) {
        boolean isAlreadyMade =
                decision instanceof Decision.Repeated<TokenEvent> || decision.equals(Decision.unchanged());
        return revoked || (mayRevoke && isAlreadyMade);
    }

    boolean isRefusal() {
        return switch (decision) {
            case Decision.Refused<TokenEvent> _ -> true;
            case Decision.Accepted<TokenEvent> it -> it.result() instanceof Result.Failed;
            case Decision.Repeated<TokenEvent> it -> it.result() instanceof Result.Failed;
        };
    }
}

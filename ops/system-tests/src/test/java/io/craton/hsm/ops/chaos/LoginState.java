package io.craton.hsm.ops.chaos;

import io.craton.hsm.core.token.TokenLimits;
import java.util.Optional;

/**
 * Whether an application is logged in, and the number of wrong PINs since the last correct one. A label identifies one
 * application, or several that only try wrong PINs on the same token.
 */
record LoginState(boolean loggedIn, int tries) implements ReplicatedState {
    static final LoginState START = new LoginState(false, 0);

    @Override
    public Optional<ReplicatedState> after(Observation seen) {
        return switch (seen.act()) {
            case LOGIN -> when(!loggedIn && !isLocked(), new LoginState(true, 0));
            case LOGOUT -> when(loggedIn, new LoginState(false, tries));
            case TRY -> when(!loggedIn && !isLocked(), new LoginState(false, tries + 1));
            case STATE -> when(seen.value() == (loggedIn ? 1 : 0), this);
            case STANDING -> when(seen.value() == standing(), this);
            case CREATE, FIND, GET, SET, SIGN, DESTROY, NUMBER, LEAF ->
                throw new IllegalArgumentException("not an act on a login: " + seen);
        };
    }

    private static Optional<ReplicatedState> when(boolean possible, LoginState next) {
        return possible ? Optional.of(next) : Optional.empty();
    }

    private boolean isLocked() {
        return tries == TokenLimits.MAX_PIN_TRIES_OF_OWNER;
    }

    /** The PIN status from C_GetTokenInfo: normal, count low, final try or locked. */
    private int standing() {
        if (isLocked()) {
            return 3;
        }
        if (tries == TokenLimits.MAX_PIN_TRIES_OF_OWNER - 1) {
            return 2;
        }
        return tries > 0 ? 1 : 0;
    }
}

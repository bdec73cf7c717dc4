package io.craton.hsm.core.lifecycle;

import io.craton.hsm.core.usage.UserAndTime;
import java.nio.charset.StandardCharsets;

/**
 * A change of state that an operator or a rotation made.
 *
 * @param to active, suspended, deactivated or compromised
 * @param by the time is cluster time; for a scheduled deactivation, it is when that takes effect
 * @param isPostponable whether this is the end of an overlap that nobody chose
 */
public record StateChange(KeyState to, String reason, UserAndTime by, boolean isPostponable) {
    public static final int MAX_REASON_BYTES = 256;

    public StateChange(KeyState to, String reason, UserAndTime by) {
        this(to, reason, by, false);
    }

    /** How a change applies to a key. */
    public enum Effect {
        IMMEDIATE,
        /** An activation that also overrides CKA_START_DATE. */
        EARLY_START,
        /** A deactivation that takes effect at its time, like CKA_END_DATE. */
        SCHEDULED_END,
        /** Takes back exactly this scheduled deactivation. */
        CANCELLED_END
    }

    public StateChange {
        check(to, reason);
    }

    /** @throws IllegalArgumentException if the state or the reason cannot be recorded */
    public static void check(KeyState to, String reason) {
        if (to == KeyState.PRE_ACTIVE
                || to == KeyState.DESTROYED
                || to == KeyState.DISABLED
                || to == KeyState.RESTRICTED) {
            throw new IllegalArgumentException("the state " + to.word() + " is not recorded");
        }
        if (reason.getBytes(StandardCharsets.UTF_8).length > MAX_REASON_BYTES) {
            throw new IllegalArgumentException("the reason is longer than " + MAX_REASON_BYTES + " bytes");
        }
    }

    public long atMillis() {
        return by.atMillis();
    }

    /** Whether an operator has suspended the key with this change, so that only an operator can change the state again. */
    public boolean isSuspensionByOperator() {
        return to == KeyState.SUSPENDED && by.user().isOperator();
    }
}

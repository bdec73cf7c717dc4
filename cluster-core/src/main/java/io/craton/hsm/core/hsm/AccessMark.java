package io.craton.hsm.core.hsm;

import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The principal of a call, and the reason if its policy refused the call. Only the thread that executes the call may use
 * it.
 */
public final class AccessMark {
    private final Principal principal;
    private @Nullable Denial denial;
    private @Nullable Right missingRight;
    private boolean isQueueFull;
    private boolean readsSecret;

    AccessMark(Principal principal) {
        this.principal = principal;
    }

    Principal principal() {
        return principal;
    }

    public AccessPolicy policy() {
        return principal.policy();
    }

    /** Records the reason, and returns the refusal. The call must end with a refusal, and must change nothing. */
    public <T> Outcome<T> deny(Denial reason, Fault fault) {
        denial = reason;
        return Outcome.refused(fault);
    }

    /** The same, if the reason is that one right is not granted. */
    public <T> Outcome<T> deny(Denial reason, Right missing, Fault fault) {
        missingRight = missing;
        return deny(reason, fault);
    }

    public Optional<Right> missingRight() {
        return Optional.ofNullable(missingRight);
    }

    /** Refuses a call whose application has too many calls waiting. PKCS#11 has no code of its own for that. */
    public <T> Outcome<T> refuseAsQueueIsFull() {
        isQueueFull = true;
        return Outcome.refused(Fault.DEVICE_MEMORY);
    }

    public boolean isQueueFull() {
        return isQueueFull;
    }

    /** Tells the audit log that the value which the call reads is that of a stored secret. */
    public void markAsReadOfSecret() {
        readsSecret = true;
    }

    public boolean readsSecret() {
        return readsSecret;
    }

    public Optional<Denial> denial() {
        return Optional.ofNullable(denial);
    }
}

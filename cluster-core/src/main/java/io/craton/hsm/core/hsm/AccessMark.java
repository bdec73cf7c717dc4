package io.craton.hsm.core.hsm;

import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Denial;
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

    public Optional<Denial> denial() {
        return Optional.ofNullable(denial);
    }
}

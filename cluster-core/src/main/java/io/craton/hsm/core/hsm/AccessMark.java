package io.craton.hsm.core.hsm;

import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The policy that applies to a call, and the reason if that policy refused it. Calls of operators and of the node
 * itself have no application and are unrestricted. Only the thread that executes the call may use it.
 */
public final class AccessMark {
    private @Nullable String application;
    private AccessPolicy policy = AccessPolicy.UNRESTRICTED;
    private @Nullable Denial denial;

    /** @param name the registered application, whose rate limits and counters the call uses */
    public void restrict(String name, AccessPolicy current) {
        application = name;
        policy = current;
    }

    public @Nullable String application() {
        return application;
    }

    public AccessPolicy policy() {
        return policy;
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

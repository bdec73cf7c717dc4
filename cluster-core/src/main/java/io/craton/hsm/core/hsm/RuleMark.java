package io.craton.hsm.core.hsm;

import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.object.rules.KeyRule;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Records which {@link KeyRule} rejected a call, for the logs. It is separate from the {@link Outcome}, whose format is shared with nodes of other
 * versions. Thread-safe.
 */
public final class RuleMark {
    private volatile @Nullable KeyRule rule;
    private volatile @Nullable KeyState keyState;
    private volatile @Nullable KeyRefusal keyRefusal;

    /** Turns the result of a check into an outcome, and records the violated rule. */
    public Outcome<Outcome.Unit> enforce(Optional<KeyRule> violated) {
        if (violated.isEmpty()) {
            return Outcome.OK;
        }
        rule = violated.get();
        return Outcome.refused(violated.get().fault());
    }

    /** Records the state of a key that the call uses. */
    public void noteState(KeyState state) {
        if (state != KeyState.ACTIVE) {
            keyState = state;
        }
    }

    /** The state of a key that the call used or tried to use, unless all were active. */
    public Optional<KeyState> keyState() {
        return Optional.ofNullable(keyState);
    }

    public Optional<KeyRule> violated() {
        return Optional.ofNullable(rule);
    }

    /** Records why the token has refused a request about a key, and returns the refusal. */
    public <T> Outcome<T> refuse(KeyRefusal reason) {
        keyRefusal = reason;
        return Outcome.refused(reason.fault());
    }

    public Optional<KeyRefusal> keyRefusal() {
        return Optional.ofNullable(keyRefusal);
    }
}

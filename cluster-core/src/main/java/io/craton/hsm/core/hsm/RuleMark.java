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
    private volatile boolean needsFreeName;
    private volatile int firstVersion = 1;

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

    /**
     * Makes the call create token objects only if no other key has their label or ID, which PKCS#11 does not require.
     * Keys without an ID then get a random one. Call it before the request is sent.
     */
    public void requireFreeName() {
        needsFreeName = true;
    }

    public boolean needsFreeName() {
        return needsFreeName;
    }

    /**
     * Makes the key that the call creates begin with this version, for a key whose older versions were destroyed in
     * another system. Its label must not end like that of the version. Call it before the request is sent.
     */
    public void beginWithVersion(int number) {
        firstVersion = number;
    }

    public int firstVersion() {
        return firstVersion;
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

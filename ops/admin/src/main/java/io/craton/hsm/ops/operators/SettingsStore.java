package io.craton.hsm.ops.operators;

import io.craton.hsm.auth.settings.OperatorSettings;
import java.util.function.UnaryOperator;

/**
 * Access to the replicated operator settings. Calls block, have a timeout, and throw {@link
 * io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException} if no majority answers. Thread-safe.
 */
public interface SettingsStore {
    /** The settings as of this node's replica, usually without asking another node. */
    OperatorSettings recent();

    /** The settings with every change that any node has acknowledged. */
    OperatorSettings latest();

    /**
     * Commits the result of {@code edit}, unless it is unchanged, and returns it.
     *
     * @param edit called again if another change came first; may throw to refuse the change
     */
    OperatorSettings change(UnaryOperator<OperatorSettings> edit);

    /** Like {@link #latest}, and makes every {@link #change} that is under way start again. */
    OperatorSettings fence();
}

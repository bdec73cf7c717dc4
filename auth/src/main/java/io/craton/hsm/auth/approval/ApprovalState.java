package io.craton.hsm.auth.approval;

import io.craton.hsm.auth.CommandResult;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;

/** Access to the replicated approval state. Calls block and have a timeout. Thread-safe. */
public interface ApprovalState {
    /**
     * Submits {@code command} to the cluster. If it is accepted, its events are committed when this returns.
     *
     * @throws OperatorStateUnavailableException if no majority answered in time; the command may or may not have taken
     *     effect
     */
    CommandResult<ApprovalEvent, ApprovalCommand.Fault> submit(ApprovalCommand command);

    /**
     * The state, including every change that any node acknowledged before this call.
     *
     * @throws OperatorStateUnavailableException if no majority answered in time
     */
    ChangeRequests current();

    /**
     * Like {@link #current}, but cheap enough for polling: it may lack changes that have not reached this node yet.
     *
     * @throws OperatorStateUnavailableException when no majority answered in time
     */
    default ChangeRequests recent() {
        return current();
    }
}

package io.craton.hsm.auth.state;

import io.craton.hsm.auth.CommandResult;

/** Access to the replicated state of operators. Calls block and have a timeout. Thread-safe. */
public interface OperatorState {
    /**
     * Submits {@code command} to the cluster. If it is accepted, its events are committed when this returns.
     *
     * @throws OperatorStateUnavailableException if no majority answered in time; the command may or may not have taken
     *     effect
     */
    CommandResult<SignInEvent, SignInCommand.Fault> submit(SignInCommand command);

    /**
     * The state, including every change that any node acknowledged before this call.
     *
     * @throws OperatorStateUnavailableException if no majority answered in time
     */
    SignInState current();

    /**
     * The agreed state cannot be read or changed. The usual cause is a lost majority, but not the only one: show operators the message, which
     * names the cause in lower case and without a full stop.
     */
    final class OperatorStateUnavailableException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public OperatorStateUnavailableException(String message) {
            super(message);
        }

        public OperatorStateUnavailableException(String message, Throwable cause) {
            super(message, cause);
        }
    }
}

package io.craton.hsm.ops.route;

import io.craton.hsm.auth.CommandResult;
import io.craton.hsm.auth.state.OperatorState;
import io.craton.hsm.auth.state.SignInCommand;
import io.craton.hsm.auth.state.SignInEvent;
import io.craton.hsm.auth.state.SignInMachine;
import io.craton.hsm.auth.state.SignInState;
import java.util.List;

/** The operator state of a single-node cluster. While {@code away} is set, every call fails with {@link #CAUSE}. */
public final class LocalOperators implements OperatorState {
    public static final String CAUSE = "the journal rejected the change";

    public boolean away;
    private SignInState state = SignInState.BLANK;

    @Override
    public synchronized CommandResult<SignInEvent, SignInCommand.Fault> submit(SignInCommand command) {
        CommandResult<SignInEvent, SignInCommand.Fault> decision = SignInMachine.decide(current(), command);
        if (decision instanceof CommandResult.Accepted(List<SignInEvent> events)) {
            events.forEach(event -> state = SignInMachine.evolve(state, event));
        }
        return decision;
    }

    @Override
    public synchronized SignInState current() {
        if (away) {
            throw new OperatorStateUnavailableException(CAUSE, new IllegalStateException());
        }
        return state;
    }
}

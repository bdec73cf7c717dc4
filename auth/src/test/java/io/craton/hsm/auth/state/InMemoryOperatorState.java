package io.craton.hsm.auth.state;

import io.craton.hsm.auth.CommandResult;
import java.util.ArrayList;
import java.util.List;

/** An in-memory replicated state that encodes and decodes every event, as the journal does. */
public final class InMemoryOperatorState implements OperatorState {
    private final List<SignInEvent> events = new ArrayList<>();
    private SignInState state = SignInState.BLANK;

    @Override
    public synchronized CommandResult<SignInEvent, SignInCommand.Fault> submit(SignInCommand command) {
        CommandResult<SignInEvent, SignInCommand.Fault> decision = SignInMachine.decide(state, command);
        if (decision instanceof CommandResult.Accepted(List<SignInEvent> accepted)) {
            for (SignInEvent event : accepted) {
                SignInEvent read = SignInEventCodec.decode(SignInEventCodec.encode(event));
                events.add(read);
                state = SignInMachine.evolve(state, read);
            }
        }
        return decision;
    }

    @Override
    public synchronized SignInState current() {
        return state;
    }

    public synchronized List<SignInEvent> events() {
        return List.copyOf(events);
    }

    /** The state that another node would build from the same events. */
    public synchronized SignInState replayed() {
        SignInState replay = SignInState.BLANK;
        for (SignInEvent event : events) {
            replay = SignInMachine.evolve(replay, event);
        }
        return replay;
    }
}

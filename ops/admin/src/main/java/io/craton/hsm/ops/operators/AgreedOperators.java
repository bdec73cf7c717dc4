package io.craton.hsm.ops.operators;

import io.craton.hsm.actors.agreed.AgreedKind;
import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.actors.agreed.AgreedState.Change;
import io.craton.hsm.actors.journal.PersistedType;
import io.craton.hsm.auth.CommandResult;
import io.craton.hsm.auth.state.OperatorState;
import io.craton.hsm.auth.state.SignInCommand;
import io.craton.hsm.auth.state.SignInEvent;
import io.craton.hsm.auth.state.SignInEventCodec;
import io.craton.hsm.auth.state.SignInMachine;
import io.craton.hsm.auth.state.SignInState;
import io.craton.hsm.auth.state.SignInStateCodec;
import java.time.Duration;

/** The replicated sign-in state of the operators. Thread-safe. */
public final class AgreedOperators implements OperatorState {
    public static final AgreedKind<SignInState, SignInEvent> KIND = new AgreedKind<>(
            0,
            "operators",
            SignInState.BLANK,
            SignInMachine::evolve,
            new PersistedType<>(
                    "operators.state", SignInState.class, SignInStateCodec::encode, SignInStateCodec::decode),
            new PersistedType<>(
                    "operators.event", SignInEvent.class, SignInEventCodec::encode, SignInEventCodec::decode));

    /** Longer than a failover takes. */
    private static final Duration PATIENCE = Duration.ofSeconds(8);

    private final AgreedState<SignInState, SignInEvent> state;

    public AgreedOperators(AgreedState<SignInState, SignInEvent> state) {
        this.state = state;
    }

    @Override
    public CommandResult<SignInEvent, SignInCommand.Fault> submit(SignInCommand command) {
        try {
            return state.change(PATIENCE, now -> {
                var result = SignInMachine.decide(now, command);
                return new Change<>(result.events(), result);
            });
        } catch (AgreedState.UnavailableException e) {
            throw new OperatorStateUnavailableException(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public SignInState current() {
        try {
            return state.read(PATIENCE);
        } catch (AgreedState.UnavailableException e) {
            throw new OperatorStateUnavailableException(String.valueOf(e.getMessage()), e);
        }
    }
}

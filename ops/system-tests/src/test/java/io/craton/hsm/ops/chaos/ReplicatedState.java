package io.craton.hsm.ops.chaos;

import java.util.Optional;

/** The model state of one label, against which observations are checked. */
sealed interface ReplicatedState permits KeyState, CounterState, LeafState, LoginState {
    /** The state after {@code seen} takes effect; empty if the observation is impossible in this state. */
    Optional<ReplicatedState> after(Observation seen);
}

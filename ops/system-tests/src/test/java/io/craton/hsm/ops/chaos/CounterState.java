package io.craton.hsm.ops.chaos;

import io.craton.hsm.ops.chaos.Observation.Act;
import io.craton.hsm.ops.chaos.Observation.Result;
import java.util.Optional;

/**
 * The number of objects ever created in a token or session. Each new object gets the next number, which its handle
 * reveals.
 */
record CounterState(long last) implements ReplicatedState {
    static final CounterState START = new CounterState(0);

    @Override
    public Optional<ReplicatedState> after(Observation seen) {
        if (seen.act() != Act.NUMBER) {
            throw new IllegalArgumentException("not an act on a counter: " + seen);
        }
        CounterState next = new CounterState(last + 1);
        return seen.result() == Result.UNKNOWN || seen.value() == next.last ? Optional.of(next) : Optional.empty();
    }
}

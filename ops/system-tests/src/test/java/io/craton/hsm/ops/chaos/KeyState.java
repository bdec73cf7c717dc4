package io.craton.hsm.ops.chaos;

import io.craton.hsm.ops.chaos.Observation.Result;
import java.util.Optional;

/** The state of a key whose label is used at most once: not yet created, present with a value, or destroyed. */
sealed interface KeyState extends ReplicatedState {
    enum Missing implements KeyState {
        NEVER_MADE,
        DESTROYED
    }

    record Present(long value) implements KeyState {}

    KeyState START = Missing.NEVER_MADE;

    @Override
    default Optional<ReplicatedState> after(Observation seen) {
        if (seen.result() == Result.ABSENT) {
            return this instanceof Missing ? Optional.of(this) : Optional.empty();
        }
        return switch (seen.act()) {
            case CREATE -> this == START ? Optional.of(new Present(seen.value())) : Optional.empty();
            case FIND -> seen.value() == (this instanceof Present ? 1 : 0) ? Optional.of(this) : Optional.empty();
            case GET -> equals(new Present(seen.value())) ? Optional.of(this) : Optional.empty();
            case SIGN -> this instanceof Present ? Optional.of(this) : Optional.empty();
            case SET -> this instanceof Present ? Optional.of(new Present(seen.value())) : Optional.empty();
            case DESTROY -> this instanceof Present ? Optional.of(Missing.DESTROYED) : Optional.empty();
            case NUMBER, LEAF, LOGIN, LOGOUT, TRY, STATE, STANDING ->
                throw new IllegalArgumentException("not an act on a key: " + seen);
        };
    }
}

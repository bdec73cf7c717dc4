package io.craton.hsm.actors.agreed;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Finds out afterwards whether a change that was sent, but not answered, has been made. Thread-safe. */
@FunctionalInterface
public interface OutcomeCheck {
    /**
     * Whether the change has been committed by now; empty if that cannot be read or told. A change that is still
     * under way may appear later. Changes nothing, and blocks for a few seconds at most.
     */
    Optional<Boolean> isMade();

    /** Runs {@code work}, and passes on a check for each change of an {@link AgreedState} on this thread that gets no answer. */
    static <T> T collect(Consumer<OutcomeCheck> checks, Supplier<T> work) {
        return ScopedValue.where(AgreedState.UNANSWERED, checks).call(work::get);
    }
}

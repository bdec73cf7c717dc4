package io.craton.hsm.auth;

import java.util.List;

/**
 * What a state machine of this module decides about a command: a refusal, or the events to apply.
 *
 * @param <E> the events
 * @param <F> the reasons for a refusal
 */
public sealed interface CommandResult<E, F> {
    record Refused<E, F>(F fault) implements CommandResult<E, F> {
        @Override
        public List<E> events() {
            return List.of();
        }
    }

    record Accepted<E, F>(List<E> events) implements CommandResult<E, F> {
        public Accepted {
            events = List.copyOf(events);
        }
    }

    /** Empty if nothing changes. */
    List<E> events();

    static <E, F> CommandResult<E, F> refused(F fault) {
        return new Refused<>(fault);
    }

    @SafeVarargs
    @SuppressWarnings("varargs") // The array is only copied.
    static <E, F> CommandResult<E, F> accepted(E... events) {
        return new Accepted<>(List.of(events));
    }
}

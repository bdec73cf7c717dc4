package io.craton.hsm.actors.agreed;

import io.craton.hsm.actors.journal.PersistedType;
import java.util.function.BiFunction;

/**
 * The definition of an agreed state.
 *
 * @param number identifies the state within the meta group, from 0; never reused
 * @param name part of its persistence id
 * @param evolve returns the state after an event
 */
public record AgreedKind<S, E>(
        int number,
        String name,
        S blank,
        BiFunction<S, E, S> evolve,
        PersistedType<S> stateType,
        PersistedType<E> eventType) {}

package io.craton.hsm.actors.agreed;

import io.craton.hsm.actors.journal.AgreedSnapshot;
import io.craton.hsm.actors.journal.PersistedType;
import io.craton.hsm.actors.journal.RecentChanges;
import io.craton.hsm.actors.message.Consensus;
import java.util.function.BiFunction;

/**
 * The definition of an {@link AgreedState}.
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
        PersistedType<E> eventType) {
    AgreedSnapshot<S> blankSnapshot() {
        return new AgreedSnapshot<>(blank, RecentChanges.NONE);
    }

    /** @param stored a snapshot, an event, or the ID of a change */
    AgreedSnapshot<S> after(AgreedSnapshot<S> before, Object stored) {
        return switch (stored) {
            case AgreedSnapshot<?> it -> new AgreedSnapshot<>(stateType.type().cast(it.state()), it.recent());
            case RecentChanges.ChangeId it ->
                new AgreedSnapshot<>(before.state(), before.recent().plus(it));
            default ->
                new AgreedSnapshot<>(
                        evolve.apply(before.state(), eventType.type().cast(stored)), before.recent());
        };
    }

    String persistenceId(Consensus consensus) {
        return consensus.residentId(AgreedStates.GROUP, name);
    }

    /** The state in this node's replica. It may be stale. Blocks on disk I/O. */
    public S inReplica(Consensus consensus) {
        AgreedSnapshot<S> snapshot = blankSnapshot();
        for (Object stored : consensus.history(persistenceId(consensus))) {
            snapshot = after(snapshot, stored);
        }
        return snapshot.state();
    }
}

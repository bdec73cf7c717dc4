package io.craton.hsm.ops.members;

import io.craton.hsm.actors.agreed.AgreedKind;
import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.PersistenceIds;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/**
 * An agreed state, with the functions that re-seal it after a cluster key change.
 *
 * @param reseal returns the events that re-seal values inside the state with the active key; empty if none is needed
 * @param noOpEvent returns an event that leaves the state unchanged, used to force a snapshot
 */
public record AgreedJournal<S, E>(
        AgreedState<S, E> state, AgreedKind<S, E> kind, Function<S, List<E>> reseal, Function<S, E> noOpEvent) {
    /**
     * Re-seals values where needed and takes a snapshot that supersedes the earlier events.
     *
     * @param journals the persistence IDs with outdated records that only a new snapshot can supersede
     * @return the number of values inside the state that were sealed with a former key
     */
    public long renew(Duration timeout, Collection<String> journals) throws UnavailableException {
        int former = reseal.apply(state.read(timeout)).size();
        if (former > 0 || journals.contains(PersistenceIds.resident(GroupId.META, kind.name()))) {
            state.renew(timeout, now -> {
                List<E> events = reseal.apply(now);
                return events.isEmpty() ? List.of(noOpEvent.apply(now)) : events;
            });
        }
        return former;
    }
}

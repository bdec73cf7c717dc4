package io.craton.hsm.core.table;

import io.craton.hsm.core.Octets;
import java.util.List;

/**
 * The snapshot of an actor whose state has {@link Table}s. The snapshot store saves the head and changes the records
 * in one atomic step, which also deletes the earlier snapshots and events. It stores the bytes as they are.
 *
 * @param generation counts the snapshots of the actor from 1; the store accepts only the next one
 * @param head the part of the state that is not in tables
 * @param changes none in a snapshot that was loaded
 */
public record RecordSnapshot(long generation, Octets head, RecordChanges changes) {
    public static RecordSnapshot loaded(long generation, Octets head) {
        return new RecordSnapshot(generation, head, RecordChanges.of(List.of()));
    }
}

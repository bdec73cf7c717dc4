package io.craton.hsm.core.table;

import io.craton.hsm.core.Octets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The writes and deletions that bring stored records up to date.
 *
 * @param cleared the ids of the tables whose records are all deleted first
 * @param records the new value of each key, or empty to delete it; the first byte of a key is the id of its table
 */
public record RecordChanges(List<Integer> cleared, SortedMap<Octets, Optional<Octets>> records) {
    /** The changes of all tables of one state. */
    public static RecordChanges of(List<? extends Table<?, ?>> tables) {
        RecordChanges changes = new RecordChanges(new ArrayList<>(), new TreeMap<>());
        tables.forEach(table -> table.addTo(changes));
        return changes;
    }
}

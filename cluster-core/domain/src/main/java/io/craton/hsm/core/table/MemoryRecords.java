package io.craton.hsm.core.table;

import io.craton.hsm.core.Octets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** Records on the heap. Immutable. */
public record MemoryRecords(PSortedMap<Octets, Octets> records) implements RecordSource {
    public static final MemoryRecords EMPTY = new MemoryRecords(TreePMap.empty());

    public MemoryRecords with(RecordChanges changes) {
        PSortedMap<Octets, Octets> next = records;
        for (int table : changes.cleared()) {
            next = next.minusAll(
                    next.subMap(Table.start(table), Table.start(table + 1)).keySet());
        }
        for (var change : changes.records().entrySet()) {
            next = change.getValue().isPresent()
                    ? next.plus(change.getKey(), change.getValue().get())
                    : next.minus(change.getKey());
        }
        return new MemoryRecords(next);
    }

    @Override
    public Optional<Octets> get(Octets key) {
        return Optional.ofNullable(records.get(key));
    }

    @Override
    public List<Map.Entry<Octets, Octets>> scan(Octets from, Octets to, int limit) {
        return records.subMap(from, to).entrySet().stream().limit(limit).toList();
    }
}

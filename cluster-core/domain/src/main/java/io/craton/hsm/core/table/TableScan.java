package io.craton.hsm.core.table;

import io.craton.hsm.core.Octets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Spliterators;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Merges the changes of a table with its stored records, which it reads in pages. Not thread-safe. */
final class TableScan<K, V> extends Spliterators.AbstractSpliterator<Map.Entry<K, V>> {
    /** Most scans want one or two entries, so pages start small and double. */
    private static final int FIRST_PAGE = RecordSource.MIN_SCAN_RECORDS + 1;

    private static final int LARGEST_PAGE = 256;

    private final NavigableMap<Octets, Optional<V>> changes;
    private final Octets to;
    private final Function<Octets, K> readKey;
    private final BiFunction<Octets, Octets, V> readValue;
    private final Deque<Map.Entry<Octets, Octets>> page = new ArrayDeque<>();

    /** Null when it has no more records. */
    private @Nullable RecordSource source;

    private Map.@Nullable Entry<Octets, Optional<V>> nextChange;
    private Octets unread;
    private int pageSize = FIRST_PAGE;

    TableScan(
            @Nullable RecordSource source,
            NavigableMap<Octets, Optional<V>> changes,
            Octets from,
            Octets to,
            Function<Octets, K> readKey,
            BiFunction<Octets, Octets, V> readValue) {
        super(Long.MAX_VALUE, ORDERED | NONNULL);
        this.source = source;
        this.changes = changes;
        this.nextChange = changes.ceilingEntry(from);
        this.unread = from;
        this.to = to;
        this.readKey = readKey;
        this.readValue = readValue;
    }

    @Override
    public boolean tryAdvance(Consumer<? super Map.Entry<K, V>> action) {
        while (true) {
            Map.Entry<Octets, Octets> stored = peekStored();
            Map.Entry<Octets, Optional<V>> change = nextChange;
            if (change == null
                    || change.getKey().compareTo(to) >= 0
                    || (stored != null && stored.getKey().compareTo(change.getKey()) < 0)) {
                if (stored == null) {
                    return false;
                }
                page.remove();
                action.accept(
                        Map.entry(readKey.apply(stored.getKey()), readValue.apply(stored.getKey(), stored.getValue())));
                return true;
            }
            if (stored != null && stored.getKey().equals(change.getKey())) {
                page.remove();
            }
            nextChange = changes.higherEntry(change.getKey());
            if (change.getValue().isPresent()) {
                action.accept(Map.entry(
                        readKey.apply(change.getKey()), change.getValue().get()));
                return true;
            }
        }
    }

    private Map.@Nullable Entry<Octets, Octets> peekStored() {
        if (page.isEmpty() && source != null) {
            page.addAll(source.scan(unread, to, pageSize));
            pageSize = Math.min(2 * pageSize, LARGEST_PAGE);
            if (page.size() < RecordSource.MIN_SCAN_RECORDS) {
                source = null;
            } else {
                unread = Table.successor(page.getLast().getKey());
            }
        }
        return page.peek();
    }
}

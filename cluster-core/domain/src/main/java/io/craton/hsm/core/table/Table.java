package io.craton.hsm.core.table;

import io.craton.hsm.core.Octets;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterators;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * An immutable map in the unsigned order of its encoded keys. Only the changes since the last snapshot are on the heap;
 * the rest is read from a {@link RecordSource} on demand. Iteration needs bounded memory. {@code equals} and {@code
 * hashCode} read everything.
 */
public final class Table<K, V> extends AbstractMap<K, V> {
    /** The largest id of a table. The next number is the upper bound of all keys. */
    public static final int MAX_ID = 254;

    /**
     * How a table is stored. Values are encrypted, but keys are not: they must contain no names or secrets.
     *
     * @param id unique among the tables of an actor; the first byte of each stored key
     */
    public record Layout<K, V>(
            int id,
            Function<K, byte[]> writeKey,
            Function<byte[], K> readKey,
            Function<V, byte[]> writeValue,
            Function<byte[], V> readValue) {
        public Layout {
            if (id < 0 || id > MAX_ID) {
                throw new IllegalArgumentException("table id " + id);
            }
        }

        /** For a state that does not know its codec. Its table needs {@link #withValues} before it is stored. */
        public static <K, V> Layout<K, V> ofKeys(int id, Function<K, byte[]> writeKey, Function<byte[], K> readKey) {
            return new Layout<>(id, writeKey, readKey, _ -> withoutCodec(id), _ -> withoutCodec(id));
        }

        private static <T> T withoutCodec(int id) {
            throw new IllegalStateException("table " + id + " has no codec");
        }
    }

    private final Layout<K, V> layout;

    /** Null if no stored record belongs to this table. */
    private final @Nullable RecordSource source;

    /** By stored key. An empty value hides the stored record. */
    private final PSortedMap<Octets, Optional<V>> changes;

    private final int size;

    private record Found<V>(Octets key, Optional<V> value) {}

    /** Describing a key asks for the same record several times in a row. Threads may overwrite each other's. */
    private @Nullable Found<V> lastFound;

    private Table(
            Layout<K, V> layout, @Nullable RecordSource source, PSortedMap<Octets, Optional<V>> changes, int size) {
        this.layout = layout;
        this.source = source;
        this.changes = changes;
        this.size = size;
    }

    /** An empty table. The next snapshot deletes whatever is stored under its id. */
    public static <K, V> Table<K, V> empty(Layout<K, V> layout) {
        return new Table<>(layout, null, TreePMap.empty(), 0);
    }

    /** The table of which {@code source} has {@code size} records. */
    public static <K, V> Table<K, V> stored(Layout<K, V> layout, RecordSource source, int size) {
        return new Table<>(layout, source, TreePMap.empty(), size);
    }

    /** The same content, after a snapshot of exactly this table has produced {@code saved}. */
    public Table<K, V> rebased(RecordSource saved) {
        return stored(layout, saved, size);
    }

    /** The same content, with this codec for its values. */
    public Table<K, V> withValues(Function<V, byte[]> write, Function<byte[], V> read) {
        return new Table<>(
                new Layout<>(layout.id(), layout.writeKey(), layout.readKey(), write, read), source, changes, size);
    }

    public Layout<K, V> layout() {
        return layout;
    }

    @Override
    public int size() {
        return size;
    }

    public Optional<V> find(K key) {
        Octets stored = storedKey(key);
        Optional<V> changed = changes.get(stored);
        if (changed != null) {
            return changed;
        }
        Found<V> found = lastFound;
        if (found == null || found.key.compareTo(stored) != 0) {
            found = new Found<>(stored, read(stored).map(it -> value(stored, it)));
            lastFound = found;
        }
        return found.value;
    }

    @Override
    @SuppressWarnings("unchecked") // Map allows a ClassCastException
    public @Nullable V get(Object key) {
        return find((K) key).orElse(null);
    }

    @Override
    @SuppressWarnings("unchecked") // as above
    public boolean containsKey(Object key) {
        return has(storedKey((K) key));
    }

    /** Fails as {@link #find} does if this table has an unreadable record under the stored key. */
    public void requireReadable(Octets stored) {
        if (Byte.toUnsignedInt(stored.at(0)) == layout.id()) {
            var _ = read(stored).map(it -> value(stored, it));
        }
    }

    public Table<K, V> plus(K key, V value) {
        Octets stored = storedKey(key);
        return new Table<>(layout, source, changes.plus(stored, Optional.of(value)), has(stored) ? size : size + 1);
    }

    /** Like {@link #plus} without its read, for a key that is known to be absent. */
    public Table<K, V> plusNew(K key, V value) {
        return new Table<>(layout, source, changes.plus(storedKey(key), Optional.of(value)), size + 1);
    }

    public Table<K, V> plusAll(Map<K, V> more) {
        Table<K, V> all = this;
        for (Map.Entry<K, V> entry : more.entrySet()) {
            all = all.plus(entry.getKey(), entry.getValue());
        }
        return all;
    }

    public Table<K, V> minus(K key) {
        return has(storedKey(key)) ? minusPresent(key) : this;
    }

    /** Like {@link #minus} without its read, for a key that is known to be present. */
    public Table<K, V> minusPresent(K key) {
        Octets stored = storedKey(key);
        return new Table<>(
                layout,
                source,
                source == null ? changes.minus(stored) : changes.plus(stored, Optional.empty()),
                size - 1);
    }

    /** All entries, in order. Like the other streams, it reads only as far as it is consumed. */
    public Stream<Map.Entry<K, V>> stream() {
        return between(start(layout.id()), end());
    }

    /** The entries from {@code first} (inclusive). */
    public Stream<Map.Entry<K, V>> from(K first) {
        return between(storedKey(first), end());
    }

    /** The entries after {@code last}. */
    public Stream<Map.Entry<K, V>> after(K last) {
        return between(successor(storedKey(last)), end());
    }

    /** The entries from {@code from} (inclusive) to {@code to} (exclusive). */
    public Stream<Map.Entry<K, V>> range(K from, K to) {
        return between(storedKey(from), storedKey(to));
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Map.Entry<K, V>> iterator() {
                return Spliterators.iterator(Table.this.stream().spliterator());
            }

            @Override
            public int size() {
                return size;
            }
        };
    }

    @Override
    public String toString() {
        return "Table[" + size + "]";
    }

    /** The lower bound of the stored keys of a table. */
    public static Octets start(int id) {
        return Octets.wrap(new byte[] {(byte) id});
    }

    /** The lowest key after {@code key}. */
    public static Octets successor(Octets key) {
        return Octets.wrap(Arrays.copyOf(key.toByteArray(), key.length() + 1));
    }

    void addTo(RecordChanges all) {
        if (source == null) {
            all.cleared().add(layout.id());
        }
        changes.forEach((key, value) ->
                all.records().put(key, value.map(layout.writeValue()).map(Octets::wrap)));
    }

    private Stream<Map.Entry<K, V>> between(Octets from, Octets to) {
        if (size == 0 || from.compareTo(to) >= 0) {
            return Stream.empty();
        }
        return StreamSupport.stream(new TableScan<>(source, changes, from, to, this::key, this::value), false);
    }

    private boolean has(Octets stored) {
        Optional<V> changed = changes.get(stored);
        return changed != null ? changed.isPresent() : read(stored).isPresent();
    }

    private Optional<Octets> read(Octets stored) {
        return source == null || size == 0 ? Optional.empty() : source.get(stored);
    }

    private Octets end() {
        return start(layout.id() + 1);
    }

    private Octets storedKey(K key) {
        byte[] encoded = layout.writeKey().apply(key);
        byte[] stored = new byte[1 + encoded.length];
        stored[0] = (byte) layout.id();
        System.arraycopy(encoded, 0, stored, 1, encoded.length);
        return Octets.wrap(stored);
    }

    private K key(Octets stored) {
        return layout.readKey().apply(Arrays.copyOfRange(stored.toByteArray(), 1, stored.length()));
    }

    private V value(Octets key, Octets stored) {
        try {
            return layout.readValue().apply(stored.toByteArray());
        } catch (RuntimeException e) {
            Objects.requireNonNull(source).reportUnreadable(key);
            throw e;
        }
    }
}

package io.craton.hsm.core;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A cache that evicts its oldest entry when it is full. Use it instead of Caffeine for secrets and under a lease, where
 * a removed entry must be gone at once, and in {@code craton-device}, which ships without libraries. Thread-safe; reads
 * take no lock.
 */
public final class FifoCache<K, V> {
    private final int capacity;
    private final Map<K, V> entries = new ConcurrentHashMap<>();

    /** The keys of the entries, in the order in which they were last put. Guarded by this. */
    private final SequencedSet<K> order = new LinkedHashSet<>();

    public FifoCache(int capacity) {
        this.capacity = capacity;
    }

    public @Nullable V get(K key) {
        return entries.get(key);
    }

    public Collection<V> values() {
        return Collections.unmodifiableCollection(entries.values());
    }

    public synchronized void put(K key, V value) {
        order.addLast(key);
        if (order.size() > capacity) {
            entries.remove(order.removeFirst());
        }
        entries.put(key, value);
    }

    public synchronized void remove(K key) {
        order.remove(key);
        entries.remove(key);
    }

    public synchronized void removeIf(Predicate<V> unwanted) {
        entries.forEach((key, value) -> {
            if (unwanted.test(value)) {
                remove(key);
            }
        });
    }

    public synchronized void clear() {
        order.clear();
        entries.clear();
    }
}

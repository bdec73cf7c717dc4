package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.Operation;
import java.security.GeneralSecurityException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;

/**
 * A set-associative cache of initialised engines that no thread is using. Engines do not belong to threads, because a
 * thread can end after one operation. Thread-safe; it takes no lock.
 */
final class IdleEngines {
    /** Exceeds the usual number of hot keys. */
    private static final int SETS = 64;

    /** The engines of one key are all in one set, so a set has room for every processor. */
    private static final int WAYS = Math.max(8, 2 * Runtime.getRuntime().availableProcessors());

    static final int CAPACITY = SETS * WAYS;

    private static final AtomicReferenceArray<Entry> ENTRIES = new AtomicReferenceArray<>(CAPACITY);

    record Entry(UsableKey key, Mechanism mechanism, Operation operation, Engine engine) {}

    private IdleEngines() {}

    /** Removes an engine from the cache, or creates one. The caller is its only user until {@link #put}. */
    static Entry take(Backends backends, UsableKey key, Mechanism mechanism, Operation operation)
            throws GeneralSecurityException {
        int first = firstIndex(key);
        for (int i = first; i < first + WAYS; i++) {
            Entry idle = ENTRIES.get(i);
            if (idle != null
                    && idle.key() == key
                    && idle.mechanism() == mechanism
                    && idle.operation() == operation
                    && ENTRIES.compareAndSet(i, idle, null)) {
                return idle;
            }
        }
        return new Entry(key, mechanism, operation, Engine.create(backends, key, mechanism, operation));
    }

    /** Keeps an engine for the next operation. In a full set, it displaces another. */
    static void put(Entry entry) {
        int first = firstIndex(entry.key());
        int way = 0;
        while (way < WAYS && (ENTRIES.get(first + way) != null || !ENTRIES.compareAndSet(first + way, null, entry))) {
            way++;
        }
        if (way == WAYS) {
            ENTRIES.set(first + ThreadLocalRandom.current().nextInt(WAYS), entry);
        }
        if (entry.key().isClosed()) {
            forget(entry.key());
        }
    }

    /** Drops the engines of a closed key, because they contain key material. */
    static void forget(UsableKey key) {
        int first = firstIndex(key);
        for (int i = first; i < first + WAYS; i++) {
            Entry idle = ENTRIES.get(i);
            if (idle != null && idle.key() == key) {
                ENTRIES.compareAndSet(i, idle, null);
            }
        }
    }

    static long count(UsableKey key) {
        return IntStream.range(0, CAPACITY)
                .mapToObj(ENTRIES::get)
                .filter(it -> it != null && it.key() == key)
                .count();
    }

    private static int firstIndex(UsableKey key) {
        return Math.floorMod(System.identityHashCode(key), SETS) * WAYS;
    }
}

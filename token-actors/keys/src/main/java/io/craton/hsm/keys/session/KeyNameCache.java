package io.craton.hsm.keys.session;

import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.SearchPage;
import io.craton.hsm.keys.token.TokenKeyAccess;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/**
 * The keys and search results that one application has found by name in one token. An entry is valid only for the grants
 * with which it was read, and while the node's lease has the stamp from before that read.
 * Thread-safe; reads take no lock.
 */
final class KeyNameCache {
    /** The heap for an entry, a version and an attribute, without names and values. */
    private static final int ENTRY_BYTES = 320;

    private static final int VERSION_BYTES = 768;
    private static final int ATTRIBUTE_BYTES = 48;

    private record Name(Class<?> type, KeySelector selector) {}

    private record Entry(Object found, long stamp, AccessPolicy policy, int bytes) {}

    private final Map<Name, Entry> entries = new ConcurrentHashMap<>();
    private final Semaphore room;
    private final int maxBytes;

    /** The stamp of all entries. Guarded by this, as are the next fields. */
    private long stamp;

    private int bytes;
    private final SequencedSet<Name> oldestFirst = new LinkedHashSet<>();

    /** @param room the bytes that all caches of the node share */
    KeyNameCache(Semaphore room, int maxBytes) {
        this.room = room;
        this.maxBytes = maxBytes;
    }

    <T> Optional<T> get(Class<T> type, KeySelector name, long leasedStamp, AccessPolicy policy) {
        Entry entry = entries.get(new Name(type, name));
        return entry != null && entry.stamp() == leasedStamp && entry.policy().equals(policy)
                ? Optional.of(type.cast(entry.found()))
                : Optional.empty();
    }

    /** Without room, this displaces the oldest entries of this cache, but never those of another application. */
    synchronized void put(KeySelector selector, Object found, long leasedStamp, AccessPolicy policy) {
        if (found instanceof SearchPage page && (page.hits().isEmpty() || !page.isLast())) {
            return;
        }
        Name name = new Name(found.getClass(), selector);
        long size = ENTRY_BYTES
                + 2L * selector.text().length()
                + (found instanceof SearchPage page
                        ? page.hits().stream().mapToLong(KeyNameCache::sizeOf).sum()
                        : sizeOf((Key) found));
        if (leasedStamp < stamp || size > maxBytes) {
            return;
        }
        if (leasedStamp > stamp) {
            clear(leasedStamp);
        }
        remove(name);
        while (bytes + size > maxBytes || !room.tryAcquire((int) size)) {
            if (oldestFirst.isEmpty()) {
                return;
            }
            remove(oldestFirst.getFirst());
        }
        bytes += (int) size;
        oldestFirst.add(name);
        entries.put(name, new Entry(found, leasedStamp, policy, (int) size));
    }

    /** Returns its room, and accepts no more entries. */
    synchronized void close() {
        clear(Long.MAX_VALUE);
    }

    private void clear(long nextStamp) {
        entries.clear();
        oldestFirst.clear();
        room.release(bytes);
        bytes = 0;
        stamp = nextStamp;
    }

    private void remove(Name name) {
        Entry removed = entries.remove(name);
        if (removed != null) {
            oldestFirst.remove(name);
            bytes -= removed.bytes();
            room.release(removed.bytes());
        }
    }

    private static long sizeOf(SearchPage.Hit hit) {
        return sizeOf(hit.key())
                + (long) hit.attributes().size() * ATTRIBUTE_BYTES
                + TokenKeyAccess.valueBytes(hit.attributes());
    }

    private static long sizeOf(Key key) {
        long attributes = key.versions().stream()
                .flatMap(version -> version.parts().stream())
                .mapToLong(part -> part.attributes().size())
                .sum();
        return (long) key.versions().size() * VERSION_BYTES
                + attributes * ATTRIBUTE_BYTES
                + TokenKeyAccess.valueBytes(key);
    }
}

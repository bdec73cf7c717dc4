package io.craton.hsm.actors.edge.session;

import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.memory.MemoryBudget;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SequencedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The keys and search results that one application has found by name in one token. Each entry has the marks of what the
 * leader read for it, and is dropped by a revocation that has one of them. Any thread may read without a lock; one at a
 * time may change it.
 */
final class KeyNameCache {
    /** The heap for an entry with its places in the collections, and for each of its marks. */
    private static final int ENTRY_BYTES = 192;

    private static final int MARK_BYTES = 72;

    private static final class Entry {
        final KeyQuestion question;
        final KeyQuestion.Answer answer;
        final AccessPolicy policy;
        final long[] marks;
        final long expiresNanos;
        final long bytes;
        final long serial;

        Entry(KeyQuestion question, CachedAnswer found, AccessPolicy policy, long serial) {
            this.question = question;
            this.answer = found.answer();
            this.policy = policy;
            this.marks = found.marks();
            this.expiresNanos = found.expiresNanos();
            this.bytes = ENTRY_BYTES + (long) marks.length * MARK_BYTES + found.bytes();
            this.serial = serial;
        }
    }

    /** @param entry null in the bounds of a search */
    private record Mark(long value, long serial, @Nullable Entry entry) {
        static final Comparator<Mark> ORDER =
                Comparator.comparingLong(Mark::value).thenComparingLong(Mark::serial);
    }

    private final Map<KeyQuestion, Entry> entries = new ConcurrentHashMap<>();
    private final SequencedSet<Entry> oldestFirst = new LinkedHashSet<>();
    private final NavigableSet<Mark> marks = new TreeSet<>(Mark.ORDER);
    private final MemoryBudget.Charge charge;
    private long bytes;
    private long serial;

    /** That of the newest entry. Equal policies are kept once. */
    private AccessPolicy policy = AccessPolicy.NONE;

    KeyNameCache(MemoryBudget.Charge charge) {
        this.charge = charge;
    }

    /** Null unless the answer was read with these grants, and no date of its keys has passed since. */
    KeyQuestion.@Nullable Answer get(KeyQuestion question, AccessPolicy grants, long nowNanos) {
        Entry entry = entries.get(question);
        return entry != null && nowNanos - entry.expiresNanos < 0 && entry.policy.equals(grants) ? entry.answer : null;
    }

    /**
     * Without room, this displaces what the same application has cached, but never the entries of others.
     *
     * @param displaceObject drops one of the application's cached objects if it can, and may call {@link #forget}
     */
    void put(KeyQuestion question, CachedAnswer found, AccessPolicy grants, BooleanSupplier displaceObject) {
        remove(entries.get(question));
        policy = policy.equals(grants) ? policy : grants;
        Entry entry = new Entry(question, found, policy, ++serial);
        while (!charge.tryResize(bytes + entry.bytes)) {
            if (!displaceObject.getAsBoolean()) {
                if (oldestFirst.isEmpty()) {
                    return;
                }
                remove(oldestFirst.getFirst());
            }
        }
        bytes += entry.bytes;
        oldestFirst.add(entry);
        for (long mark : entry.marks) {
            marks.add(new Mark(mark, entry.serial, entry));
        }
        entries.put(question, entry);
    }

    /** Drops the entries that have this mark. */
    void forget(long mark) {
        List.copyOf(marks.subSet(new Mark(mark, 0, null), new Mark(mark, Long.MAX_VALUE, null)))
                .forEach(it -> remove(it.entry()));
    }

    /** Returns its room. The owner has made it unreachable first. */
    void close() {
        charge.close();
    }

    private void remove(@Nullable Entry entry) {
        if (entry != null) {
            entries.remove(entry.question);
            oldestFirst.remove(entry);
            for (long mark : entry.marks) {
                marks.remove(new Mark(mark, entry.serial, null));
            }
            bytes -= entry.bytes;
            charge.resize(bytes);
        }
    }
}

package io.craton.hsm.raft.workaround;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** What the replicas of a group have applied, and what its leaders have acknowledged. Thread-safe. */
final class Ledger {
    /** @param history a hash of this entry and all earlier ones */
    record Applied(long term, String content, long history) {}

    private final Map<Long, Applied> entries = new ConcurrentHashMap<>();
    private final List<String> changes = new CopyOnWriteArrayList<>();

    void applied(String replica, long index, Applied entry) {
        Applied first = entries.putIfAbsent(index, entry);
        if (first != null && !first.equals(entry)) {
            changes.add("entry %d was %s, but %s has %s".formatted(index, first, replica, entry));
        }
    }

    void acknowledged(long index, String content) {
        Applied first = entries.get(index);
        if (first == null || !first.content().equals(content)) {
            changes.add("entry %d was %s, but was acknowledged as %s".formatted(index, first, content));
        }
    }

    /** Describes each committed entry that has changed. */
    List<String> changes() {
        return List.copyOf(changes);
    }
}

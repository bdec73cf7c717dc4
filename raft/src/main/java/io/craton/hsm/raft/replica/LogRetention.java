package io.craton.hsm.raft.replica;

import java.time.Duration;
import java.util.List;

/**
 * What a leader keeps for followers that are behind. It keeps its log for as long as that is less to send than a
 * snapshot. For a follower that answers, it keeps twice as much, so that a transfer begun at the limit has time too.
 *
 * @param neededIndex the first entry that a follower lacks
 * @param isSending whether a follower is receiving a snapshot, which must not be deleted
 */
record LogRetention(long neededIndex, boolean isSending) {
    static final LogRetention NONE = new LogRetention(Long.MAX_VALUE, false);

    static final long MAX_ENTRIES = 500_000;

    /** What Ratis has on the heap for each entry of its log, roughly. */
    static final long ENTRY_HEAP_BYTES = 100;

    /** The logs of all groups together may take an eighth of the heap. */
    private static final int HEAP_DIVISOR = 8;

    /** A follower that is silent for this long is not receiving a snapshot. */
    static final Duration SILENCE = Duration.ofSeconds(15);

    /** @param matchIndex negative if the follower has confirmed nothing to this leader */
    record Follower(long nextIndex, long matchIndex, long silentMillis) {
        /** Ratis raises the next index with each entry that it sends, even to a follower that is down. */
        long firstMissing(long ifUnknown) {
            return Math.min(nextIndex, matchIndex < 0 ? ifUnknown : matchIndex + 1);
        }
    }

    record Log(long startIndex, long entries, long bytes) {
        boolean isWithin(long maxEntries, long maxBytes) {
            return entries <= maxEntries && bytes <= maxBytes;
        }
    }

    /** The entries that one group keeps for an absent follower. One node may lead all groups. */
    static long maxEntries(long heapBytes, int groups) {
        return Math.min(MAX_ENTRIES, heapBytes / HEAP_DIVISOR / Math.max(1, groups) / (2 * ENTRY_HEAP_BYTES));
    }

    static LogRetention of(Log log, long maxEntries, long snapshotBytes, List<Follower> followers) {
        if (!log.isWithin(2 * maxEntries, 2 * snapshotBytes)) {
            return NONE;
        }
        boolean waitsForAbsent = log.isWithin(maxEntries, snapshotBytes);
        // The entry before the next one is needed too, for its term.
        long firstServed = log.startIndex() == 0 ? 0 : log.startIndex() + 1;
        long needed = followers.stream()
                .filter(it -> (waitsForAbsent && it.firstMissing(firstServed) >= firstServed)
                        || it.silentMillis() < SILENCE.toMillis())
                .mapToLong(it -> it.firstMissing(firstServed))
                .min()
                .orElse(Long.MAX_VALUE);
        return new LogRetention(needed, needed < firstServed);
    }
}

package io.craton.hsm.core.lease;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * A leader's latest revocations. A grant carries those that its holder lacks, so the holder need not drop its whole cache
 * when a grant overtakes a revocation, or when its lease has lapsed for a moment. Not thread-safe.
 */
public final class RecentRevocations {
    /** Of all revocations together, so that they fit into a reply. That is about ten seconds of a busy token. */
    static final int MAX_SIZE = 8_192;

    /** The oldest first, without gaps. */
    private final Deque<Revocation> recent = new ArrayDeque<>();

    private int size;

    /** Takes the next revocation after those that were added before. */
    public void add(Revocation revocation) {
        recent.addLast(revocation);
        size += revocation.size();
        while (size > MAX_SIZE) {
            size -= recent.removeFirst().size();
        }
    }

    /** All revocations after a stamp, the oldest first. Empty if some of them are no longer known. */
    public List<Revocation> after(long stamp) {
        List<Revocation> newestFirst = new ArrayList<>();
        for (Revocation revocation : recent.reversed()) {
            if (revocation.toStamp() <= stamp) {
                break;
            }
            newestFirst.add(revocation);
        }
        return !newestFirst.isEmpty() && newestFirst.getLast().fromStamp() == stamp
                ? List.copyOf(newestFirst.reversed())
                : List.of();
    }
}

package io.craton.hsm.core.lease;

import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Remembers when one replica last supported a leader of its group, by answering a leadership check or by taking an
 * entry. A leader grants a lease only with the support of a majority, given after the holder asked. Two majorities
 * overlap, so every lease of an earlier leader was asked for before the last support that any majority remembers.
 *
 * <p>Times are on this node's monotonic clock. Thread-safe.
 */
public final class LeaderSupport {
    private long term;
    private long termNanos;
    private long earlierTermsNanos;
    private Set<String> voters = Set.of();

    /** @param startNanos counts as support, because the replica does not know what it did before */
    public LeaderSupport(long startNanos) {
        this.termNanos = startNanos;
        this.earlierTermsNanos = startNanos;
    }

    /** Call this before the leader of {@code supportedTerm} can learn of the support. */
    public synchronized void give(long supportedTerm, long nowNanos) {
        if (supportedTerm > term) {
            earlierTermsNanos = later(earlierTermsNanos, termNanos);
            term = supportedTerm;
        }
        if (supportedTerm == term) {
            termNanos = later(termNanos, nowNanos);
        } else {
            earlierTermsNanos = later(earlierTermsNanos, nowNanos);
        }
    }

    /**
     * Answers a leadership check, which is support too.
     *
     * @param currentTerm is read under the lock, so that no answer in a later term can miss this one
     */
    public synchronized TermRound.Answer answer(LongSupplier currentTerm, long nowNanos) {
        long current = currentTerm.getAsLong();
        give(current, nowNanos);
        return new TermRound.Answer(current, Math.max(0, nowNanos - earlierTermsNanos));
    }

    /**
     * Records the voters of a committed configuration. A change counts as support, because until then an earlier leader
     * could have had a majority of other nodes.
     */
    public synchronized void refreshVoters(Set<String> committed, long nowNanos) {
        if (!committed.equals(voters)) {
            voters = Set.copyOf(committed);
            earlierTermsNanos = later(earlierTermsNanos, nowNanos);
        }
    }

    private static long later(long oneNanos, long otherNanos) {
        return oneNanos - otherNanos >= 0 ? oneNanos : otherNanos;
    }
}

package io.craton.hsm.core.lease;

import java.util.HashSet;
import java.util.Set;

/**
 * One round of a leadership check, in which the leader asks every voter, including itself, for its current term
 * (Ongaro, 2014, section 6.4). A voter raises its term before it votes. If a majority still reports the leader's term,
 * no later leader had been elected when the round began. A round therefore says nothing about requests that arrive
 * after it began. Not thread-safe.
 */
public final class TermRound {
    /** Reported for a voter that did not answer, or that lost its disk and may have forgotten a higher term. */
    public static final long NO_TERM = -1;

    /** The state of a round. */
    public enum Verdict {
        OPEN,
        CONFIRMED,
        /** No majority is possible any more. The node may still be the leader. */
        UNCONFIRMED
    }

    private final long term;
    private final int majority;
    private final Set<String> awaited;
    private int agreeing;

    /** @param voters the voters of the leader's latest configuration, which must be committed and not joint */
    public TermRound(long term, Set<String> voters) {
        this.term = term;
        this.majority = voters.size() / 2 + 1;
        this.awaited = new HashSet<>(voters);
    }

    /**
     * Records the first answer of a voter. Other answers are ignored.
     *
     * @return whether this answer decided the round, which is true for at most one answer
     */
    public boolean report(String node, long currentTerm) {
        if (verdict() != Verdict.OPEN || !awaited.remove(node)) {
            return false;
        }
        if (currentTerm == term) {
            agreeing++;
        }
        return verdict() != Verdict.OPEN;
    }

    public Verdict verdict() {
        if (agreeing >= majority) {
            return Verdict.CONFIRMED;
        }
        return agreeing + awaited.size() >= majority ? Verdict.OPEN : Verdict.UNCONFIRMED;
    }
}

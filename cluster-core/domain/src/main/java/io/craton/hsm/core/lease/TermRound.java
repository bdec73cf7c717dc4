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

    /**
     * What a voter reports.
     *
     * @param sinceEarlierTermsNanos how long it has not {@linkplain LeaderSupport supported} a leader of a lower term
     */
    public record Answer(long term, long sinceEarlierTermsNanos) {
        public static final Answer NONE = new Answer(NO_TERM, 0);
    }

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
    private long sinceEarlierTermsNanos = Long.MAX_VALUE;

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
    public boolean report(String node, Answer answer) {
        if (verdict() != Verdict.OPEN || !awaited.remove(node)) {
            return false;
        }
        if (answer.term() == term) {
            agreeing++;
            sinceEarlierTermsNanos = Math.min(sinceEarlierTermsNanos, answer.sinceEarlierTermsNanos());
        }
        return verdict() != Verdict.OPEN;
    }

    /** Once the round is confirmed: for at least this long, no earlier leader has had the support of a majority. */
    public long sinceEarlierTermsNanos() {
        return sinceEarlierTermsNanos;
    }

    public Verdict verdict() {
        if (agreeing >= majority) {
            return Verdict.CONFIRMED;
        }
        return agreeing + awaited.size() >= majority ? Verdict.OPEN : Verdict.UNCONFIRMED;
    }
}

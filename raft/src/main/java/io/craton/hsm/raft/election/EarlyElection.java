package io.craton.hsm.raft.election;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides when a follower whose leader has failed becomes a candidate (ADR 54). The followers take turns in a fixed
 * order, so that they do not split the vote. If this elects nobody, the random timeouts of Ratis still apply. Used by
 * one thread, for one term; the caller supplies the time.
 */
final class EarlyElection {
    /** The time between two candidates: enough for a pre-vote on a new connection. */
    static final Duration TURN = Duration.ofMillis(100);

    /** The pause between pre-votes grows by this much. The voters may notice the failure later. */
    static final Duration RETRY = Duration.ofMillis(15);

    /** A replica in the term of the failed leader. In a later term, no method has an effect. */
    interface Follower {
        /** Whether it is a follower that has neither handled a leader's message nor voted for {@code time}. */
        boolean isIdleFor(Duration time);

        /** Whether it has granted a vote or pre-vote whose election may still be running. */
        boolean hasJustVoted();

        /** Makes it grant pre-votes, until it hears from a leader again. */
        void forgetLeader();

        /** Starts a pre-vote if it {@link #isIdleFor} {@code time}, and returns whether it did. */
        boolean startPreVoteIfIdleFor(Duration time);
    }

    private final Follower follower;
    private final List<String> earlier;
    private final Predicate<String> isBehind;
    private int attempts;

    /**
     * The first candidate is the voter whose name follows the leader's. Clients usually move to that node too.
     *
     * @param last the voters that stand only after all others
     * @param isBehind whether a candidate has just shown a shorter log than this follower's, which ends its turn
     */
    EarlyElection(
            Follower follower,
            String self,
            String leader,
            List<String> voters,
            Set<String> last,
            Predicate<String> isBehind) {
        Comparator<String> order = Comparator.<String, Boolean>comparing(last::contains)
                .thenComparing(name -> name.compareTo(leader) <= 0)
                .thenComparing(Comparator.naturalOrder());
        this.follower = follower;
        this.earlier = voters.stream()
                .filter(name -> !name.equals(leader) && order.compare(name, self) < 0)
                .toList();
        this.isBehind = isBehind;
    }

    private Duration untilTurn() {
        return TURN.multipliedBy(earlier.stream().filter(isBehind.negate()).count());
    }

    /** One step, {@code elapsed} after the leader's process was found to be gone, or its messages began to be refused. */
    void afterExit(Duration elapsed) {
        // In every step, because a message of the leader may still have been waiting for a thread.
        follower.forgetLeader();
        if (elapsed.compareTo(untilTurn()) >= 0
                && !follower.hasJustVoted()
                && follower.startPreVoteIfIdleFor(RETRY.multipliedBy(attempts))) {
            attempts++;
        }
    }

    /**
     * One step while the leader is silent. Returns whether more are needed.
     *
     * @param delay the current estimate of {@link DelayEstimator}
     */
    boolean duringSilence(ElectionTimeouts base, Duration delay) {
        return follower.isIdleFor(Duration.ofMillis(base.minMillis()))
                && (follower.hasJustVoted()
                        || !follower.startPreVoteIfIdleFor(
                                base.silenceLimit(delay).plus(untilTurn())));
    }

    /**
     * Whether a candidate refuses the pre-vote of a rival. Of two that stand at the same moment, exactly one does, so
     * that they do not split the vote. It does so only briefly, because it may be unable to win itself.
     *
     * @param standing how long the candidate has been one
     * @param logOrder positive if the candidate's log is longer than the rival's, and negative if it is shorter
     */
    static boolean outranks(String candidate, Duration standing, String rival, int logOrder) {
        return standing.compareTo(TURN.multipliedBy(3)) < 0
                && (logOrder > 0 || logOrder == 0 && candidate.compareTo(rival) < 0);
    }
}

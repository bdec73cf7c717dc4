package io.craton.hsm.raft.election;

/**
 * Decides when a replica that started empty in an existing cluster may count towards a quorum again. It may have lost
 * votes and entries that it had acknowledged. Its acknowledgements are therefore hidden, so that every commit needs a
 * majority made of other nodes. If a leader commits an entry after all earlier messages of this node have expired, that
 * leader has everything this node may have lost. The replica has recovered once it has applied that entry. Thread-safe.
 * The caller supplies the time.
 */
final class Recovery {
    private final long settleNanos;

    private boolean contacted;
    private long firstContactNanos;

    /** The term of the leader being observed. Older leaders are ignored. */
    private long term = -1;

    /** That leader's commit index when it was first observed. */
    private long before;

    /** The index that the replica must apply to finish its recovery; -1 while unknown. */
    private long target = -1;

    /** @param settleNanos time after which responses and votes sent before the first contact have expired */
    Recovery(long settleNanos) {
        this.settleNanos = settleNanos;
    }

    /** Records that the leader of {@code leaderTerm} has committed up to {@code commit}. */
    synchronized void onLeaderCommit(long leaderTerm, long commit, long nowNanos) {
        if (!contacted) {
            contacted = true;
            firstContactNanos = nowNanos;
        }
        if (target >= 0 || leaderTerm < term || nowNanos - firstContactNanos < settleNanos) {
            return;
        }
        if (leaderTerm > term) {
            term = leaderTerm;
            before = commit;
        } else if (commit > before) {
            target = commit;
        }
    }

    /** Whether a replica that has applied up to {@code applied} has recovered. */
    synchronized boolean isComplete(long applied) {
        return target >= 0 && applied >= target;
    }
}

package io.craton.hsm.raft.workaround;

/** Detects that a leader does not replicate to a member, for longer than a reconnection explains. Not thread-safe. */
public final class DroppedFollowers {
    /** Number of consecutive checks; about five seconds. */
    static final int CHECKS = 10;

    private int missingChecks;

    /**
     * Records one check. Pass false while another node is the leader.
     *
     * @return true if followers were missing in {@value #CHECKS} consecutive checks; the count then restarts
     */
    public boolean check(boolean isMissing) {
        missingChecks = isMissing ? missingChecks + 1 : 0;
        boolean dropped = missingChecks == CHECKS;
        if (dropped) {
            missingChecks = 0;
        }
        return dropped;
    }
}

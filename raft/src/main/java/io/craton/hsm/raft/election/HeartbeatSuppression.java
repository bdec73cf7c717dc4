package io.craton.hsm.raft.election;

/**
 * Decides whether {@code SharedHeartbeats} replace the heartbeats that Ratis sends to one follower of one group in one
 * term. They do while the follower is up to date and acknowledges them. Thread-safe; the caller supplies the time.
 */
public final class HeartbeatSuppression {
    /** The longest sleep of the thread that replicates to a covered follower. New entries end it early. */
    static final long COVERED_SLEEP_MILLIS = 10_000;

    /** An acknowledgement counts for this many heartbeat intervals, because the timers of two nodes are not in step. */
    public static final int VALID_INTERVALS = 2;

    /** The part of a leader that replicates to the follower. No method blocks. */
    public interface Replication {
        /** Whether this node still leads, and the follower has all entries and knows that they are committed. */
        boolean isUpToDate();

        /** Records that the follower has answered just now. */
        void answered();

        /** Asks for a heartbeat of Ratis. */
        void sendHeartbeat();
    }

    private final SharedHeartbeat.Term term;
    private final Replication replication;
    private final long validNanos;

    /** Whether the latest shared heartbeat named this group. Guarded by this, like the fields below. */
    private boolean claimed;

    private boolean covered;
    private long acknowledgedNanos;

    /** Whether the latest sleep of the replicating thread was a long one. */
    private boolean sleeps;

    public HeartbeatSuppression(SharedHeartbeat.Term term, Replication replication, long heartbeatNanos) {
        this.term = term;
        this.replication = replication;
        this.validNanos = VALID_INTERVALS * heartbeatNanos;
    }

    public SharedHeartbeat.Term term() {
        return term;
    }

    /**
     * Returns whether the next shared heartbeat names this group. Call in every interval, even if none can be sent.
     *
     * @param canSend false if it would not be delivered
     */
    public boolean claim(boolean canSend, long nowNanos) {
        boolean claims = canSend && replication.isUpToDate();
        synchronized (this) {
            claimed = claims;
            covered &= claims && nowNanos - acknowledgedNanos <= validNanos;
        }
        wakeUnlessCovered();
        return claims;
    }

    /** Handles a shared heartbeat from the follower, which may or may not acknowledge this term. */
    public void received(boolean acknowledges, long nowNanos) {
        synchronized (this) {
            covered = claimed && acknowledges;
            if (covered) {
                acknowledgedNanos = nowNanos;
                replication.answered();
            }
        }
        wakeUnlessCovered();
    }

    /** Repeats itself at each call until the thread has woken up. */
    private void wakeUnlessCovered() {
        boolean wakes;
        synchronized (this) {
            wakes = sleeps && !covered;
        }
        if (wakes) {
            replication.sendHeartbeat();
        }
    }

    /** How long the replicating thread sleeps if Ratis would let it sleep for {@code usualMillis}. */
    public synchronized long sleepMillis(long usualMillis) {
        sleeps = covered && usualMillis > 0;
        return sleeps ? COVERED_SLEEP_MILLIS : usualMillis;
    }
}

package io.craton.hsm.core.lease;

import java.time.Duration;

/** The durations of a lease. All are measured on monotonic clocks; no two nodes' clocks are ever compared. */
public final class LeaseDurations {
    /**
     * The duration of a lease, which the holder counts from before its request. It is long enough for signing to
     * continue through an election and the recovery of the token (about a second). It is short enough that a
     * revocation takes less than two seconds after a node is cut off.
     */
    public static final Duration DURATION = Duration.ofMillis(1_500);

    /**
     * The duration that the leader assumes: 5% more than the holder's, so that the holder's lease ends first even if
     * the clocks run at different rates. Monotonic clocks are slewed by at most 0.05%; this margin tolerates 2.4% on
     * each side.
     */
    static final Duration GRANTED = DURATION.plus(DURATION.dividedBy(20));

    /** The renewal interval. A lease has at least 1.2 s left when the leader fails. */
    public static final Duration RENEWAL = Duration.ofMillis(300);

    /**
     * The duration of a search lease. It is short because a new leader waits this long before it changes an object or
     * a login, and so does a change that affects the cached searches of a failed node.
     */
    public static final Duration SEARCH_DURATION = Duration.ofMillis(100);

    /** The duration of a search lease that the leader assumes, with the same margin as {@link #GRANTED}. */
    static final Duration SEARCH_GRANTED = SEARCH_DURATION.plus(SEARCH_DURATION.dividedBy(20));

    /** The renewal interval of a search lease. Only searches renew it, so an idle node sends nothing. */
    static final Duration SEARCH_RENEWAL = SEARCH_DURATION.dividedBy(2);

    private LeaseDurations() {}
}

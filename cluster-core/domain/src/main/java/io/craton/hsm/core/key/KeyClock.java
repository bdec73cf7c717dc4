package io.craton.hsm.core.key;

import io.craton.hsm.core.time.ClusterTime;
import java.util.concurrent.TimeUnit;

/**
 * The time at which a token's leader decides or answers a request about keys.
 *
 * @param millis the cluster time, since the epoch
 * @param isAgreed false while the leader cannot tell whether its clock is right; nothing is due then
 * @param epoch the number of restores and recoveries of the token's Raft group
 */
public record KeyClock(long millis, boolean isAgreed, long epoch) {
    public static KeyClock of(ClusterTime time, long epoch) {
        return new KeyClock(time.millis(), time.isAgreed(), epoch);
    }

    public boolean hasReached(long dueMillis) {
        return isAgreed && dueMillis <= millis;
    }

    /** In UTC, from the epoch. Without an agreed time, a day long past, so that no counter begins a new day. */
    public int today() {
        return isAgreed ? (int) TimeUnit.MILLISECONDS.toDays(millis) : 0;
    }
}

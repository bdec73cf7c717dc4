package io.craton.hsm.raft.election;

import io.craton.hsm.raft.RaftSettings;
import java.time.Duration;

/**
 * The election timeouts. A follower starts an election after a random time between the two limits without a heartbeat.
 * A leader steps down after the upper limit without a majority. They affect only availability: a leader confirms every
 * answer with a majority or a key lease, whatever its timeouts are.
 */
public record ElectionTimeouts(long minMillis, long maxMillis) {
    /**
     * Upper bound under any load: a leader that is silent for this long has failed. {@link Recoveries#settling} depends
     * on it.
     */
    public static final Duration LONGEST = Duration.ofSeconds(3);

    /**
     * Delays add up along the path of a heartbeat: the threads of the leader, the sender, the receiver and the
     * follower.
     */
    static final int DELAYS = 4;

    public static ElectionTimeouts of(RaftSettings settings) {
        return new ElectionTimeouts(
                settings.electionTimeoutMin().toMillis(),
                settings.electionTimeoutMax().toMillis());
    }

    /** The heartbeat interval. It does not grow under load, because other nodes may have shorter timeouts. */
    public long heartbeatMillis() {
        return minMillis / 2;
    }

    /**
     * The silence of a leader after which the first candidate stands: a heartbeat interval and the longest tolerated
     * stall, which is 500 ms by default. It has no upper bound, so that it exceeds any pause of this node itself.
     */
    Duration silenceLimit(Duration delay) {
        long stallMillis = (minMillis + 2 * maxMillis) / 3;
        long underLoadMillis = stallMillis * DELAYS * delay.toMillis() / minMillis;
        return Duration.ofMillis(Math.max(heartbeatMillis() + stallMillis, underLoadMillis));
    }

    /** The timeouts for a measured {@code delay}. They are never shorter than these. */
    ElectionTimeouts forDelay(Duration delay) {
        long longestMin = LONGEST.toMillis() * minMillis / maxMillis;
        long min = Math.max(minMillis, Math.min(longestMin, DELAYS * delay.toMillis()));
        return new ElectionTimeouts(min, min * maxMillis / minMillis);
    }
}

package io.craton.hsm.raft.election;

import java.time.Duration;

/**
 * Estimates the current delay of heartbeats: the longest recent delay, halved every {@link #HALF_LIFE}. Its inputs are
 * the lateness of this node itself, and of messages from leaders and followers. Late messages can mean overload or a
 * bad link, so they count in full only while this node is late too. Thread-safe. The caller supplies the time.
 */
final class DelayEstimator {
    /** The longest relevant delay decays to almost zero in about a minute. */
    static final Duration HALF_LIFE = Duration.ofSeconds(10);

    /**
     * The interval between calls of {@link #tick} when the process is not starved. A pause may seem shorter by this
     * much. With a longer interval, some pauses would start an election instead of lengthening the timeouts.
     */
    static final Duration TICK = Duration.ofMillis(75);

    /** On a punctual node, late messages count up to this delay. A silent leader is then replaced after a second. */
    static final Duration MAX_MESSAGE_DELAY = Duration.ofMillis(150);

    /** On an overloaded node, they count up to this multiple of its own lateness. */
    static final int MESSAGE_DELAY_FACTOR = 3;

    private record Longest(long nanos, long atNanos) {
        Longest with(long delayNanos, long nowNanos) {
            return delayNanos > at(nowNanos) ? new Longest(delayNanos, nowNanos) : this;
        }

        long at(long nowNanos) {
            return Math.round(nanos * Math.pow(0.5, (double) (nowNanos - atNanos) / HALF_LIFE.toNanos()));
        }
    }

    private volatile long tickedNanos;
    private volatile Longest own;
    private volatile Longest messages;

    DelayEstimator(long nowNanos) {
        this.tickedNanos = nowNanos;
        this.own = new Longest(0, nowNanos);
        this.messages = own;
    }

    /** Call when the timer that calls {@link #tick} starts. */
    void begin(long nowNanos) {
        tickedNanos = nowNanos;
    }

    /** Records one tick of the timer. */
    void tick(long nowNanos) {
        recordOwnDelay(nowNanos - tickedNanos - TICK.toNanos(), nowNanos);
        tickedNanos = nowNanos;
    }

    /** Records that this node was late. A delay above {@link ElectionTimeouts#LONGEST} was a failure, and is ignored. */
    synchronized void recordOwnDelay(long delayNanos, long nowNanos) {
        if (delayNanos <= ElectionTimeouts.LONGEST.toNanos()) {
            own = own.with(delayNanos, nowNanos);
        }
    }

    /** Records that a message was {@code delayNanos} later than between idle machines. */
    synchronized void recordMessageDelay(long delayNanos, long nowNanos) {
        long limit = Math.max(MAX_MESSAGE_DELAY.toNanos(), MESSAGE_DELAY_FACTOR * own.at(nowNanos));
        messages = messages.with(Math.min(delayNanos, limit), nowNanos);
    }

    /**
     * The current delay, including that of an overdue tick. A paused process therefore has longer timeouts as soon as
     * it resumes.
     */
    long delayNanos(long nowNanos) {
        long overdue = nowNanos - tickedNanos - TICK.toNanos();
        return Math.max(overdue, Math.max(own.at(nowNanos), messages.at(nowNanos)));
    }
}

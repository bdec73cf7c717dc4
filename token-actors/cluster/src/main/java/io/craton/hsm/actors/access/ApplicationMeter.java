package io.craton.hsm.actors.access;

import io.craton.hsm.core.access.TokenBucket;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** The counters and rate limits of one application on this node. Lock-free. */
final class ApplicationMeter {
    /** @param unreportedNanos what this node has taken from the bucket since its last {@link RateReport} */
    record Limit(TokenBucket bucket, AtomicLong unreportedNanos) {}

    final LongAdder calls = new LongAdder();
    final LongAdder denied = new LongAdder();
    final LongAdder throttled = new LongAdder();
    final LongAdder delayed = new LongAdder();

    /** Calls with a wrong or locked PIN. */
    final LongAdder wrongPins = new LongAdder();

    final Limit signatures;
    final Limit operations;

    /** Whether the meter was used since the last time that meters were dropped. */
    private volatile boolean isActive = true;

    ApplicationMeter(long nowNanos) {
        this.signatures = new Limit(new TokenBucket(nowNanos), new AtomicLong());
        this.operations = new Limit(new TokenBucket(nowNanos), new AtomicLong());
    }

    /** Reads first, so that the threads of a busy application do not keep writing to one cache line. */
    void markActive() {
        if (!isActive) {
            isActive = true;
        }
    }

    /** Returns whether the meter was used since the last call of this method. */
    boolean takeActive() {
        boolean wasActive = isActive;
        isActive = false;
        return wasActive;
    }

    ApplicationCounts counts(String name) {
        return new ApplicationCounts(name, calls.sum(), denied.sum(), throttled.sum(), delayed.sum());
    }
}

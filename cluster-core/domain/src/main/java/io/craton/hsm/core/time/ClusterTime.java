package io.craton.hsm.core.time;

import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The time of day of the cluster, which a wrong clock on one node does not change. Successive readings may go back by
 * the difference between correct clocks. Reading it takes no lock. Thread-safe.
 */
public interface ClusterTime extends InstantSource {
    /**
     * False while this node cannot tell whether its clock is right. The readings are then those of its own clock, and
     * must not decide anything.
     */
    boolean isAgreed();

    /** Waits until the time is agreed, which takes a node that has just started one round trip. Returns whether it is. */
    default boolean awaitAgreed(Duration limit) {
        long pollNanos = TimeUnit.MILLISECONDS.toNanos(20);
        for (long waitedNanos = 0; !isAgreed(); waitedNanos += pollNanos) {
            if (waitedNanos >= limit.toNanos()) {
                return false;
            }
            LockSupport.parkNanos(pollNanos);
        }
        return true;
    }

    /**
     * Admits a request whose credential has dates. Many clients do not repeat a request, so this waits up to five seconds.
     *
     * @throws Refusal UNAVAILABLE if the time is still not agreed
     */
    default void requireAgreed() {
        if (!awaitAgreed(Duration.ofSeconds(5))) {
            throw new Refusal(ProblemKind.UNAVAILABLE, "Try another node: " + TimeOfDay.UNKNOWN + ".");
        }
    }

    /** The date in UTC. */
    default LocalDate today() {
        return LocalDate.ofInstant(instant(), ZoneOffset.UTC);
    }

    /** Trusts one clock. */
    static ClusterTime of(InstantSource clock) {
        return new ClusterTime() {
            @Override
            public boolean isAgreed() {
                return true;
            }

            @Override
            public Instant instant() {
                return clock.instant();
            }
        };
    }
}

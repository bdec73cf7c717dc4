package io.craton.hsm.core.time;

import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;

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

package io.craton.hsm.ops.monitor;

import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.ops.alerts.AlertKind;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Compares this node's clock with the cluster time. */
final class ClockCheck {
    /** One step of a one-time code. */
    static final Duration MAX_SKEW = Duration.ofSeconds(30);

    private ClockCheck() {}

    static Optional<Finding> of(String node, ClusterTime time, boolean hasQuorum) {
        return of(node, time, Instant.now(), hasQuorum);
    }

    /** Without a quorum, a node may have no other clock to compare with, which is not the fault of its clock. */
    static Optional<Finding> of(String node, ClusterTime time, Instant own, boolean hasQuorum) {
        if (!time.isAgreed()) {
            return Optional.of(Finding.local(
                            AlertKind.CLOCK_SKEW,
                            node,
                            "No other node confirms its clock, so it refuses credentials and keys with dates."))
                    .filter(_ -> hasQuorum);
        }
        Duration skew = Duration.between(time.instant(), own);
        return skew.abs().compareTo(MAX_SKEW) <= 0
                ? Optional.empty()
                : Optional.of(Finding.local(
                        AlertKind.CLOCK_SKEW,
                        node,
                        "Its clock is " + skew.abs().toSeconds() + " seconds "
                                + (skew.isNegative() ? "behind" : "ahead of") + " the cluster time."));
    }
}

package io.craton.hsm.ops.metrics;

import io.craton.hsm.ops.operators.SignInCount;
import io.craton.hsm.ops.route.NodeAccess;
import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;

/**
 * The sources of all metrics. The administration API reads the same sources. Thread-safe.
 *
 * @param signIns the sign-in counters of this node, by provider
 */
public record Readings(
        NodeAccess node, String clusterName, SlotReadings slots, Supplier<List<SignInCount>> signIns, Clock clock) {
    /** Starts a scrape or a JMX call. Does not block. */
    public Snapshot snapshot() {
        return new Snapshot(this);
    }
}

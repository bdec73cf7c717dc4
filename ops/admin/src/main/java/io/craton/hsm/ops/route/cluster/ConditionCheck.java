package io.craton.hsm.ops.route.cluster;

import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.core.admin.NodeCondition;
import io.craton.hsm.core.admin.ReplicationStatus;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Checks a {@link NodeCondition} of this node for callers that are not signed in. They can cause only a bounded number
 * of messages between the nodes. Thread-safe.
 */
final class ConditionCheck {
    /** How long the answers of the other nodes are reused. */
    static final Duration REUSE = Duration.ofMillis(250);

    private final NodeCondition condition;
    private final LongSupplier nanos;
    private boolean met;
    private long askedNanos;

    ConditionCheck(NodeCondition condition, LongSupplier nanos) {
        this.condition = condition;
        this.nanos = nanos;
        this.askedNanos = nanos.getAsLong() - REUSE.toNanos();
    }

    /** @param ask asks every node for its status; blocks for a second at most */
    synchronized boolean isMetNow(String self, Supplier<List<NodeAnswer>> ask) {
        if (nanos.getAsLong() - askedNanos >= REUSE.toNanos()) {
            met = isMetIn(self, ask.get());
            askedNanos = nanos.getAsLong();
        }
        return met;
    }

    boolean isMetIn(String self, List<NodeAnswer> answers) {
        ReplicationStatus status = ClusterViews.of("", self, answers, List.of()).replication();
        return condition.check(self, status) instanceof NodeCondition.Result.Met;
    }
}

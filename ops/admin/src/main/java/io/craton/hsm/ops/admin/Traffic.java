package io.craton.hsm.ops.admin;

import io.craton.hsm.actors.view.OperationUse;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The cryptographic operations of a period.
 *
 * @param millis how much of the period was observed
 * @param buckets the successful operations by latency, as in {@link OperationUse}
 */
public record Traffic(long millis, long failed, List<Long> buckets) {
    public static final Traffic NONE = new Traffic(0, 0, Collections.nCopies(OperationUse.BUCKETS, 0L));

    public Traffic {
        buckets = List.copyOf(buckets);
    }

    /** The totals of a node's counters. */
    static Traffic of(List<OperationUse> uses) {
        return uses.stream()
                .map(use -> new Traffic(0, use.refused(), use.buckets()))
                .reduce(NONE, Traffic::plus);
    }

    public long succeeded() {
        return buckets.stream().mapToLong(Long::longValue).sum();
    }

    boolean isIdle() {
        return failed == 0 && succeeded() == 0;
    }

    public Traffic plus(Traffic other) {
        return add(other, 1);
    }

    /** The growth of a node's counters; none if a counter went back, which means that the node has restarted. */
    Traffic since(Traffic earlier) {
        Traffic growth = add(earlier, -1);
        return growth.failed < 0 || growth.buckets.stream().anyMatch(count -> count < 0) ? NONE : growth;
    }

    private Traffic add(Traffic other, int sign) {
        return new Traffic(
                millis + sign * other.millis,
                failed + sign * other.failed,
                other.isIdle()
                        ? buckets
                        : IntStream.range(0, buckets.size())
                                .mapToObj(i -> buckets.get(i) + sign * other.buckets.get(i))
                                .toList());
    }
}

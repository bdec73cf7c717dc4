package io.craton.hsm.ops.monitor;

import io.craton.hsm.ops.alerts.AlertKind;
import io.craton.hsm.ops.config.AlertSettings;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the applications with many rejected calls on this node, in a sliding window. Not thread-safe. */
final class RejectionCheck {
    /** Only the applications with the most rejected calls are reported, so that they cannot displace other alerts. */
    static final int MAX_APPLICATIONS = 16;

    /** The window moves in this many steps, which bounds the memory. */
    private static final int STEPS = 10;

    private record Step(long beginNanos, Map<String, Long> rejected) {}

    private final String node;
    private final int threshold;
    private final Duration window;
    private final Deque<Step> steps = new ArrayDeque<>();
    private Map<String, Long> totals = Map.of();
    private Set<String> reported = Set.of();

    RejectionCheck(String node, AlertSettings settings) {
        this.node = node;
        this.threshold = settings.rejectedCalls();
        this.window = settings.rejectedCallsWindow();
    }

    /** @param now the rejected calls of each application since the gateway was opened */
    List<Finding> check(Map<String, Long> now, long nanos) {
        steps.removeIf(step -> nanos - step.beginNanos() > window.toNanos());
        now.forEach((application, total) -> {
            long before = totals.getOrDefault(application, 0L);
            // A lower total means that counting has started again.
            long added = total >= before ? total - before : total;
            if (added > 0) {
                currentStep(nanos).merge(application, added, Long::sum);
            }
        });
        totals = Map.copyOf(now);
        Map<String, Long> recent = new HashMap<>();
        steps.forEach(step -> step.rejected().forEach((name, count) -> recent.merge(name, count, Long::sum)));
        List<Map.Entry<String, Long>> many = recent.entrySet().stream()
                .filter(it -> isMany(it.getKey(), it.getValue()))
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed().thenComparing(Map.Entry.comparingByKey()))
                .limit(MAX_APPLICATIONS)
                .toList();
        reported = many.stream().map(Map.Entry::getKey).collect(Collectors.toSet());
        return many.stream().map(it -> finding(it.getKey(), it.getValue())).toList();
    }

    private Map<String, Long> currentStep(long nanos) {
        if (steps.isEmpty() || nanos - steps.getLast().beginNanos() >= window.toNanos() / STEPS) {
            steps.addLast(new Step(nanos, new HashMap<>()));
        }
        return steps.getLast().rejected();
    }

    /** An alert ends only below half the threshold, so that it does not flap. */
    private boolean isMany(String application, long count) {
        return threshold > 0 && (reported.contains(application) ? 2 * count : count) >= threshold;
    }

    private Finding finding(String application, long count) {
        return Finding.local(
                AlertKind.CALLS_REJECTED,
                application,
                node + " rejected " + count + " calls or connections within " + window.toSeconds() + " seconds.");
    }
}

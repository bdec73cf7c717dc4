package io.craton.hsm.ops.monitor;

import io.craton.hsm.ops.alerts.Alert;
import io.craton.hsm.ops.alerts.AlertKind;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Turns findings into alerts that do not flap. An alert with a delay starts when its condition has held for that long,
 * and ends when the condition has been absent for half the configured delay. Shorter absences do not count, so a link
 * that flaps raises an alert too. Uses no clock and no I/O. Not thread-safe.
 */
final class AlertTracker {
    /** Nodes start at different times, so a starting node waits this multiple of the delay for the others. */
    static final int START_FACTOR = 6;

    private static final Set<AlertKind> WHILE_NODES_START = EnumSet.of(
            AlertKind.NO_QUORUM,
            AlertKind.NO_FAULT_TOLERANCE,
            AlertKind.NODE_UNREACHABLE,
            AlertKind.NODE_NOT_SERVING,
            AlertKind.NODE_SEALED);

    /** @param absentNanos when the condition was first missed; null while it holds */
    private record Tracked(
            Finding finding,
            Instant since,
            long firstNanos,
            boolean isActive,
            @Nullable Long absentNanos) {}

    private final long delayNanos;
    private final long startNanos;
    private Map<Alert.Key, Tracked> tracked = Map.of();

    /** True until all nodes have served once, or the time for starting is over. */
    private boolean isStarting = true;

    AlertTracker(Duration delay, long startNanos) {
        this.delayNanos = delay.toNanos();
        this.startNanos = startNanos;
    }

    /**
     * @param findings all conditions that hold now
     * @param agreed the start times that the cluster has recorded; such an alert needs no further delay
     */
    void update(List<Finding> findings, Map<Alert.Key, Instant> agreed, Instant now, long nanos) {
        isStarting = isStarting
                && nanos - startNanos < START_FACTOR * delayNanos
                && findings.stream().map(Finding::kind).anyMatch(WHILE_NODES_START::contains);
        Map<Alert.Key, Finding> found = new HashMap<>();
        findings.forEach(finding -> found.merge(finding.key(), finding, Finding::and));
        Map<Alert.Key, Tracked> next = new HashMap<>();
        found.forEach((key, finding) -> next.put(key, present(finding, agreed.get(key), now, nanos)));
        tracked.forEach((key, before) -> {
            long absent = before.absentNanos() == null ? nanos : before.absentNanos();
            if (hasDelay(before.finding()) && nanos - absent < delayNanos / 2) {
                next.putIfAbsent(
                        key,
                        new Tracked(before.finding(), before.since(), before.firstNanos(), before.isActive(), absent));
            }
        });
        tracked = next;
    }

    private Tracked present(Finding finding, @Nullable Instant agreedSince, Instant now, long nanos) {
        Tracked before = tracked.get(finding.key());
        long first = before == null ? nanos : before.firstNanos();
        if (agreedSince != null) {
            return new Tracked(finding, agreedSince, first, true, null);
        }
        boolean isDue = !isStarting && nanos - first >= finding.kind().delay().factor() * delayNanos;
        return new Tracked(
                finding,
                before == null ? now.truncatedTo(ChronoUnit.MILLIS) : before.since(),
                first,
                isDue || !hasDelay(finding) || (before != null && before.isActive()),
                null);
    }

    private static boolean hasDelay(Finding finding) {
        return finding.kind().delay() != AlertKind.Delay.NONE;
    }

    /** Whether an alert will start or end if nothing changes. */
    boolean isWaiting() {
        return tracked.values().stream().anyMatch(it -> !it.isActive() || it.absentNanos() != null);
    }

    /** The active alerts that only this node detects, the most severe first. */
    List<Alert> local() {
        return active(Finding::isLocal);
    }

    /** The active alerts that every node detects, the most severe first. */
    List<Alert> shared() {
        return active(finding -> !finding.isLocal());
    }

    private List<Alert> active(Predicate<Finding> wanted) {
        return tracked.values().stream()
                .filter(it -> it.isActive() && wanted.test(it.finding()))
                .map(it -> new Alert(
                        it.finding().kind(),
                        it.finding().subject(),
                        it.finding().detail(),
                        it.since(),
                        it.finding().privateDetail()))
                .sorted(Alert.ORDER)
                .toList();
    }
}

package io.craton.hsm.ops.admin;

import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The operations of the whole cluster in each minute of the last day, computed from the counters that the nodes report.
 * A node contributes nothing to an interval if it is missing from either sample or has restarted. Thread-safe.
 */
public final class TrafficHistory {
    public static final Duration RETENTION = Duration.ofHours(24);

    /** After a longer pause between samples, it is unknown to which minutes the operations belong. */
    static final Duration MAX_INTERVAL = Duration.ofMinutes(1);

    /** The number of samples behind the current rate. Fewer would be noisy; more would react slowly. */
    private static final int RECENT_SAMPLES = 3;

    private final InstantSource clock;

    /** By the start of the minute. Never spans more than {@link #RETENTION}. */
    private final NavigableMap<Instant, Traffic> minutes = new TreeMap<>();

    private final Deque<Traffic> recent = new ArrayDeque<>();
    private Map<String, Traffic> counters = Map.of();
    private Instant sampledAt = Instant.EPOCH;

    public TrafficHistory(InstantSource clock) {
        this.clock = clock;
    }

    /** Adds a sample, and returns whether any operation has run since the previous one. */
    public synchronized boolean add(List<NodeAnswer> answers) {
        Instant now = clock.instant();
        Duration interval = Duration.between(sampledAt, now);
        Map<String, Traffic> before = counters;
        counters = counters(answers);
        sampledAt = now;
        if (before.isEmpty() || !interval.isPositive() || interval.compareTo(MAX_INTERVAL) > 0) {
            return false;
        }
        Traffic sample = new Traffic(interval.toMillis(), 0, Traffic.NONE.buckets());
        for (Map.Entry<String, Traffic> node : counters.entrySet()) {
            sample = sample.plus(node.getValue().since(before.getOrDefault(node.getKey(), node.getValue())));
        }
        recent.addLast(sample);
        if (recent.size() > RECENT_SAMPLES) {
            recent.removeFirst();
        }
        minutes.merge(now.truncatedTo(ChronoUnit.MINUTES), sample, Traffic::plus);
        trim(now);
        return !sample.isIdle();
    }

    private static Map<String, Traffic> counters(List<NodeAnswer> answers) {
        Map<String, Traffic> counters = new HashMap<>();
        for (NodeAnswer answer : answers) {
            if (answer instanceof NodeAnswer.Described(NodeDescription node, Instant _)) {
                counters.put(node.node(), Traffic.of(node.operations()));
            }
        }
        return counters;
    }

    /** Minutes in the future exist only after the clock was set back. */
    private void trim(Instant now) {
        minutes.headMap(now.minus(RETENTION), true).clear();
        minutes.tailMap(now, false).clear();
    }

    /** The last few samples together. */
    public synchronized Traffic recent() {
        return recent.stream().reduce(Traffic.NONE, Traffic::plus);
    }

    /** The minutes that start at or after {@code from} and before {@code until}. */
    public synchronized Traffic between(Instant from, Instant until) {
        return minutes.subMap(from, until).values().stream().reduce(Traffic.NONE, Traffic::plus);
    }

    public Instant now() {
        return clock.instant();
    }

    synchronized SortedMap<Instant, Traffic> minutes() {
        return new TreeMap<>(minutes);
    }

    synchronized void restore(Map<Instant, Traffic> saved) {
        minutes.putAll(saved);
        trim(clock.instant());
    }
}
